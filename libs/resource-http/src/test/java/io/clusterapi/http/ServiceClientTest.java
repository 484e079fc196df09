package io.clusterapi.http;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterapi.http.ServiceClient.Failure;
import io.clusterapi.http.ServiceClient.Problem;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServiceClientTest {
  private static final Kind CLUSTER = Kinds.of(Cluster.class);
  private static final Secret SECRET =
      new SecretBuilder().withNewMetadata().withNamespace("a").withName("s").endMetadata().build();

  private final Vertx vertx = Vertx.vertx();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void aSecretIsReadWithTheTokenAndTheUser() {
    ServiceClient client = answering(200, "{\"data\":{\"value\":\"eA==\"}}").as("ada");

    assertThat(get(client.secret("a", "s")).orElseThrow().getData()).containsEntry("value", "eA==");
    assertThat(requests).containsExactly("GET /api/v1/namespaces/a/secrets/s Bearer token ada");
  }

  @Test
  void noReferenceLeadsAServiceToARoleBinding() {
    assertThat(fail(answering(200, "{}").delete(AccessKinds.BINDING, "a", "b")).problem())
        .isEqualTo(Problem.Refused);
    assertThat(requests).isEmpty();
  }

  @Test
  void aNameCannotLeaveItsNamespace() {
    assertThat(get(answering(404, "{}").secret("a", "../../b/secrets/s?x"))).isEmpty();
    assertThat(requests.getFirst())
        .contains("/namespaces/a/secrets/..%2F..%2Fb%2Fsecrets%2Fs%3Fx ");
  }

  @Test
  void aConflictIsAnAnswerAndNoFailure() {
    ServiceClient client = answering(409, "{}");

    assertThat(get(client.create(SECRET))).isFalse();
    assertThat(get(client.replace(SECRET))).isFalse();
    assertThat(requests.get(0)).startsWith("POST /api/v1/namespaces/a/secrets ");
    assertThat(requests.get(1)).startsWith("PUT /api/v1/namespaces/a/secrets/s ");
  }

  @Test
  void aRefusalNamesTheObjectOnce() {
    var cluster = Mapper.json().createObjectNode();
    cluster.putObject("metadata").put("namespace", "a").put("name", "c");

    Failure named =
        fail(answering(422, "{\"message\":\"Cluster c is invalid\"}").apply(CLUSTER, cluster, "m"));
    Failure bare = fail(answering(400, "{\"message\":\"no spec\"}").apply(CLUSTER, cluster, "m"));

    assertThat(named.problem()).isEqualTo(Problem.Refused);
    assertThat(named).hasMessage("Cluster c is invalid");
    assertThat(bare).hasMessage("Cluster c: no spec");
  }

  @Test
  void noFailureQuotesASecret() {
    assertThat(fail(answering(422, "{\"message\":\"hunter2\"}").create(SECRET)))
        .hasMessage("Secret s: the service that owns the object answered with HTTP status 422");
    assertThat(fail(answering(200, "hunter2").secret("a", "s")))
        .hasMessage("Secret s: the response from the service that owns the object is not JSON")
        .hasNoCause();
  }

  @Test
  void failuresThatMayPassAreToldApart() {
    assertThat(fail(answering(403, "{}").create(SECRET)).problem()).isEqualTo(Problem.Forbidden);
    assertThat(fail(answering(503, "{}").list(CLUSTER, "a", "")).problem())
        .isEqualTo(Problem.OwnerFailed);
    assertThat(fail(answering(0, "").delete(CLUSTER, "a", "c")).problem())
        .isEqualTo(Problem.OwnerAway);
    assertThat(fail(client(Optional.empty()).secret("a", "s")))
        .hasMessageContaining("capi.services.controlplane.url is not set");
  }

  /** A client of a service that always gives this answer. With code 0 it closes the connection. */
  private ServiceClient answering(int code, String body) {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> {
              requests.add(
                  String.join(
                      " ",
                      request.method().name(),
                      request.uri(),
                      request.getHeader("Authorization"),
                      request.getHeader("X-Remote-User")));
              if (code == 0) {
                request.connection().close();
              } else {
                request.response().setStatusCode(code).end(body);
              }
            })
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    return client(Optional.of("http://127.0.0.1:" + port + "/"));
  }

  private ServiceClient client(Optional<String> address) {
    return new ServiceClient(
        vertx,
        new InternalTls(_ -> Optional.empty()),
        _ -> address,
        () -> InternalToken.of("token"));
  }

  private static <T> T get(Uni<T> call) {
    return call.await().atMost(PATIENCE);
  }

  private static Failure fail(Uni<?> call) {
    return catchThrowableOfType(Failure.class, () -> get(call));
  }
}
