package io.clusterapi.gateway.page.session;

import io.clusterapi.gateway.page.session.IssuerSignIn.Identity;
import io.clusterapi.gateway.page.session.Tickets.Row;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The sessions of one purpose, with a cache in front of the table. A session with a refresh token
 * is renewed when it is used, because only a request has the secret that opens it.
 */
final class SessionStore {
  /** After this time a gateway reads a session again, and so learns of a sign-out elsewhere. */
  private static final Duration RECHECK = Duration.ofSeconds(5);

  /** After this time without an answer, a known session counts as valid. */
  private static final long PATIENCE_MILLIS = 1_000;

  /** With the wait for the table, it must stay below the period in which watches are checked. */
  private static final long RENEWAL_PATIENCE_MILLIS = 700;

  private static final long OTHER_GATEWAY_MILLIS = 250;
  private static final int MAX_WAITS = 20;
  private static final int MAX_CACHED = 1_000;

  private final Vertx vertx;
  private final Tickets tickets;
  private final SignInSettings settings;
  private final Optional<SessionRenewer> renewer;
  private final Clock clock;

  private record Checked(Optional<Row> row, Instant at) {
    long confirmedAt() {
      return row.flatMap(found -> found.ticket().renewal()).map(Renewal::confirmedAt).orElse(0L);
    }
  }

  /** By a hash of the secret. A session that has ended here stays as an entry without a row. */
  private final Map<String, Checked> cached =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Checked> eldest) {
          return size() > MAX_CACHED;
        }
      };

  private final Map<String, CompletableFuture<Optional<Row>>> renewing = new ConcurrentHashMap<>();

  /**
   * @param renewer empty without an issuer
   */
  SessionStore(
      Vertx vertx,
      Tickets tickets,
      SignInSettings settings,
      Optional<SessionRenewer> renewer,
      Clock clock) {
    this.vertx = vertx;
    this.tickets = tickets;
    this.settings = settings;
    this.renewer = renewer;
    this.clock = clock;
  }

  Future<Ticket> start(Secret secret, Identity identity, String token, Duration life) {
    return tickets
        .issue(secret, identity, token, life)
        .map(row -> remember(secret, Optional.of(row)).orElse(row).ticket());
  }

  /** Ends a session at all gateways. Returns it, if it existed. */
  Future<Optional<Ticket>> end(Secret secret) {
    return tickets
        .take(secret)
        .map(ended -> {
          ended.ifPresent(_ -> remember(secret, Optional.empty()));
          return ended;
        });
  }

  /** Makes this gateway read each session again at its next use. */
  void recheckAll() {
    synchronized (cached) {
      cached.replaceAll((_, known) -> new Checked(known.row(), Instant.EPOCH));
    }
  }

  /** Empty if there is no such session. Fails with 503 if its user cannot be confirmed. */
  Future<Optional<Ticket>> find(Secret secret) {
    return lookUp(secret)
        .compose(found -> confirm(secret, found, MAX_WAITS))
        .map(found -> found.map(Row::ticket).filter(tickets::isValid));
  }

  private Future<Optional<Row>> confirm(Secret secret, Optional<Row> found, int waits) {
    Optional<Row> valid = found.filter(row -> tickets.isValid(row.ticket()));
    if (valid.flatMap(row -> row.ticket().renewal()).isEmpty()) {
      return Future.succeededFuture(valid);
    }
    Row row = valid.get();
    Renewal renewal = row.ticket().renewal().orElseThrow();
    Instant now = clock.instant();
    if (settings.issuer().filter(known -> known.issuer().equals(renewal.issuer())).isEmpty()) {
      return Future.succeededFuture(Optional.empty());
    }
    boolean underWay = renewing.containsKey(keyOf(secret));
    if (renewal.isCurrent(now)) {
      return underWay || !renewal.isDue(now)
          ? Future.succeededFuture(valid)
          : renewOnce(secret, row)
              .timeout(RENEWAL_PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
              .otherwise(valid);
    }
    Future<Optional<Row>> next;
    if (waits > 0 && (underWay || renewal.isDue(now))) {
      next = renewOnce(secret, row);
    } else if (waits > 0 && renewal.claimed()) {
      next =
          vertx
              .timer(OTHER_GATEWAY_MILLIS)
              .compose(_ -> tickets.find(secret))
              .map(read -> remember(secret, read));
    } else {
      return Future.failedFuture(
          ApiFailure.unavailable(
              5,
              "the gateway has not been able to confirm your session with the identity provider"
                  + " (capi.oidc.issuer) for five minutes; the session will work again when the identity"
                  + " provider responds"));
    }
    return next.compose(current -> confirm(secret, current, waits - 1));
  }

  /** The requests of a session share one attempt, and each continues on its own event loop. */
  private Future<Optional<Row>> renewOnce(Secret secret, Row row) {
    String key = keyOf(secret);
    CompletableFuture<Optional<Row>> own = new CompletableFuture<>();
    CompletableFuture<Optional<Row>> other = renewing.putIfAbsent(key, own);
    if (other == null) {
      Future.succeededFuture()
          .compose(_ -> renewer.orElseThrow().renew(secret, row))
          .map(current -> rememberOutcome(secret, current))
          .andThen(_ -> renewing.remove(key))
          .onComplete(own::complete, own::completeExceptionally);
    }
    return Future.fromCompletionStage(other == null ? own : other, vertx.getOrCreateContext());
  }

  /** Known sessions go on while cluster-svc is down, so that the page can report the outage. */
  private Future<Optional<Row>> lookUp(Secret secret) {
    Checked known;
    synchronized (cached) {
      known = cached.get(keyOf(secret));
    }
    if (known != null
        && (known.row().isEmpty() || known.at().plus(RECHECK).isAfter(clock.instant()))) {
      return Future.succeededFuture(known.row());
    }
    Future<Optional<Row>> read =
        Future.fromCompletionStage(
                tickets.find(secret).toCompletionStage(), vertx.getOrCreateContext())
            // Unknown secrets are not cached: anybody could push out the valid sessions.
            .map(found -> found.isPresent() || known != null ? remember(secret, found) : found);
    return known == null
        ? read
        : read.timeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
            .otherwise(_ -> remember(secret, known.row()));
  }

  /** The row after a renewal overrides the cache, also if the database has gone back in time. */
  private Optional<Row> rememberOutcome(Secret secret, Optional<Row> row) {
    synchronized (cached) {
      cached.computeIfPresent(keyOf(secret), (_, known) -> known.row().isEmpty() ? known : null);
      return remember(secret, row);
    }
  }

  /** A look-up that answers late revives neither an ended session nor former groups. */
  private Optional<Row> remember(Secret secret, Optional<Row> row) {
    synchronized (cached) {
      return cached
          .merge(
              keyOf(secret),
              new Checked(row, clock.instant()),
              (earlier, later) ->
                  earlier.row().isEmpty()
                          || (row.isPresent() && earlier.confirmedAt() > later.confirmedAt())
                      ? earlier
                      : later)
          .row();
    }
  }

  private static String keyOf(Secret secret) {
    return secret.derive("cache");
  }
}
