package io.clusterapi.safety;

import java.util.Comparator;
import java.util.stream.Stream;

/** How safe something is, from the worst to the best. The names are those of the output. */
public enum Verdict {
  /** Data or service may be lost unless somebody acts. */
  Unsafe,
  /** Something could not be read, so it may be unsafe. */
  Unknown,
  /** A safeguard is missing, or work is unfinished. */
  Warning,
  Safe;

  static Verdict worst(Stream<Verdict> verdicts) {
    return verdicts.min(Comparator.naturalOrder()).orElse(Safe);
  }
}
