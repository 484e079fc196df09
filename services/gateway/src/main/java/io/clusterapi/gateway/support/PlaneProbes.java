package io.clusterapi.gateway.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.ServiceClient.Reply;
import io.clusterapi.http.ServiceInfo;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.model.support.Diagnostics;
import io.clusterapi.schemas.kafka.ConsumerGroups;
import io.clusterapi.schemas.kafka.ConsumerLag;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Asks each service and the broker how they are. No future of this class fails. */
@Singleton
public class PlaneProbes {
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(8);

  private final Vertx vertx;
  private final Config config;
  private final ServiceClient client;
  private final ConsumerLag lag;
  private final List<Owner> services;
  private final String version;
  private Future<ObjectNode> lastLag;

  PlaneProbes(
      Vertx vertx,
      InternalTls tls,
      Config config,
      @Identifier("default-kafka-broker") Map<String, Object> kafka,
      @ConfigProperty(name = "capi.internal.token-file") Optional<String> tokenFile,
      @ConfigProperty(name = "quarkus.application.version") String version) {
    Function<Owner, Optional<String>> addresses =
        owner -> config.getOptionalValue(ServiceClient.addressKey(owner), String.class);
    InternalToken token = InternalToken.read(tokenFile);
    this.vertx = vertx;
    this.config = config;
    this.client = new ServiceClient(vertx, tls, addresses, () -> token);
    this.lag = new ConsumerLag(kafka);
    this.version = version;
    this.services =
        Stream.concat(Owner.values().stream(), Stream.of(Owner.BRIDGE))
            .filter(owner -> owner != Owner.GATEWAY && addresses.apply(owner).isPresent())
            .toList();
  }

  /**
   * The reports of the gateway and of each service.
   *
   * @param request as the services' call takes it. Without {@code plane}, a report has no sentence
   *     of a check or a failure: it may name addresses and other tenants
   */
  Future<List<ObjectNode>> askServices(ObjectNode request) {
    List<Future<ObjectNode>> reports = new ArrayList<>();
    ObjectNode own = newReport(Owner.GATEWAY).put("version", version).put("health", Diagnostics.UP);
    if (request.path("plane").asBoolean()) {
      own.set("settings", ServiceInfo.settings(config));
    }
    reports.add(Future.succeededFuture(own));
    services.forEach(service -> reports.add(ask(service, request)));
    return Future.all(reports).map(_ -> reports.stream().map(Future::result).toList());
  }

  private Future<ObjectNode> ask(Owner service, ObjectNode request) {
    Future<Reply> info = client.send(service, HttpMethod.GET, ServiceInfo.PATH, Map.of(), null);
    Future<Reply> health = client.send(service, HttpMethod.GET, "/q/health", Map.of(), null);
    Future<Reply> call =
        client.send(
            service,
            HttpMethod.POST,
            InternalCall.PATH + Diagnostics.CALL,
            Map.of("Content-Type", "application/json"),
            Mapper.toBytes(request));
    boolean plane = request.path("plane").asBoolean();
    return Future.join(info, health, call)
        .transform(_ -> {
          ObjectNode report = newReport(service);
          if (info.succeeded()) {
            report.put("version", info.result().body().at("/build/version").asText());
          }
          addHealth(report, health, plane);
          if (call.succeeded() && call.result().ok()) {
            report.setAll(call.result().body());
          } else {
            report.put("problem", explain(call, plane));
          }
          return Future.succeededFuture(report);
        });
  }

  private static ObjectNode newReport(Owner service) {
    return Mapper.json().createObjectNode().put("name", service.service());
  }

  private static void addHealth(ObjectNode report, Future<Reply> health, boolean plane) {
    if (health.failed()) {
      report.put("health", Diagnostics.NO_ANSWER);
      return;
    }
    report.put("health", health.result().ok() ? Diagnostics.UP : "DOWN");
    for (JsonNode check : health.result().body().path("checks")) {
      ObjectNode shown = report.withArrayProperty("checks").addObject();
      shown.put("name", check.path("name").asText()).put("status", check.path("status").asText());
      if (plane) {
        check
            .path("data")
            .forEachEntry((key, value) ->
                shown.withObjectProperty("data").put(key, TextRedaction.redact(value.asText())));
      }
    }
  }

  private static String explain(Future<Reply> call, boolean plane) {
    if (call.failed()) {
      Throwable cause = Objects.requireNonNullElse(call.cause().getCause(), call.cause());
      return "it does not answer" + detail(cause.getMessage(), plane);
    }
    Reply reply = call.result();
    return "it answers with HTTP status "
        + reply.code()
        + detail(reply.body().path("message").asText(), plane);
  }

  private static String detail(String text, boolean plane) {
    return plane && text != null && !text.isEmpty() ? ": " + TextRedaction.redact(text) : "";
  }

  /** The lag of the services' consumer groups. Requests at the same time share one reading. */
  synchronized Future<ObjectNode> askBroker() {
    if (lastLag == null || lastLag.isComplete()) {
      lastLag =
          vertx
              .executeBlocking(this::readLag, false)
              .otherwise(failure ->
                  Mapper.json().createObjectNode().put("problem", explainBroker(failure)));
    }
    return lastLag;
  }

  private ObjectNode readLag() throws TimeoutException, ExecutionException, InterruptedException {
    List<String> groups = ConsumerGroups.ofChannels(services.stream().map(Owner::service).toList());
    return Mapper.json()
        .createObjectNode()
        .set("groups", Mapper.valueToTree(lag.read(groups, KAFKA_TIMEOUT)));
  }

  private static String explainBroker(Throwable failure) {
    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
    return cause instanceof TimeoutException
            || cause instanceof org.apache.kafka.common.errors.TimeoutException
        ? "Kafka did not answer within " + KAFKA_TIMEOUT.toSeconds() + " s"
        : "Kafka cannot be read" + detail(cause.getMessage(), true);
  }
}
