package io.clusterapi.gateway.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.serving.ApiServer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WritesTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int AT_ONCE = 100;

  private final Vertx vertx = Vertx.vertx();
  private final ApiServer server = new ApiServer(Kinds.ownedBy(Owner.CONTROLPLANE));
  private final Writes writes =
      new Writes(
          new Forwarding(
              vertx,
              new InternalTls(_ -> Optional.empty()),
              new Owners(Map.of(Owner.CONTROLPLANE, server.url())),
              InternalToken.of(ApiServer.TOKEN)),
          Host.NONE);

  @AfterEach
  void stop() {
    server.close();
    await(vertx.close());
  }

  /** The gateway holds writes while a service restarts, and releases them together. */
  @Test
  void manyReviewedPatchesOfOneObjectAtOnceAreAllStored() {
    await(
        send(
            "POST",
            CONFIG_MAPS,
            ApiCall.JSON,
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"a\"}}"));

    List<Future<Answer>> answers =
        IntStream.range(0, AT_ONCE)
            .mapToObj("{\"data\":{\"k%d\":\"x\"}}"::formatted)
            .map(patch -> send("PATCH", CONFIG_MAPS + "/a", ApiCall.MERGE_PATCH, patch))
            .toList();

    assertThat(answers).extracting(answer -> await(answer).code()).containsOnly(200);
    assertThat(
            await(send("PATCH", CONFIG_MAPS + "/a", ApiCall.MERGE_PATCH, "{}")).body().path("data"))
        .hasSize(AT_ONCE);
  }

  private Future<Answer> send(String method, String path, String type, String body) {
    WriteReview allowsAll = _ -> true;
    return writes.send(
        ApiCall.of(
                method,
                Kinds.of(ConfigMap.class),
                ApiPath.parse(path).orElseThrow(),
                new User("somebody", "", List.of()))
            .withBody(type, body.getBytes(StandardCharsets.UTF_8)),
        List.of(allowsAll));
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }
}
