package io.clusterapi.provider.driver;

import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Adds to the refusal of a deletion what blocks it. The search costs calls, so it is rare. */
final class BlockedDeletions {
  /** Most refusals end by themselves, while the cloud releases what was just deleted. */
  private static final Duration FIRST_SEARCH = Duration.ofSeconds(20);

  private static final Duration NEXT_SEARCH = Duration.ofMinutes(1);
  private static final int MOST_NAMED = 3;
  private static final int KEPT = 5_000;

  private record Finding(long searchAt, String text) {}

  private final Clock clock;
  private final Map<String, Finding> findings = Collections.synchronizedMap(new Recent<>(KEPT));

  BlockedDeletions(Clock clock) {
    this.clock = clock;
  }

  /** Always fails. If the search fails too, the last finding stays. */
  Uni<PartOutcome> explain(PartDriver driver, PartTry part, String id, CloudException refusal) {
    String key = part.owner().uid() + "/" + part.key() + "/" + part.request().serial();
    long now = clock.millis();
    Finding last =
        findings.computeIfAbsent(key, _ -> new Finding(now + FIRST_SEARCH.toMillis(), ""));
    Uni<String> text =
        now < last.searchAt()
            ? Uni.createFrom().item(last.text())
            : driver
                .blockers(part, id, refusal.failure())
                .map(BlockedDeletions::describe)
                .onFailure(CloudException.class)
                .recoverWithItem(last.text())
                .invoke(
                    found -> findings.put(key, new Finding(now + NEXT_SEARCH.toMillis(), found)));
    return text.flatMap(found ->
        Uni.createFrom()
            .failure(
                found.isEmpty()
                    ? refusal
                    : refusal.failure().asRemovalFailure().explainedBy(found)));
  }

  private static String describe(List<Blocker> blockers) {
    String named =
        blockers.stream()
            .map(Blocker::describe)
            .sorted()
            .limit(MOST_NAMED)
            .collect(Collectors.joining(". "));
    return blockers.size() > MOST_NAMED
        ? "%s. The resource is also used by %d more resources"
            .formatted(named, blockers.size() - MOST_NAMED)
        : named;
  }
}
