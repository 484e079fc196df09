package io.clusterapi.aws;

import static io.clusterapi.aws.EksFixture.connect;
import static io.clusterapi.aws.EksFixture.edit;
import static io.clusterapi.aws.EksFixture.plane;
import static io.clusterapi.aws.EksFixture.secret;
import static io.clusterapi.aws.EksFixture.settle;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.aws.lifecycle.EksPublishing;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.model.Groups;
import io.clusterapi.model.infrastructure.aws.AWSManagedCluster;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigStatus;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eks.model.AccessEntry;
import software.amazon.awssdk.services.eks.model.OidcIdentityProviderConfig;

/** The parts of an EKS cluster: its pools, add-ons, access and endpoint. */
@Tag("ci")
class EksTest extends OnEks {
  private static final String NODES = "nodes.cluster-api-provider-aws.sigs.k8s.io";

  @Test
  void aPoolJoinsThroughAwsAuthAndNothingIsLeft() {
    ProviderRun run =
        ready(
            """
            iamAuthenticatorConfig: {mapRoles: [{rolearn: "%s", username: ops, groups: [ops]}]},
            vpcCni: {env: [{name: ENABLE_PREFIX_DELEGATION, value: "true"}]}, kubeProxy: {disable: true}
            """
                .formatted(EksFixture.ADMIN));
    run.snapshot()
        .add(
            EksFixture.admit(
                NodeadmConfig.class,
                "pool",
                "{kubelet: {flags: [--node-labels=team=a]}, preNodeadmCommands: [echo hello]}"));
    PoolRun pool = new PoolRun(run, AwsFixture.pool("pool"));
    pool.change(request ->
        request.setBootstrapRef(new Reference(Groups.BOOTSTRAP, "NodeadmConfig", "pool")));
    run.until("the data exists", () -> dataSecret(run) != null);
    String data = dataSecret(run);
    pool.change(
        request -> request.setCapacity(1).setLaunch(new PoolLaunch("v1.35.3", data, "first")));
    pool.untilRunning(1);
    settle(run);

    try (KubernetesClient api = connect(secret(run, "demo-kubeconfig").orElseThrow())) {
      await().until(() -> !api.nodes().list().getItems().isEmpty());
      var node = api.nodes().list().getItems().getFirst();
      assertThat(node.getSpec().getProviderID()).isEqualTo(pool.ids().getFirst());
      assertThat(node.getMetadata().getLabels()).containsEntry("team", "a");
      var sets = api.apps().daemonSets().inNamespace("kube-system");
      assertThat(sets.withName("kube-proxy").get()).isNull();
      assertThat(
              sets.withName("aws-node")
                  .get()
                  .getSpec()
                  .getTemplate()
                  .getSpec()
                  .getContainers()
                  .getFirst()
                  .getEnv())
          .extracting(EnvVar::getName)
          .containsExactly("WARM_ENI_TARGET", "ENABLE_PREFIX_DELEGATION");
      var auth = api.configMaps().inNamespace("kube-system").withName("aws-auth");
      assertThat(auth.get().getData().get("mapRoles")).contains(EksFixture.ADMIN, NODES);
      edit(run, "", "v1.35.3");
      settle(run);
      assertThat(auth.get().getData().get("mapRoles"))
          .contains(NODES)
          .doesNotContain(EksFixture.ADMIN);
    }

    run.edit(
        run.object(NodeadmConfig.class, "pool"),
        next -> next.getSpec().preNodeadmCommands = List.of("echo again"));
    run.restart();
    run.until("a new Secret replaces the old one", () -> secret(run, data).isEmpty());
    String renewed = dataSecret(run);
    assertThat(secret(run, renewed).orElseThrow()).contains("echo again", "172.20.0.0/16");
    pool.delete();
    run.until("its data is gone", () -> run.snapshot().list(NodeadmConfig.class).isEmpty());
    run.delete();
    assertThat(
            Stream.of(renewed, "demo-kubeconfig", "demo-user-kubeconfig")
                .flatMap(name -> secret(run, name).stream()))
        .isEmpty();
  }

