package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.page.session.IssuerSignIn.Identity;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** The tickets of one purpose, in the table that all gateways share. */
final class Tickets {
  /** Anybody can ask for a look-up, so their number has a limit. */
  private static final int MAX_CALLS = 64;

  private final Purpose purpose;
  private final Function<ObjectNode, Future<ObjectNode>> table;
  private final Clock clock;
  private final Semaphore calls = new Semaphore(MAX_CALLS);

  /** What a ticket is for. A secret finds only tickets of its own purpose. */
  enum Purpose {
    LINK("link", "SignInLink"),
    PAGE("session", "WebUI"),
    COMMAND_LINE("login", "CommandLine");

    /** Stored ids derive from it, so it never changes. */
    private final String salt;

    private final String title;

    Purpose(String salt, String title) {
      this.salt = salt;
      this.title = title;
    }

    String title() {
      return title;
    }

    /** The key under which the table groups a user's tickets. */
    String holderOf(User.Origin origin, String user) {
      return new Secret(origin + " " + user).derive(salt);
    }
  }

  /** A ticket with its stored text. */
  record Row(Ticket ticket, String sealed) {
    static Row seal(Ticket ticket, Secret secret) {
      return new Row(ticket, ticket.seal(secret));
    }

    @Override
    public String toString() {
      return ticket.toString();
    }
  }

  Tickets(Purpose purpose, Function<ObjectNode, Future<ObjectNode>> table, Clock clock) {
    this.purpose = purpose;
    this.table = table;
    this.clock = clock;
  }

  /** Stores a new ticket, which only this secret finds and opens. */
  Future<Row> issue(Secret secret, Identity identity, String token, Duration life) {
    User user = identity.user();
    Instant end = clock.instant().plus(life).truncatedTo(ChronoUnit.SECONDS);
    Ticket ticket = new Ticket(user, token, end, identity.renewal(), identity.limit());
    Row row = Row.seal(identity.limit().map(ticket::expiringBy).orElse(ticket), secret);
    ObjectNode request =
        newRequest("put", secret)
            .put("holder", purpose.holderOf(user.origin(), user.name()))
            .put("value", row.sealed())
            .put("seconds", life.toSeconds());
    return call(request).map(row);
  }

  Future<Optional<Row>> find(Secret secret) {
    return call(newRequest("find", secret)).map(answer -> open(answer, secret));
  }

  /** Replaces a row unless it has changed or is gone. Returns the row that is stored afterwards. */
  Future<Optional<Row>> replace(Secret secret, Row expected, Row next) {
    return call(newRequest("replace", secret)
            .put("expected", expected.sealed())
            .put("value", next.sealed()))
        .map(answer -> open(answer, secret));
  }

  /** Removes a ticket. Of all callers, only the first gets it. */
  Future<Optional<Ticket>> take(Secret secret) {
    return call(newRequest("take", secret)).map(answer -> open(answer, secret).map(Row::ticket));
  }

  boolean isValid(Ticket ticket) {
    return ticket.expires().isAfter(clock.instant());
  }

  private Optional<Row> open(ObjectNode answer, Secret secret) {
    String sealed = answer.path("value").asText();
    return answer.has("value")
        ? Ticket.open(sealed, secret).filter(this::isValid).map(ticket -> new Row(ticket, sealed))
        : Optional.empty();
  }

  private ObjectNode newRequest(String action, Secret secret) {
    return Mapper.json()
        .createObjectNode()
        .put("action", action)
        .put("id", secret.derive(purpose.salt));
  }

  private Future<ObjectNode> call(ObjectNode request) {
    if (!calls.tryAcquire()) {
      return Future.failedFuture(
          ApiFailure.unavailable(
              1, "the gateway is handling too many sign-ins; try again shortly"));
    }
    return Future.succeededFuture(request).compose(table).andThen(_ -> calls.release());
  }
}
