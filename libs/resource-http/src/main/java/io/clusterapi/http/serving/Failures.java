package io.clusterapi.http.serving;

import com.fasterxml.jackson.core.JacksonException;
import io.clusterapi.failure.Explained;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.WriteIds;
import io.clusterapi.loop.database.Outage;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.move.MoveRefused;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.manifest.ManifestInvalid;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Turns an internal failure into the Status that a client gets. */
final class Failures {
  private static final Logger LOG = Logger.getLogger(Failures.class);
  private static final int RETRY_AFTER_SECONDS = 2;

  /**
   * After this time of an outage, answers have no Retry-After. Kubernetes' clients repeat such a
   * request ten times, for each kind in turn: kubectl and the namespace controller would hang.
   */
  private static final Duration SHORT_OUTAGE = Duration.ofSeconds(10);

  private Failures() {}

  static ApiFailure of(Throwable failure) {
    return of("answer the request", failure, Duration.ZERO);
  }

  /** Whether an outage has lasted so long that clients should not wait for its end. */
  static boolean isLong(Duration outage) {
    return outage.compareTo(SHORT_OUTAGE) > 0;
  }

  /** The answer while the database is away. */
  static ApiFailure databaseAway(Duration outage) {
    return databaseAway(outage, "");
  }

  private static ApiFailure databaseAway(Duration outage, String cause) {
    String message = "the database of this service does not answer" + cause + "; try again ";
    return isLong(outage)
        ? ApiFailure.of(503, "ServiceUnavailable", message + "when it is back")
        : ApiFailure.unavailable(RETRY_AFTER_SECONDS, message + "shortly");
  }

  /**
   * @param action what failed, as in "answer the request"
   * @param outage how long the database has been away
   */
  static ApiFailure of(String action, Throwable failure, Duration outage) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof ApiFailure known) {
      return known;
    }
    if (cause instanceof ResourceStore.AlreadyExists) {
      return ApiFailure.of(409, "AlreadyExists", cause.getMessage());
    }
    if (cause instanceof ResourceStore.Conflict) {
      return ApiFailure.of(409, "Conflict", cause.getMessage());
    }
    if (cause instanceof Commits.AlreadyTaken) {
      return ApiFailure.of(
          WriteIds.TAKEN,
          "Conflict",
          "this request repeats a write that has already finished, so it was not applied a second"
              + " time; submit the manifest again");
    }
    if (cause instanceof Fence.Moving) {
      // Not 503: a client that tried again by itself would create the object that has just left.
      return ApiFailure.of(423, "Moving", cause.getMessage());
    }
    if (cause instanceof MoveRefused) {
      return ApiFailure.of(409, "MoveRefused", cause.getMessage());
    }
    if (cause instanceof ResourceStore.Expired) {
      return ApiFailure.expired(cause.getMessage());
    }
    if (cause instanceof AdmissionRefused refused) {
      return ApiFailure.refused(refused);
    }
    if (cause instanceof ConversionRefused refused) {
      return ApiFailure.badRequest(
          refused.getMessage(),
          new ApiFailure.Cause("FieldValueInvalid", refused.problem(), refused.field()));
    }
    if (cause instanceof ManifestInvalid) {
      return ApiFailure.badRequest(cause.getMessage());
    }
    if (cause instanceof SecretSeal.SecretKeyMissing) {
      return ApiFailure.of(500, "InternalError", cause.getMessage());
    }
    if (cause instanceof ResourceStore.OutcomeUnknown) {
      return ApiFailure.outcomeUnknown("the database of this service");
    }
    if (cause instanceof Leadership.Superseded) {
      return ApiFailure.unavailable(
          RETRY_AFTER_SECONDS,
          "another process of this service has become the leader; send the request again");
    }
    if (Outage.caused(cause) && !isOfFileOrText(cause)) {
      LOG.warnf("the database did not answer: %s", cause.getMessage());
      return databaseAway(outage, PlainWords.inBrackets(cause));
    }
    return ApiFailure.unexpected(action, cause);
  }

  /** These are failures of input and output too, but say nothing about the database. */
  private static boolean isOfFileOrText(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(one -> one instanceof Explained || one instanceof JacksonException);
  }
}
