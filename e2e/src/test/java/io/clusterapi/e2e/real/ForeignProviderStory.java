package io.clusterapi.e2e.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/** The life of two clusters that need the {@link ToyProvider}, behind a real API server. */
final class ForeignProviderStory implements AutoCloseable {
  private static final String NAMESPACE = "foreign";
  private static final String OLD = "v1.35.3";
  private static final String NEW = "v1.36.1";

  private static final String DEFINITION =
      """
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: %3$ss.%1$s
        labels: {cluster.x-k8s.io/%4$s: v1alpha1}
      spec:
        group: %1$s
        scope: Namespaced
        names: {kind: %2$s, plural: %3$ss, categories: [toys]}
        versions:
        - {name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      """;
  private static final String ROLE =
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: toy, labels: {cluster.x-k8s.io/aggregate-to-manager: "true"}}
      rules: [{apiGroups: [bootstrap.example.com], resources: ["*"], verbs: ["*"]}]
      """;

  private final RealApiServer host;
  private final LocalStack stack;
  private final Vertx resolver;
  private final ToyProvider provider;
  private final ToyInfrastructure infrastructure;

  ForeignProviderStory(RealApiServer host, LocalStack stack) {
    this.host = host;
    this.stack = stack;
    this.resolver =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(1)
                .setAddressResolverOptions(
                    new AddressResolverOptions()
                        .addServer(stack.options().simulatedDns())
                        .setSearchDomains(List.of())));
    this.provider = new ToyProvider(host.client(), NAMESPACE);
    this.infrastructure =
        new ToyInfrastructure(provider, new ToyCloud(stack.address(Component.SIMULATOR)));
    new ToyBootstrap(provider, resolver);
  }

  void run() throws Exception {
    declareBeforeTheProviderExists();
    installProvider();
    awaitMachines("toy", OLD, 2);
    awaitMachines("mixed", OLD, 2);
    assertThat(
            kubectl("get", "toymachinetemplate/toy", "-o", "jsonpath={..ownerReferences[*].name}"))
        .isEqualTo("toy");
    assertThat(listSecrets()).contains("toy-ca", "toy-etcd", "mixed-ca");
    kubectl("delete", "cluster/mixed", "--wait=false");

    scaleAcrossACrash();
    upgrade();
    delete();
  }

  private void declareBeforeTheProviderExists() throws Exception {
    host.ok("create", "namespace", NAMESPACE);
    Bundle mixed = new Recipe("aws", NAMESPACE, "mixed", OLD, 1, 0).bundle(List.of());
    kubectl(
        "apply",
        host.file(
            mixed.objects().stream().map(JsonNode::toString).collect(Collectors.joining("\n"))));
    kubectl("apply", host.file(readResource("toy-cluster.yaml")));
    eventually(() ->
        assertThat(kubectl("get", "cluster/toy", "-o", "jsonpath={.status.conditions}"))
            .contains("the host cluster has no CustomResourceDefinition for ToyCluster"));
  }

  private void installProvider() throws Exception {
    StringBuilder definitions = new StringBuilder();
    for (String kind : List.of("ToyCluster", "ToyMachine", "ToyMachineTemplate")) {
      definitions.append(define("infrastructure.cluster.x-k8s.io", kind, "v1beta2"));
    }
    for (String kind : List.of("ToyConfig", "ToyConfigTemplate")) {
      definitions.append(define("bootstrap.example.com", kind, "v1beta1"));
    }
    host.ok("apply", host.file(ROLE + definitions));
    eventually(() -> kubectl("apply", host.file(readResource("toy-objects.yaml"))));
    provider.start();
  }

  private static String define(String group, String kind, String contract) {
    return DEFINITION.formatted(group, kind, kind.toLowerCase(Locale.ROOT), contract);
  }

  private void scaleAcrossACrash() throws Exception {
    kubectl("scale", "machinedeployment/toy", "--replicas=2");
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Settings.patience())
        .until(() -> provider.list("ToyMachine").size() == 3);
    stack.kill(Component.BRIDGE);
    stack.startService(Component.BRIDGE);
    awaitMachines("toy", OLD, 3);
    kubectl("scale", "machinedeployment/toy", "--replicas=1");
    awaitMachines("toy", OLD, 2);
  }

  private void upgrade() throws Exception {
    kubectl("patch", "kcp/toy", "--type=merge", "-p", "{\"spec\": {\"version\": \"" + NEW + "\"}}");
    kubectl(
        "patch",
        "machinedeployment/toy",
        "--type=merge",
        "-p",
        "{\"spec\": {\"template\": {\"spec\": {\"version\": \"" + NEW + "\"}}}}");
    awaitMachines("toy", NEW, 2);
    assertThat(infrastructure.servers).hasSize(2);
  }

  private void delete() throws Exception {
    kubectl("delete", "cluster/toy", "--wait=false");
    eventually(() -> assertThat(provider.list("Cluster")).isEmpty());

    assertThat(kubectl("get", "toyclusters,toymachines,toyconfigs", "-o", "name")).isEmpty();
    assertThat(infrastructure.servers).isEmpty();
    assertThat(infrastructure.names).isEmpty();
    assertThat(infrastructure.started.values()).hasSize(5).doesNotHaveDuplicates();
    eventually(() -> assertThat(listSecrets()).doesNotContain("toy-ca", "toy-etcd", "mixed-ca"));
  }

  private List<String> listSecrets() throws Exception {
    return List.of(
        kubectl("get", "secrets", "-o", "jsonpath={.items[*].metadata.name}").split(" "));
  }

  /**
   * Waits until the cluster has this many Machines, all ready and with a kubelet of the version.
   */
  private void awaitMachines(String cluster, String version, int count) throws Exception {
    eventually(() ->
        assertThat(provider.list("Machine"))
            .filteredOn(machine -> machine.at("/spec/clusterName").asText().equals(cluster))
            .hasSize(count)
            .allMatch(ForeignProviderStory::isReady)
            .allMatch(
                machine -> machine.at("/status/nodeInfo/kubeletVersion").asText().equals(version)));
  }

  private static boolean isReady(JsonNode machine) {
    return machine
        .at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asText().equals("Ready"))
        .anyMatch(condition -> condition.path("status").asText().equals("True"));
  }

  private void eventually(ThrowingRunnable assertion) throws Exception {
    try {
      await()
          .pollInSameThread()
          .atMost(Settings.patience())
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(250))
          .untilAsserted(assertion);
    } catch (ConditionTimeoutException e) {
      String objects = host.run("get", "-n", NAMESPACE, "cluster-api,toys", "-o", "yaml").output();
      throw new AssertionError(provider.failures + "\n" + objects, e);
    }
  }

  private String kubectl(String... arguments) throws Exception {
    return host.ok(
        Stream.concat(Stream.of("-n", NAMESPACE), Stream.of(arguments)).toArray(String[]::new));
  }

  private static String readResource(String name) throws Exception {
    try (InputStream text = ForeignProviderStory.class.getResourceAsStream("/foreign/" + name)) {
      return new String(text.readAllBytes(), UTF_8);
    }
  }

  @Override
  public void close() {
    provider.close();
    resolver.close();
  }
}
