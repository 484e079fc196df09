package io.clusterapi.cluster.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.workload.api.ListAndWatch;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.survey.AnyObjects;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Lists and watches the objects of one rule on one connection, and lists again after a failure. Its
 * methods hold a lock that all rules of the cluster share, but never during an evaluation.
 */
final class RuleWatch {
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration LAST_RETRY = Duration.ofMinutes(2);

  /** A watch that has lasted this long was not part of a series of failures. */
  private static final Duration LASTING = Duration.ofSeconds(10);

  private final CheckRule rule;
  private final AnyObjects objects;
  private final CheckWatches.Tools tools;
  private final Object lock;
  private final Runnable onChange;

  private Attempt attempt;
  private Optional<Finding> finding = Optional.empty();
  private Instant readAt;
  private int failures;

  /**
   * @param onChange runs with the lock held
   */
  RuleWatch(
      CheckRule rule,
      AnyObjects objects,
      CheckWatches.Tools tools,
      Object lock,
      Runnable onChange) {
    this.rule = rule;
    this.objects = objects;
    this.tools = tools;
    this.lock = lock;
    this.onChange = onChange;
  }

  /** Empty if the rule passes, or has no result yet. */
  Optional<Finding> finding() {
    return finding;
  }

  /** When the list or the failure behind the result was requested; empty before the first. */
  Optional<Instant> readAt() {
    return Optional.ofNullable(readAt);
  }

  /** Lists the objects, unless a list was requested at this time or later. */
  void readAfter(Instant time) {
    if (attempt == null || attempt.startedAt.isBefore(time)) {
      stop();
      attempt = new Attempt();
      tools.workers().execute(attempt::start);
    }
  }

  void stop() {
    if (attempt != null) {
      attempt.cancel.run();
      attempt = null;
    }
  }

  /** One list and its watch. */
  private final class Attempt implements ListAndWatch.Receiver {
    private final Instant startedAt = tools.clock().instant();
    private Runnable cancel = () -> {};
    private RuleTally tally;
    private boolean listed;

    @SuppressWarnings("FutureReturnValueIgnored")
    void start() {
      CompletableFuture.completedStage(rule)
          .thenCompose(_ -> objects.find(rule.apiVersion(), rule.kind()))
          .thenAcceptAsync(this::watch, tools.workers())
          .exceptionally(failure -> {
            failLater(failure);
            return null;
          });
    }

    private void watch(Optional<AnyObjects.Resource> found) {
      AnyObjects.Resource resource =
          found.orElseThrow(() ->
              new UnusableRule(
                  "the cluster does not serve the kind %s in %s"
                      .formatted(rule.kind(), rule.apiVersion())));
      if (CheckRule.holdsCredentials(rule.apiVersion(), resource.plural())) {
        throw new UnusableRule("a WorkloadCheck is not allowed to read Secrets or tokens");
      }
      if (!resource.namespaced() && !rule.namespace().isEmpty()) {
        throw new UnusableRule(
            "the kind %s is cluster-scoped; remove the rule's namespace field"
                .formatted(rule.kind()));
      }
      try {
        tally = new RuleTally(rule);
      } catch (CelFailure e) {
        throw new UnusableRule("the expression is invalid: " + e.getMessage());
      }
      ListAndWatch watch =
          objects.watch(resource, rule.namespace(), rule.name(), rule.selector(), this);
      synchronized (lock) {
        if (attempt != this) {
          return;
        }
        cancel = watch::close;
      }
      watch.start(this::failLater);
    }

    @Override
    public void present(ObjectNode object) {
      tally.put(object, tools.clock().instant());
      publish();
    }

    @Override
    public void deleted(ObjectNode object) {
      tally.remove(object);
      publish();
    }

    @Override
    public void listed() {
      listed = true;
      publish();
    }

    private void publish() {
      if (listed) {
        Optional<Finding> next = tally.find();
        synchronized (lock) {
          take(next);
        }
      }
    }

    private void take(Optional<Finding> next) {
      if (attempt == this && !(next.equals(finding) && startedAt.equals(readAt))) {
        finding = next;
        readAt = startedAt;
        onChange.run();
      }
    }

    private void failLater(Throwable failure) {
      tools.workers().execute(() -> fail(failure));
    }

    /** A watch breaks whenever an API server is replaced. Only a second failure is a finding. */
    private void fail(Throwable failure) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      synchronized (lock) {
        if (attempt != this) {
          return;
        }
        boolean lasted = listed && !tools.clock().instant().isBefore(startedAt.plus(LASTING));
        failures = lasted ? 1 : failures + 1;
        if (cause instanceof UnusableRule) {
          take(Optional.of(new Finding(rule, false, cause.getMessage())));
        } else if (failures > 1) {
          take(Optional.of(new Finding(rule, false, describe(cause))));
        }
        // A limit applies to each list, so the next one must not follow at once.
        Duration pause =
            cause instanceof UnusableRule && tally != null
                ? LAST_RETRY
                : Collections.min(
                    List.of(
                        LAST_RETRY, FIRST_RETRY.multipliedBy(1L << Math.min(failures - 1, 10))));
        cancel = tools.timers().after(pause, this::retry);
      }
    }

    private void retry() {
      synchronized (lock) {
        if (attempt == this) {
          readAfter(Instant.MAX);
        }
      }
    }
  }

  /** An error of the API server, or of a webhook that converts objects, may quote their values. */
  private String describe(Throwable failure) {
    String why =
        switch (WorkloadException.of("list", failure).problem()) {
          case UNREACHABLE -> "the API server does not answer";
          case UNAUTHORIZED, FORBIDDEN ->
              "the user in the cluster's kubeconfig is not allowed to list and watch objects of this kind";
          case NOT_FOUND -> "the cluster's API server no longer serves objects of this kind";
          case CONFLICT, TOO_MANY_REQUESTS, OTHER ->
              "the API server returns an error, or a page of 50 objects is larger than 4 MiB";
        };
    return "the objects of kind %s cannot be read: %s".formatted(rule.kind(), why);
  }
}
