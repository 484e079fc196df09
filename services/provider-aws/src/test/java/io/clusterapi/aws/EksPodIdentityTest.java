package io.clusterapi.aws;

import static io.clusterapi.aws.EksFixture.POD_ROLE;
import static io.clusterapi.aws.EksFixture.plane;
import static io.clusterapi.aws.EksFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eks.EksAsyncClient;
import software.amazon.awssdk.services.eks.model.PodIdentityAssociation;

/** The Pod Identity associations in EKS follow the spec, and those of others stay unchanged. */
@Tag("ci")
class EksPodIdentityTest extends OnEks {
  private static final String CONDITION = "EKSPodIdentityAssociationConfigured";
  private static final String TARGET = "arn:aws:iam::210987654321:role/storage";

  private static String declare(String role, String more) {
    return "podIdentityAssociations: [{serviceAccountName: app, roleARN: '%s', %s}]"
        .formatted(role, more);
  }

  private static void edit(ProviderRun run, String spec) {
    EksFixture.edit(run, spec, "v1.35.3");
  }

  private List<PodIdentityAssociation> list(ProviderRun run) {
    EksAsyncClient eks = fixture.eks(run);
    List<String> ids = new ArrayList<>();
    eks.listPodIdentityAssociationsPaginator(r -> r.clusterName(NAME))
        .associations()
        .subscribe(summary -> ids.add(summary.associationId()))
        .join();
    return ids.stream()
        .map(id -> eks.describePodIdentityAssociation(r -> r.clusterName(NAME).associationId(id)))
        .map(answer -> answer.join().association())
        .toList();
  }

  private String createRole(String name) {
    String trust =
        """
        {"Statement":[{"Effect":"Allow","Principal":{"Service":"pods.eks.amazonaws.com"},
          "Action":["sts:AssumeRole","sts:TagSession"]}]}
        """;
    return fixture
        .clients(cloud.simulator())
        .iam(AwsFixture.ACCOUNT)
        .createRole(r -> r.roleName(name).assumeRolePolicyDocument(trust))
        .join()
        .role()
        .arn();
  }

  private void deleteManually(ProviderRun run, String id) {
    fixture
        .eks(run)
        .deletePodIdentityAssociation(r -> r.clusterName(NAME).associationId(id))
        .join();
  }

  @Test
  void anAssociationIsCreatedChangedAndRemovedThoughAnswersAreLost() {
    faults(once("eks:CreatePodIdentityAssociation", Fault.Kind.FAIL_AFTER));
    ProviderRun run = ready(declare(POD_ROLE, "targetRoleARN: '" + TARGET + "'"));
    PodIdentityAssociation created = list(run).getFirst();
    assertThat(List.of(created.namespace(), created.serviceAccount(), created.roleArn()))
        .containsExactly("default", "app", POD_ROLE);
    assertThat(created.targetRoleArn()).isEqualTo(TARGET);
    assertThat(created.tags())
        .containsEntry(AwsTags.OWNER_UID, plane(run).getMetadata().getUid())
        .containsEntry("kubernetes.io/cluster/" + NAME, "owned");
    assertThat(plane(run).getStatus().conditions)
        .anyMatch(one -> one.type.equals(CONDITION) && one.status.equals("True"));

    String other = createRole("other");
    faults(once("eks:UpdatePodIdentityAssociation", Fault.Kind.FAIL_AFTER));
    edit(run, declare(other, "") + ", additionalTags: {cost: '7'}");
    settle(run);
    PodIdentityAssociation changed = list(run).getFirst();
    assertThat(changed.roleArn()).isEqualTo(other);
    assertThat(changed.targetRoleArn()).isNull();
    assertThat(changed.tags()).containsEntry("cost", "7");
    assertThat(made("eks-pod-identity")).isEqualTo(1);

    edit(run, declare(other, "serviceAccountNamespace: team"));
    settle(run);
    assertThat(list(run)).extracting(PodIdentityAssociation::namespace).containsExactly("team");

    faults(once("eks:DeletePodIdentityAssociation", Fault.Kind.FAIL_AFTER));
    edit(run, "podIdentityAssociations: []");
    settle(run);
    assertThat(list(run)).isEmpty();
    assertThat(plane(run).getStatus().conditions).noneMatch(one -> one.type.equals(CONDITION));
  }

  @Test
  void manualChangesAreReverted() {
    ProviderRun run = ready(declare(POD_ROLE, ""));
    String id = list(run).getFirst().associationId();

    fixture
        .eks(run)
        .updatePodIdentityAssociation(
            r -> r.clusterName(NAME).associationId(id).targetRoleArn(TARGET))
        .join();
    run.until("the target role is removed", () -> list(run).getFirst().targetRoleArn() == null);

    deleteManually(run, id);
    run.until("it exists again", () -> count("eks-pod-identity") == 1);
    run.delete();
    assertThat(count("eks-pod-identity")).isZero();
  }

  @Test
  void anAssociationOfSomebodyElseIsReportedAndNeverChanged() {
    ProviderRun run = ready("podIdentityAssociations: []");
    String other = createRole("other");
    fixture
        .eks(run)
        .createPodIdentityAssociation(r ->
            r.clusterName(NAME)
                .namespace("default")
                .serviceAccount("app")
                .roleArn(other)
                .tags(Map.of("kubernetes.io/cluster/" + NAME, "owned")))
        .join();
    List<PodIdentityAssociation> before = list(run);

    edit(run, declare(POD_ROLE, ""));
    untilSaid(run, "spec.podIdentityAssociations", "default/app already has an association");
    edit(run, "podIdentityAssociations: []");
    settle(run);
    assertThat(list(run)).isEqualTo(before);

    edit(run, declare(POD_ROLE, ""));
    untilSaid(run, "default/app already has an association");
    deleteManually(run, before.getFirst().associationId());
    settle(run);
    assertThat(list(run)).extracting(PodIdentityAssociation::roleArn).containsExactly(POD_ROLE);
  }

  @Test
  void aRoleThatEksRejectsIsReportedUntilItIsCorrected() {
    ProviderRun run =
        provisioned(
            EksFixture.controlPlane("demo", declare(POD_ROLE.replace("controllers", "nodes"), "")),
            AwsFixture.template());
    untilSaid(run, "default/app in spec.podIdentityAssociations", "Trust policy");

    edit(run, declare(POD_ROLE, ""));
    settle(run);
    edit(run, declare(EksFixture.ADMIN, ""));
    untilSaid(run, "default/app in spec.podIdentityAssociations", "does not exist");
    assertThat(list(run)).extracting(PodIdentityAssociation::roleArn).containsExactly(POD_ROLE);
  }

  @Test
  void onlyAManifestWithAnAssociationNeedsItsPermissions() {
    ProviderPolicy policy = ProviderCatalog.named("aws").orElseThrow().policy().orElseThrow();
    ProviderRun run = ready("podIdentityAssociations: []");

    assertThat(policy.defaultFeatures()).doesNotContain("eks-pod-identity");
    assertThat(policy.featuresOf(List.of(Mapper.valueToTree(plane(run)))))
        .doesNotContain("eks-pod-identity");
    assertThat(
            policy.featuresOf(
                List.of(
                    Mapper.valueToTree(EksFixture.controlPlane("demo", declare(POD_ROLE, ""))))))
        .contains("eks-pod-identity");
    run.delete();
    assertThat(cloud.simulator().faults().calls().keySet())
        .noneMatch(call -> call.contains("PodIdentity"));
  }
}
