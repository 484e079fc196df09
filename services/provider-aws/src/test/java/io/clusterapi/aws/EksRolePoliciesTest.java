package io.clusterapi.aws;

import static io.clusterapi.aws.EksFixture.edit;
import static io.clusterapi.aws.EksFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.PoolLaunch;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.iam.IamAsyncClient;

/** The roles that the provider makes for roleAdditionalPolicies. */
@Tag("ci")
class EksRolePoliciesTest extends OnSimulator<NodeGroupFixture> {
  private static final String AWS = "arn:aws:iam::aws:policy/";
  private static final String SSM = AWS + "AmazonSSMManagedInstanceCore";
  private static final String WITH_SSM = "roleAdditionalPolicies: ['" + SSM + "']";

  EksRolePoliciesTest() {
    super(new NodeGroupFixture());
  }

  @Test
  void noRoleIsMadeWithoutTheSetting() {
    ProviderRun run = run(EksFixture.controlPlane("demo", WITH_SSM), AwsFixture.template());

    untilSaid(
        run,
        "IAMControlPlaneRolesReady",
        SSM + " is not allowed by the provider's setting capi.aws.role-policies");

    assertThat(made("iam-role")).isZero();
    run.delete();
  }

  @Test
  void rolesFollowTheirPoliciesAndGoWithTheirObjects() {
    fixture.rolePolicies = List.of(SSM, AWS + "service-role/*");
    faults(
        once("iam:CreateRole", Fault.Kind.FAIL_AFTER),
        once("iam:DeleteRole", Fault.Kind.FAIL_AFTER));
    ProviderRun run =
        provisioned(
            EksFixture.controlPlane("demo", WITH_SSM + ", additionalTags: {old: a}"),
            AwsFixture.template());
    String planeRole = name(fixture.describe(run).roleArn());
    assertThat(policies(planeRole)).containsOnly(AWS + "AmazonEKSClusterPolicy", SSM);

    PoolRun group = start(run, "group", WITH_SSM + ", roleName: custom");
    group.untilRunning(1);
    assertThat(name(fixture.describe(run, "group").nodeRole())).isEqualTo("custom");
    assertThat(policies("custom")).hasSize(4).contains(AWS + "AmazonEKSWorkerNodePolicy", SSM);
    assertThat(
            URLDecoder.decode(
                iam().getRole(r -> r.roleName("custom")).join().role().assumeRolePolicyDocument(),
                StandardCharsets.UTF_8))
        .contains("\"Service\":\"ec2.amazonaws.com\"");

    group.edit(
        AWSManagedMachinePool.class,
        next -> next.getSpec().roleAdditionalPolicies = List.of(AWS + "AdministratorAccess"));
    group.untilSaid(AWS + "AdministratorAccess is not allowed by");
    assertThat(policies("custom")).hasSize(3).doesNotContain(SSM, AWS + "AdministratorAccess");
    String volumes = AWS + "service-role/AmazonEBSCSIDriverPolicy";
    group.edit(
        AWSManagedMachinePool.class,
        next -> next.getSpec().roleAdditionalPolicies = List.of(volumes));
    group.untilApplied();
    assertThat(policies("custom")).hasSize(4).contains(volumes);

    PoolRun other = start(run, "other", WITH_SSM + ", roleName: custom");
    other.untilSaid("cannot attach policies to the existing role custom");
    other.delete();
    assertThat(policies("custom")).contains(volumes).doesNotContain(SSM);

    edit(run, "", "v1.35.3");
    settle(run);
    assertThat(policies(planeRole)).containsOnly(AWS + "AmazonEKSClusterPolicy");
    assertThat(iam().getRole(r -> r.roleName(planeRole)).join().role().tags())
        .isNotEmpty()
        .noneMatch(tag -> tag.key().equals("old"));
    group.delete();
    run.delete();
    assertThat(made("iam-role")).isEqualTo(2);
  }

  private static PoolRun start(ProviderRun run, String name, String spec) {
    PoolRun group = new PoolRun(run, NodeGroupFixture.nodeGroup(name, spec));
    group.change(request ->
        request.setCapacity(1).setLaunch(PoolLaunch.newBuilder().setVersion("v1.35.3").build()));
    return group;
  }

  private static String name(String arn) {
    return arn.replaceFirst(".*/", "");
  }

  private IamAsyncClient iam() {
    return fixture.clients(cloud.simulator()).iam(AwsFixture.ACCOUNT);
  }

  private List<String> policies(String role) {
    return iam().listAttachedRolePolicies(r -> r.roleName(role)).join().attachedPolicies().stream()
        .map(policy -> policy.policyArn())
        .toList();
  }
}
