package io.clusterapi.gateway.events;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Owner;
import java.util.Map;
import java.util.TreeMap;

/**
 * The resource version of Events of all services. Each service counts its own revisions, so the
 * version holds a revision for each. Clients expect a decimal number, so it is written as a 1 and
 * twelve digits for each owner.
 */
final class EventVersion {
  private static final int DIGITS = 12;
  private static final int OWNERS = Owner.values().size();

  private final Map<Owner, Long> revisions = new TreeMap<>();

  /** The version before the first Event. */
  EventVersion() {}

  /**
   * Parses the result of {@link #toString}. No text, {@code 0} and {@code 1} mean the beginning.
   *
   * @throws ApiFailure 410 for a foreign version, such as that of an installation with other
   *     services; the client then lists again
   */
  static EventVersion parse(String text) {
    EventVersion version = new EventVersion();
    if (text == null || text.isEmpty() || text.equals("0") || text.equals("1")) {
      return version;
    }
    if (text.length() != 1 + OWNERS * DIGITS
        || !text.chars().allMatch(c -> c >= '0' && c <= '9')
        || text.charAt(0) != '1') {
      throw ApiFailure.expired(
          ("resourceVersion %s is not valid for events: list them again and watch from the"
                  + " list's resourceVersion")
              .formatted(text));
    }
    for (Owner owner : Owner.values()) {
      int at = 1 + owner.ordinal() * DIGITS;
      version.set(owner, Long.parseLong(text.substring(at, at + DIGITS)));
    }
    return version;
  }

  long of(Owner owner) {
    return revisions.getOrDefault(owner, 0L);
  }

  /** Raises the revision of a service. */
  void set(Owner owner, long revision) {
    revisions.merge(owner, revision, Math::max);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("1");
    for (Owner owner : Owner.values()) {
      text.append("%012d".formatted(of(owner)));
    }
    return text.toString();
  }
}
