package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.gateway.namespace.NamespaceSource;
import io.clusterapi.gateway.plan.Plans;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.OwnerClient;
import io.clusterapi.gateway.routing.OwnerWaits;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What clients get while the owner of a kind is down. The owner notes the writes that arrive. */
class RestartsTest {
  private static final String CLUSTERS = "/apis/cluster.x-k8s.io/v1beta2/namespaces/a/clusters";

  private final Vertx vertx = Vertx.vertx();
  private final List<String> arrived = new CopyOnWriteArrayList<>();
  private final List<Integer> audited = new CopyOnWriteArrayList<>();
  private volatile Duration elapsed = Duration.ZERO;
  private HttpClient client = vertx.createHttpClient();
  private Forwarding forwarding;
  private int ownerPort;
  private int port;

  @BeforeEach
  void startAndKillTheOwner(@TempDir Path folder) throws IOException {
    HttpServer owner = startOwner();
    Path tokens = Files.writeString(folder.resolve("t"), "admin-token-00001,root,9,capi:admins\n");
    Owners owners = new Owners(Map.of(Owner.CLUSTER, "http://127.0.0.1:" + ownerPort));
    InternalTls tls = new InternalTls(_ -> Optional.empty());
    InternalToken token = InternalToken.of("a-token-for-tests-only");
    OwnerClient calls = new OwnerClient(vertx, tls, owners, token);
    forwarding =
        new Forwarding(
            vertx,
            tls,
            owners,
            token,
            PATIENCE,
            PATIENCE,
            () -> System.nanoTime() + elapsed.toNanos());
    Writes writes = new Writes(forwarding, Host.NONE);
    Gateway gateway =
        new Gateway(
            new Gateway.Parts(
                null,
                vertx,
                Authentication.read(Optional.of(tokens.toString())),
                new Authorization(Roles.read(Optional.empty()), Optional.empty()),
                null,
                List.of(),
                owners,
                forwarding,
                new KnownNamespaces(
                    vertx, calls, forwarding, owners, writes, NamespaceSource.NONE, Duration.ZERO),
                writes,
                null,
                null,
                (_, _, code) -> audited.add(code),
                Host.NONE,
                2 << 20));
    gateway.serve(
        new Plans(vertx, new Plans.Services(gateway::tryAsUser, forwarding, calls::call)));
    Router router = Router.router(vertx);
    Gateway.PATHS.forEach(path -> router.route(path).handler(gateway::handle));
    port =
        finish(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();

    assertThat(finish(send("GET", CLUSTERS + "/c", null)).code()).isEqualTo(200);
    finish(owner.close());
  }

  @AfterEach
  void stop() {
    finish(vertx.close());
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void writesAndReadsOfOneObjectWaitWhileOtherRequestsAreAnsweredAtOnce(HttpVersion version) {
    useClientOf(version);
    Future<WholeAnswer> read = send("GET", CLUSTERS + "/c", null);
    Future<WholeAnswer> write = send("POST", CLUSTERS, "x".repeat(500_000));
    awaitWaiting(2);

    assertThat(finish(send("GET", CLUSTERS, null)).code()).isEqualTo(503);
    assertThat(finish(send("GET", CLUSTERS + "?watch=1", null)).code()).isEqualTo(503);
    assertThat(finish(send("GET", "/readyz", null)).code()).isEqualTo(200);
    String uninstalled = "/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/a/awsclusters/c";
    assertThat(finish(send("DELETE", uninstalled, null)).body().toString())
        .contains("capi.services.aws.url");
    startOwner();

    assertThat(finish(write).code()).isEqualTo(200);
    assertThat(finish(read).code()).isEqualTo(200);
    assertThat(arrived).containsExactly("POST 500000");
  }

  @Test
  void aPlanRunsAgainWhenItsServiceIsBack() {
    Future<WholeAnswer> plan =
        send(
            "POST",
            "/apis/plans.cluster.x-k8s.io/v1alpha1/namespaces/a/plans",
            """
            {"cluster": "c", "changes": [{"action": "delete",
              "apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "name": "c"}]}\
            """);
    awaitWaiting(1);

    startOwner();

    assertThat(finish(plan).code()).as(finish(plan).body().toString()).isNotEqualTo(503);
  }

  @Test
  void aRequestThatWaitedInVainLearnsTheServiceAndAfterALongOutageNobodyWaits() {
    WholeAnswer waited = finish(send("POST", CLUSTERS + "?timeout=1s", "{}"));

    assertThat(waited.code()).isEqualTo(503);
    assertThat(waited.body().toString()).contains("(cluster) does not answer");
    assertThat(waited.response().getHeader("Retry-After")).isEqualTo("2");

    elapsed = OwnerWaits.RESTART;
    WholeAnswer later = finish(send("POST", CLUSTERS, "{}"));

    assertThat(later.body().toString()).contains("check that it is running");
    assertThat(later.response().getHeader("Retry-After")).isNull();
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void theWriteOfAClientThatHasLeftIsNeverSent(HttpVersion version) {
    useClientOf(version);
    send("DELETE", CLUSTERS + "/c", null);
    awaitWaiting(1);

    finish(client.close());

    awaitWaiting(0);
    useClientOf(version);
    startOwner();
    assertThat(finish(send("GET", CLUSTERS + "/c", null)).code()).isEqualTo(200);
    assertThat(arrived).isEmpty();
    assertThat(audited).containsExactly(503);
  }

  private void useClientOf(HttpVersion version) {
    client =
        vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
  }

  private HttpServer startOwner() {
    HttpServer owner =
        finish(vertx.createHttpServer().requestHandler(this::own).listen(ownerPort, "127.0.0.1"));
    ownerPort = owner.actualPort();
    return owner;
  }

  private void own(HttpServerRequest request) {
    request
        .body()
        .onSuccess(body -> {
          if (!request.method().equals(HttpMethod.GET)) {
            arrived.add(request.method() + " " + body.length());
          }
          request.response().end("{}");
        });
  }

  private Future<WholeAnswer> send(String method, String path, String body) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.valueOf(method))
            .setAbsoluteURI("http://127.0.0.1:" + port + path)
            .putHeader("Authorization", "Bearer admin-token-00001");
    return WholeAnswer.of(client, options, body == null ? null : Buffer.buffer(body));
  }

  private void awaitWaiting(int count) {
    await().until(() -> forwarding.waits().waiting() == count);
  }

  private static <T> T finish(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }
}