  @Test
  void aRestartedPoolGetsTheCurrentContentOfItsSecrets() {
    ProviderRun run = ready("");
    run.surroundings().secrets().put("default", "login", Map.of("hash", "old-hash"));
    run.snapshot()
        .add(
            EksFixture.admit(
                NodeadmConfig.class,
                "pool",
                "{users: [{name: ops, passwdFrom: {secret: {name: login, key: hash}}}]}"));
    PoolRun pool = new PoolRun(run, AwsFixture.pool("pool"));
    pool.change(request ->
        request.setBootstrapRef(new Reference(Groups.BOOTSTRAP, "NodeadmConfig", "pool")));
    run.until("the data exists", () -> dataSecret(run) != null);
    String data = dataSecret(run);
    pool.change(
        request -> request.setCapacity(1).setLaunch(new PoolLaunch("v1.35.3", data, "first")));
    pool.untilRunning(1);
    int template = pool.parts().part(PartKinds.KEY_LAUNCH_TEMPLATE).orElseThrow().serial();

    run.surroundings().secrets().put("default", "login", Map.of("hash", "rotated-hash"));
    pool.change(request -> request.setLaunch(new PoolLaunch("v1.35.3", data, "restarted")));
    run.beforeEachAct(() -> {
      if (pool.parts().part(PartKinds.KEY_LAUNCH_TEMPLATE).orElseThrow().serial() > template) {
        assertThat(secret(run, data).orElseThrow()).contains("rotated-hash");
      }
    });
    run.until("the instance is outdated", () -> !pool.outdated().isEmpty());
    run.beforeEachAct(() -> {});

    assertThat(secret(run, dataSecret(run)).orElseThrow()).contains("rotated-hash");

    run.surroundings().secrets().remove("default", "login");
    pool.change(request -> request.setLaunch(new PoolLaunch("v1.35.3", data, "again")));
    pool.scale(2);
    pool.delete();
    run.until("its data is gone", () -> run.snapshot().list(NodeadmConfig.class).isEmpty());
    run.delete();
  }

  @Test
  void aRemovedVariableOfTheCniLeavesOrGetsItsFormerValue() {
    ProviderRun run = ready("");
    List<EnvVar> original = readCniEnvironment(run);
    for (String value : List.of("5", "6")) {
      edit(
          run,
          "vpcCni: {env: [{name: WARM_ENI_TARGET, value: '%s'}, {name: MORE, value: a}]}"
              .formatted(value),
          "v1.35.3");
      settle(run);
      assertThat(readCniEnvironment(run)).extracting(EnvVar::getValue).containsExactly(value, "a");
    }

    edit(run, "", "v1.35.3");
    settle(run);

    assertThat(readCniEnvironment(run)).isEqualTo(original);
  }

  private static List<EnvVar> readCniEnvironment(ProviderRun run) {
    try (KubernetesClient api = connect(secret(run, "demo-kubeconfig").orElseThrow())) {
      var set = api.apps().daemonSets().inNamespace("kube-system").withName("aws-node").get();
      return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv();
    }
  }

  @Test
  void anAddonLosesARemovedRole() {
    String addon = "addons: [{name: coredns, version: v1.11.4-eksbuild.2, %s}]";
    ProviderRun run = ready(addon.formatted("serviceAccountRoleARN: '" + EksFixture.ADMIN + "'"));
    Supplier<String> role =
        () ->
            fixture
                .eks(run)
                .describeAddon(r -> r.clusterName(NAME).addonName("coredns"))
                .join()
                .addon()
                .serviceAccountRoleArn();
    assertThat(role.get()).isEqualTo(EksFixture.ADMIN);

    edit(run, addon.formatted(""), "v1.35.3");
    settle(run);

    assertThat(role.get()).isNull();
    assertThat(made("eks-addon")).isEqualTo(1);
  }

