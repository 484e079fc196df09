package io.clusterapi.e2e;

import io.clusterapi.e2e.stack.Settings;
import java.nio.file.Path;
import java.time.Instant;

/** The releases whose stored data every build must open. Each store has a README. */
public enum StoredRelease {
  V0_1("68afe62", "2026-12-21T15:12:00Z", 103, 4, 11),
  V0_2("e64ac5d", "2026-12-25T22:52:00Z", 132, 5, 13),
  V0_3("091a5b9", "2026-12-27T00:13:00Z", 146, 6, 16),
  V0_4("86deccd", "2026-12-29T11:14:00Z", 139, 5, 13),
  V0_5("e9adfd5", "2027-01-01T12:30:00Z", 141, 5, 13),
  V0_6("115884d", "2027-01-02T14:57:00Z", 180, 6, 15),
  V0_7("e8fbee0", "2027-01-04T16:15:00Z", 180, 6, 15),
  V0_8("51dca3d", "2027-01-09T21:10:00Z", 180, 6, 15);

  static final StoredRelease NEWEST = V0_8;

  private final String commit;
  public final Instant storedAt;
  final int objects;
  final int clusters;
  final int machines;

  StoredRelease(String commit, String storedAt, int objects, int clusters, int machines) {
    this.commit = commit;
    this.storedAt = Instant.parse(storedAt);
    this.objects = objects;
    this.clusters = clusters;
    this.machines = machines;
  }

  public Path directory() {
    return Settings.root()
        .resolve(System.getProperty("capi.e2e.released", "../shared/released"))
        .resolve(commit);
  }

  boolean isAtLeast(StoredRelease other) {
    return compareTo(other) >= 0;
  }
}
