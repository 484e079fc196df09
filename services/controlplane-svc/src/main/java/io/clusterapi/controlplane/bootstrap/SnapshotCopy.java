package io.clusterapi.controlplane.bootstrap;

import java.util.List;
import java.util.Optional;

/**
 * The copy of a snapshot that a node downloads. Its key serves nothing else.
 *
 * @param key for AES-256 in counter mode from zero, in hexadecimal
 * @param sha256 of the decrypted file
 */
public record SnapshotCopy(String url, String key, String sha256) {
  /** The form in which a Secret holds it. */
  public String text() {
    return String.join("\n", url, key, sha256);
  }

  /** Empty if the text has another form. */
  public static Optional<SnapshotCopy> parse(String text) {
    List<String> lines = text.lines().toList();
    return lines.size() == 3
        ? Optional.of(new SnapshotCopy(lines.get(0), lines.get(1), lines.get(2)))
        : Optional.empty();
  }

  /** Omits the address and the key. */
  @Override
  public String toString() {
    return "SnapshotCopy[" + sha256 + "]";
  }
}