  @Test
  void anAccessEntryIsReplacedToLoseItsUsernameOrChangeItsType() {
    String spec =
        "accessConfig: {authenticationMode: api}, accessEntries: [{principalARN: '"
            + EksFixture.ADMIN
            + "', %s}]";
    ProviderRun run = ready(spec.formatted("username: first"));
    Function<String, AccessEntry> edited =
        fields -> {
          edit(run, spec.formatted(fields), "v1.35.3");
          settle(run);
          return fixture
              .eks(run)
              .describeAccessEntry(r -> r.clusterName(NAME).principalArn(EksFixture.ADMIN))
              .join()
              .accessEntry();
        };

    assertThat(edited.apply("username: second").username()).isEqualTo("second");
    assertThat(made("eks-access-entry")).isEqualTo(1);
    assertThat(edited.apply("").username()).isNotEqualTo("second");
    assertThat(edited.apply("type: ec2_linux").type()).isEqualTo("EC2_LINUX");
  }

  @Test
  void eksRefusesATokenOf32CharactersAndTakesOurs() {
    ProviderRun run = ready("addons: [{name: coredns, version: v1.11.4-eksbuild.2}]");
    String tooShort = "a".repeat(32);

    assertThat(live())
        .filteredOn(entry -> entry.type().matches("eks-(cluster|addon)"))
        .hasSize(2)
        .allSatisfy(entry -> assertThat(entry.token()).hasSizeBetween(33, 64));
    assertThatThrownBy(() ->
            fixture
                .eks(run)
                .createCluster(r -> r.name("other").clientRequestToken(tooShort))
                .join())
        .hasMessageContaining("between 33 and 126");
    assertThatThrownBy(() ->
            fixture
                .eks(run)
                .updateClusterVersion(
                    r -> r.name(NAME).version("1.36").clientRequestToken(tooShort))
                .join())
        .hasMessageContaining("between 33 and 126");
  }

  private static String dataSecret(ProviderRun run) {
    NodeadmConfigStatus status = run.object(NodeadmConfig.class, "pool").getStatus();
    return status == null ? null : status.dataSecretName;
  }

  @Test
  void aControlPlaneThatBothReferencesNameIsTheInfrastructureToo() {
    ProviderRun run = ready("");
    assertThat(run.snapshot().views(InfraClusterObserved.class)).isEmpty();
    ClusterDesired cluster = run.snapshot().view(ClusterDesired.class).orElseThrow();

    run.snapshot()
        .publish(
            ClusterDesired.newBuilder(cluster)
                .setInfrastructureRef(cluster.getControlPlaneRef())
                .build());
    run.tick();

    InfraClusterObserved infrastructure =
        run.snapshot()
            .view(InfraClusterObserved.class, "AWSManagedControlPlane", "demo")
            .orElseThrow();
    assertThat(infrastructure.getProvisioned()).isTrue();
    assertThat(infrastructure.getFailureDomains()).hasSize(2);
    assertThat(fixture.describe(run).endpoint())
        .startsWith(infrastructure.getControlPlaneEndpoint().getHost());
    assertThat(infrastructure.getConditions())
        .anyMatch(condition ->
            condition.getType().equals("Ready") && condition.getStatus() == ConditionStatus.TRUE);
    run.delete();
    assertThat(run.snapshot().views(InfraClusterObserved.class)).isEmpty();
  }

