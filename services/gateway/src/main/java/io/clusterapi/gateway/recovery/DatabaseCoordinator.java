package io.clusterapi.gateway.recovery;

import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.recovery.DatabaseOrder;
import io.clusterapi.model.recovery.DatabaseOrder.Step;
import io.clusterapi.model.recovery.DatabaseState;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Tells all services when one of them has lost commits, or when none has (ADR 0097). It keeps one
 * watch open with each. Any number of gateways may do this at once.
 */
@Singleton
public class DatabaseCoordinator {
  private static final Duration BETWEEN_WATCHES = Duration.ofMillis(50);
  private static final Duration RETRY = Duration.ofSeconds(2);

  /** The answers of all services. */
  record Answers(Map<String, DatabaseState> states, Set<String> silent) {}

  private final Vertx vertx;
  private final ServiceClient client;
  private final List<Owner> services;

  /** A service restarts right after it has found a loss, and the others must not wait for that. */
  private final Map<String, DatabaseState> lastKnown = new ConcurrentHashMap<>();

  private boolean coordinating;
  private boolean again;
  private boolean retrying;
  private volatile boolean stopped;

  DatabaseCoordinator(Vertx vertx, RecoveryCoordinator kafka) {
    this.vertx = vertx;
    this.client = kafka.client();
    this.services = kafka.services();
  }

  void start(@Observes StartupEvent event) {
    services.forEach(service -> watch(service, null));
  }

  void stop(@Observes ShutdownEvent event) {
    stopped = true;
  }

  /** Gives each service its order. Never fails. */
  Future<Answers> askAll(Function<String, DatabaseOrder> orders) {
    Map<String, Future<DatabaseState>> asked = new TreeMap<>();
    services.forEach(
        one -> asked.put(one.service(), call(client, one, orders.apply(one.service()))));
    return Future.join(List.copyOf(asked.values()))
        .transform(_ -> Future.succeededFuture(collect(asked)));
  }

  Future<Answers> readAll() {
    return askAll(_ -> DatabaseOrder.of(Step.Read));
  }

  private static Answers collect(Map<String, Future<DatabaseState>> asked) {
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

  private void watch(Owner service, DatabaseState seen) {
    call(
            client.waiting(DatabaseState.WATCH.plusSeconds(10).toMillis()),
            service,
            new DatabaseOrder(Step.Watch, "", Map.of(), seen))
        .onSuccess(state -> {
          coordinate();
          later(BETWEEN_WATCHES, () -> watch(service, state));
        })
        .onFailure(_ -> later(RETRY, () -> watch(service, null)));
  }

  private synchronized void coordinate() {
    again = coordinating;
    if (!coordinating && !lastKnown.values().stream().allMatch(DatabaseState::needsNothing)) {
      coordinating = true;
      readAll().compose(this::giveOrders).onComplete(done -> finish(done.succeeded()));
    }
  }

  /** An idle service that has missed a call may have nothing to report through its watch. */
  private synchronized void finish(boolean reachedAll) {
    coordinating = false;
    if (again) {
      coordinate();
    } else if (!reachedAll && !retrying) {
      retrying = true;
      later(RETRY, this::retry);
    }
  }

  private synchronized void retry() {
    retrying = false;
    coordinate();
  }

  /** Fails unless every service has answered, and has taken its order. */
  private Future<Void> giveOrders(Answers answers) {
    Map<String, DatabaseState> silent = new TreeMap<>();
    answers.silent().forEach(name -> silent.put(name, lastKnown.get(name)));
    Map<String, DatabaseOrder> orders = DatabaseOrder.next(answers.states(), silent);
    return Future.join(
            services.stream()
                .filter(one -> orders.containsKey(one.service()))
                .map(one -> call(client, one, orders.get(one.service())))
                .toList())
        .compose(_ ->
            silent.isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture("no answer from " + silent.keySet()));
  }

  private void later(Duration pause, Runnable work) {
    if (!stopped) {
      vertx.setTimer(pause.toMillis(), _ -> work.run());
    }
  }

  private Future<DatabaseState> call(ServiceClient sender, Owner service, DatabaseOrder order) {
    return sender
        .send(
            service,
            HttpMethod.POST,
            InternalCall.PATH + DatabaseState.CALL,
            Map.of("Content-Type", "application/json"),
            Mapper.toBytes(Mapper.valueToTree(order)))
        .compose(reply -> {
          if (!reply.ok()) {
            return Future.failedFuture("it answered with HTTP status " + reply.code());
          }
          DatabaseState state = Mapper.value(reply.body(), DatabaseState.class);
          lastKnown.put(service.service(), state);
          return Future.succeededFuture(state);
        });
  }
}
