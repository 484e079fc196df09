package io.clusterapi.clusterctl.support;

import io.clusterapi.clusterctl.Failure;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What a bundle lacks, and why. */
final class Gaps {
  private final Set<String> gaps = new LinkedHashSet<>();

  void add(String what, String why) {
    gaps.add(what + ": " + why);
  }

  /** The result of a read, or nothing and a gap. */
  <T> Optional<T> read(String what, Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (Failure failure) {
      add(what, failure.getMessage());
      return Optional.empty();
    }
  }

  List<String> lines() {
    return List.copyOf(gaps);
  }
}
