package io.clusterapi.aws;

import static io.clusterapi.aws.EksFixture.connect;
import static io.clusterapi.aws.EksFixture.edit;
import static io.clusterapi.aws.EksFixture.plane;
import static io.clusterapi.aws.EksFixture.secret;
import static io.clusterapi.aws.EksFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.clusterapi.aws.lifecycle.EksPublishing;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.testing.Permits;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSManagedCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigStatus;
import io.clusterapi.model.rollout.ClusterRollout;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eks.model.AccessEntry;
import software.amazon.awssdk.services.eks.model.Cluster;
import software.amazon.awssdk.services.eks.model.OidcIdentityProviderConfig;

/** An EKS cluster on the simulator, with its Kubernetes API. */
@Tag("ci")
class EksTest extends OnSimulator<EksFixture> {
  private static final String NAME = "default_demo";
  private static final String NODES = "nodes.cluster-api-provider-aws.sigs.k8s.io";

  EksTest() {
    super(new EksFixture());
  }

  private ProviderRun ready(String spec) {
    ProviderRun run = provisioned(EksFixture.controlPlane("demo", spec), AwsFixture.template());
    settle(run);
    return run;
  }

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
    pool.change(
        request ->
            request.setBootstrapRef(new Reference(Groups.BOOTSTRAP, "NodeadmConfig", "pool")));
    run.until("the data exists", () -> dataSecret(run) != null);
    String data = dataSecret(run);
    pool.change(
        request -> request.setCapacity(1).setLaunch(new PoolLaunch("v1.35.3", data, "first")));
    pool.untilRunning(1);
    settle(run);

