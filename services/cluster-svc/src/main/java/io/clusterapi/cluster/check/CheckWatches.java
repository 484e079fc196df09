package io.clusterapi.cluster.check;

import io.clusterapi.cluster.planning.check.CheckRequest;
import io.clusterapi.cluster.planning.check.CheckResult;
import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.workload.api.Timers;
import io.clusterapi.workload.survey.AnyObjects;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The watches for the rules of one cluster. They share the connection of its link, and cause no
 * work while their objects do not change. No method blocks.
 */
public final class CheckWatches {
  /** Objects that keep changing their result cause a write of the Cluster at most this often. */
  private static final Duration REPORT_GAP = Duration.ofSeconds(5);

  private final Tools tools;
  private final Consumer<CheckResult> receiver;

  private List<CheckRule> rules = List.of();
  private List<RuleWatch> watches = List.of();
  private AnyObjects objects;
  private boolean lost;
  private Instant passingSince;
  private CheckResult reported;
  private Instant reportedAt = Instant.MIN;
  private boolean reportDue;

  /** What all clusters share. */
  public record Tools(Executor workers, Timers timers, Clock clock) {}

  /**
   * @param receiver must not block
   */
  public CheckWatches(Tools tools, Consumer<CheckResult> receiver) {
    this.tools = tools;
    this.receiver = receiver;
  }

  /**
   * @param request null if no check selects the Cluster
   */
  public synchronized void request(CheckRequest request) {
    List<CheckRule> wanted = request == null ? List.of() : request.rules();
    if (!wanted.equals(rules)) {
      if (!rules.isEmpty()) {
        // The same rules may come back, and must not find their old result.
        receiver.accept(new CheckResult(List.of(), List.of(), Instant.MIN, null));
      }
      rules = wanted;
      reported = null;
      restart();
    } else if (request != null && request.readAfter() != null) {
      watches.forEach(watch -> watch.readAfter(request.readAfter()));
    }
  }

  public synchronized void connect(AnyObjects connected) {
    objects = connected;
    restart();
  }

  /** The last result stays, since the link may only be changing its credentials. */
  public synchronized void disconnect() {
    objects = null;
    watches.forEach(RuleWatch::stop);
    watches = List.of();
  }

  /** The link has given up its connection. */
  public synchronized void reportLoss() {
    lost = true;
    report();
  }

  private void restart() {
    watches.forEach(RuleWatch::stop);
    lost &= objects == null;
    passingSince = null;
    watches =
        objects == null
            ? List.of()
            : rules.stream()
                .map(rule -> new RuleWatch(rule, objects, tools, this, this::report))
                .toList();
    watches.forEach(watch -> watch.readAfter(Instant.MAX));
    report();
  }

  /** A new failure and a new list are reported at once, and other news after a pause. */
  private void report() {
    CheckResult next = collect().orElse(null);
    if (next == null || next.equals(reported)) {
      return;
    }
    Instant now = tools.clock().instant();
    Instant allowed = reportedAt.plus(REPORT_GAP);
    if (reported == null
        || reported.findings().isEmpty()
        || !next.readAt().equals(reported.readAt())
        || !now.isBefore(allowed)) {
      reported = next;
      reportedAt = now;
      receiver.accept(next);
    } else if (!reportDue) {
      reportDue = true;
      tools.timers().after(Duration.between(now, allowed), this::reportLate);
    }
  }

  private synchronized void reportLate() {
    reportDue = false;
    report();
  }

  /** Empty until every rule has a result. */
  private Optional<CheckResult> collect() {
    if (lost && !rules.isEmpty()) {
      Finding unreachable =
          new Finding(
              rules.getFirst(), false, "there is no connection to the cluster's API server");
      return Optional.of(new CheckResult(rules, List.of(unreachable), Instant.MIN, null));
    }
    if (watches.isEmpty() || watches.stream().anyMatch(watch -> watch.readAt().isEmpty())) {
      return Optional.empty();
    }
    List<Finding> findings = watches.stream().flatMap(watch -> watch.finding().stream()).toList();
    if (!findings.isEmpty()) {
      passingSince = null;
    } else if (passingSince == null) {
      passingSince = tools.clock().instant();
    }
    Instant readAt =
        Collections.min(watches.stream().flatMap(watch -> watch.readAt().stream()).toList());
    return Optional.of(new CheckResult(rules, findings, readAt, passingSince));
  }
}
