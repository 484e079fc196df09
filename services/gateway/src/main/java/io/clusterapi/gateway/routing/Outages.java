package io.clusterapi.gateway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Owner;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Knows how long each service has been down. client-go repeats a request ten times if the answer
 * has {@code Retry-After}. That bridges a restart, but makes clients hang during a long outage. So
 * the header goes out only as long as a restart may take, and to the host's users, among whom are
 * its controllers, only in the first seconds.
 */
public final class Outages {
  private static final int RETRY_AFTER_SECONDS = 2;
  private static final String SERVICES = "services";
  public static final Duration BRIEF = OwnerWaits.RESTART;
  static final Duration BRIEF_FOR_HOST = Duration.ofSeconds(5);

  /** After this time without a request, a failure counts as the start of a new outage. */
  private static final Duration MEMORY = Duration.ofMinutes(2);

  private record Outage(long firstFailure, long lastFailure) {}

  private final Map<Owner, Outage> outages = new ConcurrentHashMap<>();
  private final LongSupplier nanos;

  Outages(LongSupplier nanos) {
    this.nanos = nanos;
  }

  void recordAnswer(Owner owner) {
    outages.remove(owner);
  }

  /** Records a failed request, and returns how long the outage has lasted. */
  Duration recordFailure(Owner owner) {
    long now = nanos.getAsLong();
    Outage outage =
        outages.compute(
            owner,
            (_, known) ->
                new Outage(
                    known == null || now - known.lastFailure() > MEMORY.toNanos()
                        ? now
                        : known.firstFailure(),
                    now));
    return Duration.ofNanos(now - outage.firstFailure());
  }

  /** Records that a service cannot be reached, and returns the 503 for this user. */
  ApiFailure recordUnreachable(Owner owner, User user) {
    return recordFailure(owner).compareTo(user.ofHost() ? BRIEF_FOR_HOST : BRIEF) < 0
        ? unreachable(owner)
        : ApiFailure.of(
                503,
                "ServiceUnavailable",
                "the service that owns this kind (%s) does not answer; check that it is running"
                    .formatted(name(owner)))
            .about(SERVICES, name(owner));
  }

  /** A 503 with the message of an answer. It names the same service, if the answer names one. */
  public static ApiFailure passOn(Answer answer) {
    ApiFailure failure = ApiFailure.unavailable(1, answer.message());
    JsonNode details = answer.body().path("details");
    return details.path("kind").asText().equals(SERVICES)
        ? failure.about(SERVICES, details.path("name").asText())
        : failure;
  }

  /** The service that a failure names as one that does not answer. */
  public static Optional<Owner> findOwner(Throwable failure, Set<Owner> owners) {
    if (!(failure instanceof ApiFailure known) || known.code() != 503) {
      return Optional.empty();
    }
    JsonNode details = known.status().path("details");
    return owners.stream()
        .filter(_ -> details.path("kind").asText().equals(SERVICES))
        .filter(owner -> details.path("name").asText().equals(name(owner)))
        .findFirst();
  }

  static ApiFailure unreachable(Owner owner) {
    return ApiFailure.unavailable(
            RETRY_AFTER_SECONDS,
            "the service that owns this kind (%s) does not answer; try again shortly"
                .formatted(name(owner)))
        .about(SERVICES, name(owner));
  }

  static ApiFailure unconfirmed(Owner owner) {
    return ApiFailure.outcomeUnknown("the service that owns this kind (%s)".formatted(name(owner)))
        .about(SERVICES, name(owner));
  }

  private static String name(Owner owner) {
    return owner.name().toLowerCase(Locale.ROOT);
  }
}
