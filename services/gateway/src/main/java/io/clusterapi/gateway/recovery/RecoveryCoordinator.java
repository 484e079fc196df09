package io.clusterapi.gateway.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.routing.OwnerConnections;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.ServiceClient.Reply;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.recovery.RecoveryOrders;
import io.clusterapi.model.recovery.RecoveryState;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Passes {@link RecoveryOrders} to the services, since only the gateway knows which are installed.
 * It keeps one watch open with each. The services store all state, so any number of gateways may do
 * this at once.
 */
@Singleton
public class RecoveryCoordinator {
  private static final Duration STEP = Duration.ofMillis(500);
  private static final Duration RETRY = Duration.ofSeconds(3);

  /** The answers of all services. */
  record Answers(Map<String, RecoveryState> states, Set<String> silent) {}

  private final Vertx vertx;
  private final ServiceClient client;
  private final List<Owner> services;
  private Future<Void> coordination = Future.succeededFuture();
  private volatile boolean stopped;

  RecoveryCoordinator(Vertx vertx, InternalTls tls, Config config, OwnerConnections connections) {
    Function<Owner, Optional<String>> addresses =
        owner ->
            config
                .getOptionalValue(ServiceClient.addressKey(owner), String.class)
                .filter(url -> !url.isBlank());
    this.vertx = vertx;
    this.client = new ServiceClient(vertx, tls, addresses, connections::token);
    this.services =
        Stream.concat(Owner.values().stream(), Stream.of(Owner.BRIDGE))
            .filter(owner -> owner != Owner.GATEWAY && addresses.apply(owner).isPresent())
            .toList();
  }

  void start(@Observes StartupEvent event) {
    services.forEach(this::watch);
  }

  void stop(@Observes ShutdownEvent event) {
    stopped = true;
  }

  ServiceClient client() {
    return client;
  }

  /** The installed services. */
  List<Owner> services() {
    return services;
  }

  /** Asks each service for its state, after an order if there is one. Never fails. */
  Future<Answers> askAll(Optional<RecoveryState> order) {
    ObjectNode request = Mapper.json().createObjectNode();
    order.ifPresent(given -> request.set("order", given.toJson()));
    Map<String, Future<RecoveryState>> asked = new TreeMap<>();
    services.forEach(service -> asked.put(service.service(), call(client, service, request)));
    return Future.join(List.copyOf(asked.values()))
        .transform(_ -> Future.succeededFuture(collect(asked)));
  }

  private static Answers collect(Map<String, Future<RecoveryState>> asked) {
    Answers answers = new Answers(new TreeMap<>(), new TreeSet<>());
    asked.forEach((name, answer) -> {
      if (answer.failed()) {
        answers.silent().add(name);
      } else {
        answers.states().put(name, answer.result());
      }
    });
    return answers;
  }

  private void watch(Owner service) {
    call(
            client.waiting(RecoveryState.WATCH.plusSeconds(10).toMillis()),
            service,
            Mapper.json().createObjectNode().put("watch", true))
        .compose(state -> state.underWay() ? coordinate().map(STEP) : Future.succeededFuture(STEP))
        .otherwise(RETRY)
        .onSuccess(pause -> later(pause, () -> watch(service)));
  }

  /** Completes when no service that answers is recovering. */
  private synchronized Future<Void> coordinate() {
    if (coordination.isComplete()) {
      Promise<Void> finished = Promise.promise();
      coordination = finished.future();
      step(Optional.empty(), finished);
    }
    return coordination;
  }

  private void step(Optional<RecoveryState> order, Promise<Void> finished) {
    askAll(order)
        .onSuccess(answers -> {
          Optional<RecoveryState> next = RecoveryOrders.next(answers.states(), answers.silent());
          if (next.isEmpty()) {
            finished.complete();
          } else if (next.equals(order)) {
            later(STEP, () -> step(next, finished));
          } else {
            step(next, finished);
          }
        });
  }

  private void later(Duration pause, Runnable work) {
    if (!stopped) {
      vertx.setTimer(pause.toMillis(), _ -> work.run());
    }
  }

  private static Future<RecoveryState> call(
      ServiceClient client, Owner service, ObjectNode request) {
    return client
        .send(
            service,
            HttpMethod.POST,
            InternalCall.PATH + RecoveryState.CALL,
            Map.of("Content-Type", "application/json"),
            Mapper.toBytes(request))
        .compose(RecoveryCoordinator::read);
  }

  private static Future<RecoveryState> read(Reply reply) {
    return reply.ok()
        ? Future.succeededFuture(RecoveryState.of(reply.body()))
        : Future.failedFuture("it answered with HTTP status " + reply.code());
  }
}