    try (KubernetesClient api = connect(secret(run, "demo-kubeconfig").orElseThrow())) {
      await().until(() -> !api.nodes().list().getItems().isEmpty());
      var node = api.nodes().list().getItems().get(0);
      assertThat(node.getSpec().getProviderID()).isEqualTo(pool.ids().get(0));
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
                  .get(0)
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

    run.object(NodeadmConfig.class, "pool").getSpec().preNodeadmCommands = List.of("echo again");
    run.restart();
    run.until("a new Secret replaces the old one", () -> secret(run, data).isEmpty());
    String next = dataSecret(run);
    assertThat(secret(run, next).orElseThrow()).contains("echo again", "172.20.0.0/16");
    pool.delete();
    run.until("its data is gone", () -> run.snapshot().all(NodeadmConfig.class).isEmpty());
    run.delete();
    assertThat(
            Stream.of(next, "demo-kubeconfig", "demo-user-kubeconfig")
                .flatMap(name -> secret(run, name).stream()))
        .isEmpty();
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
      return set.getSpec().getTemplate().getSpec().getContainers().get(0).getEnv();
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
    assertThatThrownBy(
            () ->
                fixture
                    .eks(run)
                    .createCluster(r -> r.name("other").clientRequestToken(tooShort))
                    .join())
        .hasMessageContaining("between 33 and 126");
    assertThatThrownBy(
            () ->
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
  void changesGoOneUpdateAtATimeThoughAnswersAreLost() {
    ProviderRun run =
        ready(
            "addons: [{name: coredns, version: v1.11.4-eksbuild.2}, {name: kube-proxy, version: v1.35.0-eksbuild.2}]");
    assertThat(plane(run).getStatus().addons.get(0).status).isEqualTo("DEGRADED");
    faults(fault("eks:Update*", Fault.Kind.FAIL_AFTER, 0.5, 1));

    edit(
        run,
        """
        logging: {audit: true}, upgradePolicy: standard, encryptionConfig: {provider: "arn:aws:kms:eu-central-1:123456789012:key/1"},
        endpointAccess: {private: true, publicCIDRs: [192.0.2.0/24]}, additionalTags: {cost: "7"},
        accessConfig: {authenticationMode: api}, accessEntries: [{principalARN: "%s", kubernetesGroups: [ops]}],
        addons: [{name: coredns, version: v1.12.1-eksbuild.2}], associateOIDCProvider: true
        """
            .formatted(EksFixture.ADMIN),
        "v1.36.1");
    settle(run);

    Cluster cluster = fixture.describe(run);
    assertThat(cluster.version()).isEqualTo("1.36");
    assertThat(cluster.accessConfig().authenticationModeAsString()).isEqualTo("API");
    assertThat(cluster.resourcesVpcConfig().publicAccessCidrs()).containsExactly("192.0.2.0/24");
    assertThat(cluster.logging().clusterLogging().get(0).typesAsStrings()).containsExactly("audit");
    assertThat(cluster.encryptionConfig()).hasSize(1);
    assertThat(cluster.upgradePolicy().supportTypeAsString()).isEqualTo("STANDARD");
    assertThat(cluster.tags())
        .containsEntry("cost", "7")
        .containsEntry("kubernetes.io/cluster/" + NAME, "owned");
    assertThat(plane(run).getStatus().version).isEqualTo("v1.36.1");
    assertThat(plane(run).getStatus().addons)
        .extracting(addon -> addon.version)
        .containsExactly("v1.12.1-eksbuild.2");
    assertThat(List.of(count("eks-addon"), count("eks-access-entry"), count("oidc-provider")))
        .containsOnly(1L);

    edit(run, "accessConfig: {authenticationMode: api}", "v1.37.0");
    untilSaid(run, "UpdateClusterVersion 1.37 for spec.version", "Unsupported");
    assertThat(plane(run).getStatus().version).isEqualTo("v1.36.0");
    run.delete();
  }

  @Test
  void anUpgradeTakesOneMinorVersionAStepAndTheTokenIsRenewed() {
    AWSManagedControlPlane old = EksFixture.controlPlane("demo", "tokenMethod: aws-cli");
    old.getSpec().version = "1.33";
    ProviderRun run = provisioned(old, AwsFixture.template());
    edit(run, "tokenMethod: aws-cli", "v1.35.3");
    run.until("it is upgraded", () -> plane(run).getStatus().version.equals("v1.35.3"));
    assertThat(cloud.simulator().faults().calls()).containsEntry("eks:UpdateClusterVersion", 2);
    assertThat(secret(run, "demo-user-kubeconfig").orElseThrow())
        .contains("get-token", NAME)
        .doesNotContain("k8s-aws-v1");

    String first = secret(run, "demo-kubeconfig").orElseThrow();
    String token = Config.fromKubeconfig(first).getAutoOAuthToken();
    try (KubernetesClient api = connect(first.replace(token, backdate(token)))) {
      assertThatThrownBy(() -> api.nodes().list()).hasMessageContaining("Unauthorized");
    }
    for (int renewal = 0; renewal < 3; renewal++) {
      run.surroundings().secrets().remove("default", "demo-kubeconfig");
      Instant before = run.now();
      run.until("the next token is written", () -> secret(run, "demo-kubeconfig").isPresent());
      assertThat(Duration.between(before, run.now())).isLessThan(Duration.ofMinutes(6));
    }
    assertThat(run.snapshot().memories.toString() + Mapper.toTree(plane(run)))
        .doesNotContain("k8s-aws-v1");
  }

  @Test
  void aHeldUpgradeWaitsForItsPermit() {
    AWSManagedControlPlane old = EksFixture.controlPlane("demo", "");
    old.getSpec().version = "1.34";
    ProviderRun run = provisioned(old, AwsFixture.template());
    run.snapshot().view("Cluster", "demo", Permits.record(run.snapshot(), ClusterRollout.IDLE));
    edit(run, "", "v1.35.3");
    run.during(Duration.ofMinutes(1));
    assertThat(cloud.simulator().faults().calls()).doesNotContainKey("eks:UpdateClusterVersion");
    assertThat(Permits.report(plane(run)).heldAt()).isEqualTo("v1.34.0");

    run.snapshot()
        .view("Cluster", "demo", Permits.record(run.snapshot(), Permits.open(plane(run))));
    run.until("it is upgraded", () -> !Permits.report(plane(run)).pending());
    assertThat(plane(run).getStatus().version).isEqualTo("v1.35.3");
  }

  @Test
  void anUpgradeOverTwoVersionsEndsWithoutTheRightToDescribeUpdates() {
    AWSManagedControlPlane old = EksFixture.controlPlane("demo", "");
    old.getSpec().version = "1.33";
    ProviderRun run = provisioned(old, AwsFixture.template());
    faults(EksFixture.denied("eks:DescribeUpdate"));

    edit(run, "", "v1.35.3");

    run.until("it is upgraded", () -> plane(run).getStatus().version.equals("v1.35.3"));
    settle(run);
    assertThat(fixture.describe(run).version()).isEqualTo("1.35");
  }

  @Test
  void anUpdateThatEksDoesNotShowYetIsNoLostPart() {
    ProviderRun run = ready("");
    run.during(Duration.ofMinutes(11));

    edit(run, "logging: {audit: true}", "v1.35.3");
    run.during(Duration.ofSeconds(30));

    assertThat(run.clusterParts().values())
        .filteredOn(part -> part.kind().equals(EksKinds.SETTINGS))
        .singleElement()
        .satisfies(part -> assertThat(part.incarnation()).isZero())
        .matches(part -> part.ready());
  }

  private static String backdate(String token) {
    String prefix = "k8s-aws-v1.";
    String url =
        new String(
            Base64.getUrlDecoder().decode(token.substring(prefix.length())),
            StandardCharsets.UTF_8);
    assertThat(url)
        .startsWith("https://sts.eu-central-1.amazonaws.com/?")
        .contains("X-Amz-SignedHeaders=host%3Bx-k8s-aws-id");
    return prefix
        + Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(
                url.replaceFirst("X-Amz-Date=[0-9]{4}", "X-Amz-Date=2020")
                    .getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void aControlPlaneThatBothReferencesNameIsTheInfrastructureToo() {
    ProviderRun run = ready("");
    assertThat(run.snapshot().views(InfraClusterObserved.class)).isEmpty();
    ClusterDesired cluster = run.snapshot().view(ClusterDesired.class).orElseThrow();

    run.snapshot()
        .view(
            "Cluster",
            "demo",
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
        .anyMatch(
            condition ->
                condition.getType().equals("Ready")
                    && condition.getStatus() == ConditionStatus.TRUE);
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
        .view(
            "Cluster",
            "demo",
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
        .flatMap(
            state ->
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
        .describeIdentityProviderConfig(
            r ->
                r.clusterName(NAME)
                    .identityProviderConfig(config -> config.type("oidc").name("staff")))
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
