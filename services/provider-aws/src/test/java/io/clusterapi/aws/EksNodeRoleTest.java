package io.clusterapi.aws;

import static io.clusterapi.aws.EksFixture.connect;
import static io.clusterapi.aws.EksFixture.edit;
import static io.clusterapi.aws.EksFixture.secret;
import static io.clusterapi.aws.EksFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.PoolLaunch;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The workers of an EKS cluster keep the right to register Nodes. */
@Tag("ci")
class EksNodeRoleTest extends OnSimulator<NodeGroupFixture> {
  private static final String CLUSTER = "default_demo";
  private static final String VERSION = "v1.35.3";
  private static final String NAME = "nodes.cluster-api-provider-aws.sigs.k8s.io";
  private static final String ROLE = "arn:aws:iam::123456789012:role/" + NAME;
  private static final String BY_ENTRY = "accessConfig: {authenticationMode: api}";
  private static final String MAPPING =
      "iamAuthenticatorConfig: {mapRoles: [{rolearn: '"
          + ROLE
          + "', username: node, groups: [%s]}]}";

  EksNodeRoleTest() {
    super(new NodeGroupFixture());
  }

  private ProviderRun cluster(String spec) {
    ProviderRun run = provisioned(EksFixture.controlPlane("demo", spec), AwsFixture.template());
    settle(run);
    return run;
  }

  /** The pool's profile counts before it has instances. */
  private static PoolRun addWorkers(ProviderRun run) {
    return new PoolRun(run, AwsFixture.pool("pool"));
  }

  private static void addAndDeleteNodeGroup(ProviderRun run) {
    PoolRun group = new PoolRun(run, NodeGroupFixture.nodeGroup("group", "roleName: " + NAME));
    group.change(request ->
        request.setCapacity(1).setLaunch(PoolLaunch.newBuilder().setVersion(VERSION).build()));
    group.untilRunning(1);
    group.change(request -> request.setDiscarded(true));
    run.until(
        "the group is gone", () -> run.snapshot().list(AWSManagedMachinePool.class).isEmpty());
    run.until("no call is left", () -> run.snapshot().operations().isEmpty());
  }

  private static String mappings(KubernetesClient api) {
    ConfigMap map = api.configMaps().inNamespace("kube-system").withName("aws-auth").get();
    return map == null ? "" : map.getData().getOrDefault("mapRoles", "");
  }

  private static KubernetesClient open(ProviderRun run) {
    return connect(secret(run, "demo-kubeconfig").orElseThrow());
  }

  private Optional<String> entryType(ProviderRun run) {
    return fixture
        .eks(run)
        .listAccessEntries(r -> r.clusterName(CLUSTER))
        .join()
        .accessEntries()
        .stream()
        .filter(ROLE::equals)
        .findFirst()
        .map(role ->
            fixture
                .eks(run)
                .describeAccessEntry(r -> r.clusterName(CLUSTER).principalArn(role))
                .join()
                .accessEntry()
                .type());
  }

  @Test
  void theMappingReturnsAtOnceAfterANodeGroupAndLaterAfterAPerson() {
    ProviderRun run = cluster("");
    addWorkers(run);
    settle(run);
    try (KubernetesClient api = open(run)) {
      addAndDeleteNodeGroup(run);
      assertThat(mappings(api)).contains(ROLE);

      api.configMaps().inNamespace("kube-system").withName("aws-auth").delete();
      run.during(Duration.ofMinutes(11));
      assertThat(mappings(api)).contains(ROLE);
    }
  }

  @Test
  void theEntryReturnsAtOnceAfterANodeGroupAndLaterAfterAPerson() {
    ProviderRun run = cluster(BY_ENTRY);
    addAndDeleteNodeGroup(run);
    assertThat(entryType(run)).as("EKS removes the entry with the group").isEmpty();
    addWorkers(run);
    settle(run);

    addAndDeleteNodeGroup(run);
    assertThat(entryType(run)).contains("EC2_LINUX");

    fixture.eks(run).deleteAccessEntry(r -> r.clusterName(CLUSTER).principalArn(ROLE)).join();
    run.during(Duration.ofMinutes(11));
    assertThat(entryType(run)).contains("EC2_LINUX");
  }

  @Test
  void aRemovedEntryStaysWhileWorkersHaveItsRole() {
    ProviderRun run =
        cluster(BY_ENTRY + ", accessEntries: [{principalARN: '" + ROLE + "', type: ec2_linux}]");
    PoolRun pool = addWorkers(run);
    settle(run);

    edit(run, BY_ENTRY, VERSION);
    settle(run);
    assertThat(entryType(run)).contains("EC2_LINUX");
    assertThat(made("eks-access-entry")).as("the entry was never missing").isEqualTo(1);

    pool.change(request -> request.setDiscarded(true));
    run.until("the entry leaves with the workers", () -> count("eks-access-entry") == 0);
  }

  @Test
  void anotherTypeDoesNotReplaceTheEntryOfWorkers() {
    String spec = BY_ENTRY + ", accessEntries: [{principalARN: '" + ROLE + "', type: %s}]";
    ProviderRun run = cluster(spec.formatted("ec2_linux"));
    addWorkers(run);
    settle(run);

    edit(run, spec.formatted("standard"), VERSION);
    untilSaid(run, "spec.accessEntries", "EKS cannot change the type");
    edit(run, spec.formatted("ec2_linux"), VERSION);
    settle(run);

    assertThat(made("eks-access-entry")).as("the entry was never missing").isEqualTo(1);
  }

  @Test
  void anEntryOfTheWrongTypeShowsUntilItIsRemoved() {
    ProviderRun run = cluster(BY_ENTRY + ", accessEntries: [{principalARN: '" + ROLE + "'}]");
    addWorkers(run);
    untilSaid(
        run,
        "IAMAuthenticatorConfigured",
        "spec.accessEntries",
        ROLE,
        "ec2_linux, but the role's entry has the type standard");

    edit(run, BY_ENTRY, VERSION);
    settle(run);
    assertThat(entryType(run)).contains("EC2_LINUX");
  }

  @Test
  void aMappingWithoutTheGroupShowsAndARemovedOneKeepsOnlyTheNodesGroups() {
    ProviderRun run = cluster(MAPPING.formatted("viewers"));
    addWorkers(run);
    untilSaid(run, "spec.iamAuthenticatorConfig", ROLE, "need the group system:nodes");
    edit(run, MAPPING.formatted("viewers, 'system:nodes'"), VERSION);
    settle(run);

    edit(run, "", VERSION);
    settle(run);

    try (KubernetesClient api = open(run)) {
      assertThat(mappings(api)).contains(ROLE, "system:nodes").doesNotContain("viewers");
    }
  }

  @Test
  void aProfileThatMayNotBeReadHasTheRoleOfItsName() {
    ProviderRun run = cluster(BY_ENTRY);
    faults(EksFixture.denied("iam:GetInstanceProfile"));

    addWorkers(run);
    settle(run);

    assertThat(entryType(run)).contains("EC2_LINUX");
  }
}
