package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Warnings;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.provider.check.ClusterCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderCluster;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.simulator.cloud.Strictness;
import io.clusterapi.simulator.cloud.Strictness.Trait;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Accounts that are new, or that clusterawsadm has prepared with its defaults. */
class AwsAccountTest extends OnSimulator<NodeGroupFixture> {
  private static final String SUFFIX = ".cluster-api-provider-aws.sigs.k8s.io";

  private final Set<Trait> traits = EnumSet.noneOf(Trait.class);

  /** Actions, and the ARNs on which no action is allowed. */
  private final Set<String> denied = new HashSet<>();

  AwsAccountTest() {
    super(new NodeGroupFixture());
  }

  @Test
  void aNodeRoleThatCanTerminateInstancesOnlyWarns() {
    assertThat(remarks(check("m5.large", "control-plane"))).isEmpty();

    traits.add(Trait.DEFAULT_IAM_STACK);
    CheckReport report = check("m5.large", "control-plane");
    assertThat(report.result()).isEqualTo(Finding.Result.PASSED);
    assertThat(remarks(report))
        .singleElement()
        .asString()
        .contains("iamInstanceProfile", "terminate any instance", "PolicyAttachment");
    assertThat(remarks(check("m5.large", "nodes"))).isEmpty();
  }

  @Test
  void aRoleThatTheProviderCannotPassFails() {
    denied.add(":role/nodes" + SUFFIX);

    CheckReport report = check("m5.large", "nodes");
    assertThat(report.result()).isEqualTo(Finding.Result.FAILED);
    assertThat(remarks(report)).singleElement().asString().contains("iam:PassRole", "role/nodes.");
    assertThat(remarks(check("m5.large", "control-plane"))).isEmpty();
  }

  @Test
  void theFreePlanAllowsOnlySomeInstanceTypes() {
    traits.add(Trait.FREE_PLAN);

    assertThat(remarks(check("m5.large", "nodes")))
        .singleElement()
        .asString()
        .contains("instanceType", "Free plan", "m7i-flex.large");
    assertThat(remarks(check("m7i-flex.large", "nodes"))).isEmpty();

    denied.add("freetier:GetAccountPlanState");
    assertThat(remarks(check("m5.large", "nodes"))).as("the permission is optional").isEmpty();
  }

  @Test
  void theDefaultStackLacksTheRoleOfNodeGroups() {
    List<HasMetadata> objects = new ArrayList<>(fixture.declared());
    objects.add(fixture.declarePool("pool"));
    assertThat(remarks(check(objects))).isEmpty();

    traits.add(Trait.DEFAULT_IAM_STACK);
    assertThat(remarks(check(objects)))
        .anyMatch(text -> text.matches(".*FAILED.*eks-nodegroup.*clusterawsadm.*"));
  }

  @Test
  void aNewAccountRejectsInstancesAndLoadBalancers() {
    traits.addAll(List.of(Trait.FREE_PLAN, Trait.NO_LOAD_BALANCERS));
    enforce();
    var clients = fixture.clients(cloud.simulator());
    var ec2 = clients.ec2(AwsFixture.ACCOUNT);
    String image = ec2.describeImages().join().images().getFirst().imageId();
    String subnet = new UsersNetwork(ec2).subnet('a');

    assertThatThrownBy(() ->
            ec2.runInstances(r -> r.imageId(image).instanceType("m5.large").minCount(1).maxCount(1))
                .join())
        .hasMessageContaining("Free Tier");
    assertThatThrownBy(() ->
            clients
                .loadBalancing(AwsFixture.ACCOUNT)
                .createLoadBalancer(r -> r.name("api").type("network").subnets(subnet))
                .join())
        .hasMessageContaining("does not support creating load balancers");
  }

  private CheckReport check(String type, String profile) {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.instanceType = type;
    template.getSpec().template.spec.iamInstanceProfile = profile + SUFFIX;
    return check(List.of(AwsFixture.oneZone(), template));
  }

  private CheckReport check(List<HasMetadata> objects) {
    Surroundings around = run(fixture.declared().toArray(HasMetadata[]::new)).surroundings();
    enforce();
    // An earlier check has closed its clients.
    fixture.close();
    return new ClusterCheck(
            fixture.service(),
            AwsCheckTest.of(fixture, around),
            CheckContract.request(objects, List.of()),
            new ProviderCluster(fixture.service(), around.clock()))
        .run(around.secrets());
  }

  private void enforce() {
    cloud
        .simulator()
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public boolean has(Trait trait) {
                return traits.contains(trait);
              }

              @Override
              public boolean allows(String right) {
                return !denied.contains(right);
              }

              @Override
              public boolean allowsOn(String action, String arn) {
                return denied.stream().noneMatch(arn::endsWith);
              }
            });
  }

  private static List<String> remarks(CheckReport report) {
    return report.findings().stream()
        .filter(finding -> finding.result() != Finding.Result.PASSED || Warnings.isWarning(finding))
        .map(Finding::toString)
        .toList();
  }
}
