package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterapi.simulator.workload.pki.Authority;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.fabric8.kubernetes.api.model.APIService;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An API server of somebody else's, behind a Service of the cluster. */
class AggregatorTest {
  private static final ResourceDefinitionContext TOYS =
      new ResourceDefinitionContext.Builder()
          .withGroup("toys.example.org")
          .withVersion("v1")
          .withKind("Toy")
          .withPlural("toys")
          .withNamespaced(true)
          .build();

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final List<String> users = new CopyOnWriteArrayList<>();
  private HostCluster cluster;
  private KubernetesClient client;
  private HttpServer extension;

  @BeforeEach
  void start() throws IOException {
    cluster = HostCluster.start(folder, WorkloadSettings.defaults());
    client = client(Config.fromKubeconfig(Files.readString(cluster.kubeconfig())));
    Authority authority = Authority.create("toys");
    TlsIdentity identity =
        authority.server("toys", List.of("toys.default.svc", "toys.default.svc.cluster.local"));
    String callers =
        client
            .configMaps()
            .inNamespace("kube-system")
            .withName("extension-apiserver-authentication")
            .get()
            .getData()
            .get("requestheader-client-ca-file");
    extension =
        vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setClientAuth(ClientAuth.REQUIRED)
                    .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(callers)))
                    .setKeyCertOptions(
                        new PemKeyCertOptions()
                            .addCertValue(Buffer.buffer(identity.certificate()))
                            .addKeyValue(Buffer.buffer(identity.key()))))
            .requestHandler(this::serve)
            .webSocketHandler(
                socket -> socket.writeTextMessage("{\"type\":\"ADDED\",\"object\":" + toy() + "}"))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
    apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: toys, namespace: default}
        spec: {ports: [{port: 443, protocol: TCP}]}
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata: {name: toys-1, namespace: default, labels: {kubernetes.io/service-name: toys}}
        addressType: IPv4
        endpoints: [{addresses: [127.0.0.1]}]
        ports: [{port: %d, protocol: TCP}]
        ---
        apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata: {name: v1.toys.example.org}
        spec:
          group: toys.example.org
          version: v1
          groupPriorityMinimum: 1000
          versionPriority: 10
          caBundle: %s
          service: {name: toys, namespace: default}
        """
            .formatted(extension.actualPort(), TestCloud.base64(authority.certificatePem())));
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  private static KubernetesClient client(Config config) {
    config.setClientKeyAlgo("EC");
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private void apply(String yaml) {
    client
        .load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
        .items()
        .forEach(item -> client.resource(item).create());
  }

  private static boolean isAvailable(APIService service) {
    return service.getStatus() != null
        && service.getStatus().getConditions().stream()
            .anyMatch(condition -> condition.getReason().equals("Passed"));
  }

  private static String toy() {
    return "{\"apiVersion\":\"toys.example.org/v1\",\"kind\":\"Toy\",\"metadata\":{\"name\":\"bear\",\"namespace\":\"default\"}}";
  }

  private void serve(HttpServerRequest request) {
    users.add(request.getHeader("X-Remote-User") + request.headers().getAll("X-Remote-Group"));
    request
        .response()
        .putHeader("Content-Type", "application/json")
        .end(request.path().endsWith("/bear") ? toy() : "{\"kind\":\"APIResourceList\"}");
  }

  @Test
  void anApiServiceIsReachedWithTheUserInHeaders() {
    client
        .apiServices()
        .withName("v1.toys.example.org")
        .waitUntilCondition(AggregatorTest::isAvailable, PATIENCE.toSeconds(), TimeUnit.SECONDS);
    users.clear();
    GenericKubernetesResource bear =
        client.genericKubernetesResources(TOYS).inNamespace("default").withName("bear").get();
    assertThat(bear.getKind()).isEqualTo("Toy");
    assertThat(users)
        .anyMatch(
            user -> user.startsWith("kubernetes-admin") && user.contains("kubeadm:cluster-admins"));
    assertThat(client.getApiGroup("toys.example.org").getVersions()).hasSize(1);
  }

  @Test
  void aWebSocketReachesIt() {
    List<String> seen = new CopyOnWriteArrayList<>();
    Watcher<GenericKubernetesResource> watcher =
        new Watcher<>() {
          @Override
          public void eventReceived(Action action, GenericKubernetesResource toy) {
            seen.add(action + " " + toy.getMetadata().getName());
          }

          @Override
          public void onClose(WatcherException cause) {}
        };
    try (var _ = client.genericKubernetesResources(TOYS).inNamespace("default").watch(watcher)) {
      await().untilAsserted(() -> assertThat(seen).contains("ADDED bear"));
    }
  }

  @Test
  void aServiceAccountHasATokenAndWhatItsRolesAllow() {
    apply(
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: toys, namespace: default}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
        subjects: [{kind: ServiceAccount, name: default, namespace: default}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: toys, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
        rules: [{apiGroups: [toys.example.org], resources: [toys], verbs: [get]}]
        """);
    String token =
        client
            .serviceAccounts()
            .inNamespace("default")
            .withName("default")
            .tokenRequest()
            .getStatus()
            .getToken();
    TokenReview review =
        client
            .resource(new TokenReviewBuilder().withNewSpec().withToken(token).endSpec().build())
            .create();
    assertThat(review.getStatus().getUser().getUsername())
        .isEqualTo("system:serviceaccount:default:default");
    assertThat(review.getStatus().getUser().getGroups()).contains("system:serviceaccounts:default");
    Config config = Config.fromKubeconfig(read(cluster.kubeconfig()));
    config.setClientCertData(null);
    config.setClientKeyData(null);
    config.setOauthToken(token);
    try (KubernetesClient account = client(config)) {
      var toys = account.genericKubernetesResources(TOYS).inNamespace("default");
      assertThat(toys.withName("bear").get()).isNotNull();
      assertThat(users).anyMatch(user -> user.startsWith("system:serviceaccount:default:default["));
      assertThat(
              catchThrowable(
                  () -> account.genericKubernetesResources(TOYS).inNamespace("kube-system").list()))
          .hasMessageContaining("cannot list resource");
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
