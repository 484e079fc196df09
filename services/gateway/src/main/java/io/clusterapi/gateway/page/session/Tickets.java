package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** The tickets of one purpose, links or sessions, in the table that all gateways share. */
final class Tickets {
  /** Anybody can ask for a look-up, so their number has a limit. */
  private static final int MAX_CALLS = 64;

  private final String purpose;
  private final Duration life;
  private final Function<ObjectNode, Future<ObjectNode>> table;
  private final Clock clock;
  private final Semaphore calls = new Semaphore(MAX_CALLS);

  Tickets(
      String purpose, Duration life, Function<ObjectNode, Future<ObjectNode>> table, Clock clock) {
    this.purpose = purpose;
    this.life = life;
    this.table = table;
    this.clock = clock;
  }

  /** Stores a new ticket, which only this secret finds and opens. */
  Future<Ticket> issue(Secret secret, User user, String token) {
    Ticket ticket =
        new Ticket(user, token, clock.instant().plus(life).truncatedTo(ChronoUnit.SECONDS));
    ObjectNode request =
        newRequest("put", secret)
            .put("holder", new Secret(user.origin() + " " + user.name()).derive(purpose))
            .put("value", ticket.seal(secret))
            .put("seconds", life.toSeconds());
    return call(request).map(ticket);
  }

  Future<Optional<Ticket>> find(Secret secret) {
    return call(newRequest("find", secret)).map(answer -> open(answer, secret));
  }

  /** Removes a ticket. Of all callers, only the first gets it. */
  Future<Optional<Ticket>> take(Secret secret) {
    return call(newRequest("take", secret)).map(answer -> open(answer, secret));
  }

  boolean isValid(Ticket ticket) {
    return ticket.expires().isAfter(clock.instant());
  }

  private Optional<Ticket> open(ObjectNode answer, Secret secret) {
    return answer.has("value")
        ? Ticket.open(answer.path("value").asText(), secret).filter(this::isValid)
        : Optional.empty();
  }

  private ObjectNode newRequest(String action, Secret secret) {
    return Mapper.json().createObjectNode().put("action", action).put("id", secret.derive(purpose));
  }

  private Future<ObjectNode> call(ObjectNode request) {
    if (!calls.tryAcquire()) {
      return Future.failedFuture(
          ApiFailure.unavailable(
              1, "the gateway is handling too many sign-ins; try again shortly"));
    }
    return Future.succeededFuture(request).compose(table).andThen(done -> calls.release());
  }
}
