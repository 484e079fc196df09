package io.clusterapi.loop.origin;

import io.clusterapi.model.recovery.DatabaseState;
import io.clusterapi.schemas.CloudEvents;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;

/**
 * Where a record comes from, by its headers.
 *
 * @param service empty for a record that no service wrote
 * @param store empty also for a record of release 0.7 or older
 * @param revision 0 if the record has none
 */
public record Origin(String service, String store, long revision) {
  /** Header with the ID of the sender's tables. */
  public static final String STORE_HEADER = "capi-store";

  private static final String SOURCE_PREFIX = "/capi/";

  public static Origin of(Headers headers) {
    String source = read(headers, "ce_source");
    return new Origin(
        source.startsWith(SOURCE_PREFIX) ? source.substring(SOURCE_PREFIX.length()) : "",
        read(headers, STORE_HEADER),
        parseRevision(read(headers, "capi-revision")));
  }

  /** Whether the record may belong to a commit that the database has lost. */
  boolean isOutdatedBy(DatabaseState state) {
    if (revision == 0) {
      return false;
    }
    DatabaseState.Start start = state.starts().get(service);
    return state.phase() == DatabaseState.Phase.Held
        || (start != null
            && revision < start.revision()
            && (store.isEmpty() || store.equals(start.store())));
  }

  /** The time of the commit; the epoch if the record does not tell it. */
  static Instant timeOf(Headers headers) {
    try {
      return Instant.parse(read(headers, "ce_time"));
    } catch (DateTimeParseException _) {
      return Instant.EPOCH;
    }
  }

  private static long parseRevision(String text) {
    try {
      return text.isEmpty() ? 0 : Long.parseLong(text);
    } catch (NumberFormatException _) {
      return 0;
    }
  }

  private static String read(Headers headers, String name) {
    return Objects.requireNonNullElse(CloudEvents.text(headers, name), "");
  }
}