  @Test
  void theClusterHearsOnlyOfTheEndpointOfEks() {
    String declared = "controlPlaneEndpoint: {host: declared.example, port: 6443}";
    AWSManagedCluster managed =
        EksFixture.admit(AWSManagedCluster.class, "demo", "{" + declared + "}");
    ProviderRun run =
        run(EksFixture.controlPlane("demo", declared), managed, AwsFixture.template());
    ClusterDesired cluster = run.snapshot().view(ClusterDesired.class).orElseThrow();
    run.snapshot()
        .publish(
            ClusterDesired.newBuilder(cluster)
                .setInfrastructureRef(
                    new Reference(Groups.INFRASTRUCTURE, "AWSManagedCluster", "demo"))
                .build());
    List<String> hosts = new ArrayList<>();

    run.until(
        "both kinds publish an endpoint",
        () -> {
          List<String> published =
              Stream.<HasMetadata>of(plane(run), run.object(AWSManagedCluster.class, "demo"))
                  .flatMap(object -> findPublishedHost(object, cluster.getMeta()).stream())
                  .toList();
          hosts.addAll(published);
          return published.size() == 2;
        });

    assertThat(hosts).doesNotContain("declared.example");
    assertThat(hosts).allMatch(fixture.describe(run).endpoint()::startsWith);
  }

  @SuppressWarnings("unchecked")
  private static Optional<String> findPublishedHost(HasMetadata object, Meta meta) {
    return EksPublishing.rows().stream()
        .filter(row -> row.type().isInstance(object))
        .map(row -> ((Published<HasMetadata>) row).observed().map(object, meta, List.of()))
        .flatMap(state ->
            Stream.ofNullable(
                (Endpoint) state.get(state.getSchema().getField("controlPlaneEndpoint").pos())))
        .map(Endpoint::getHost)
        .findFirst();
  }

  @Test
  void anIssuerIsRetaggedInPlaceReplacedOnAChangeAndRemoved() {
    String issuer =
        "oidcIdentityProviderConfig: {identityProviderConfigName: staff, issuerUrl: 'https://login.example', clientId: %s, groupsClaim: teams, groupsPrefix: '', tags: %s}";
    faults(
        once("eks:AssociateIdentityProviderConfig", Fault.Kind.FAIL_AFTER),
        once("eks:DisassociateIdentityProviderConfig", Fault.Kind.FAIL_AFTER));
    ProviderRun run = ready(issuer.formatted("first", "{old: a}"));

    edit(run, issuer.formatted("first", "{new: b}"), "v1.35.3");
    settle(run);
    assertThat(describeIssuer(run).tags()).containsEntry("new", "b").doesNotContainKey("old");
    assertThat(describeIssuer(run).groupsClaim()).isEqualTo("teams");
    assertThat(describeIssuer(run).groupsPrefix()).isNull();
    assertThat(made("eks-identity-provider")).isEqualTo(1);

    edit(run, issuer.formatted("second", "{}") + ", logging: {audit: true}", "v1.35.3");
    settle(run);
    assertThat(describeIssuer(run).clientId()).isEqualTo("second");
    assertThat(describeIssuer(run).statusAsString()).isEqualTo("ACTIVE");

    edit(run, "oidcIdentityProviderConfig: {}", "v1.35.3");
    settle(run);
    assertThat(count("eks-identity-provider")).isZero();
    run.delete();
  }

  private OidcIdentityProviderConfig describeIssuer(ProviderRun run) {
    return fixture
        .eks(run)
        .describeIdentityProviderConfig(r ->
            r.clusterName(NAME).identityProviderConfig(config -> config.type("oidc").name("staff")))
        .join()
        .identityProviderConfig()
        .oidc();
  }

  @Test
  void aSecretOfAnotherOwnerIsNeitherReplacedNorDeleted() {
    ProviderRun run = run(EksFixture.controlPlane("demo", ""), AwsFixture.template());
    run.surroundings().secrets().put("default", "demo-kubeconfig", Map.of("value", "theirs"));
    untilSaid(
        run, "Secret demo-kubeconfig exists and does not belong to AWSManagedControlPlane demo");
    assertThat(run.cluster().getProvisioned()).isFalse();
    run.delete();
    assertThat(secret(run, "demo-kubeconfig")).contains("theirs");
  }
}
