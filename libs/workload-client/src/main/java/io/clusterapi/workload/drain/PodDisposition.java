package io.clusterapi.workload.drain;

import io.clusterapi.workload.drain.DrainRules.Behavior;
import io.clusterapi.workload.drain.DrainRules.Rule;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Decides how a drain treats each Pod. These are upstream's filters in upstream's order, as pure
 * functions.
 */
final class PodDisposition {
  static final String DRAIN_LABEL = "cluster.x-k8s.io/drain";
  private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";
  private static final Rule SKIP = new Rule(Behavior.SKIP, 0);
  private static final Rule WAIT_COMPLETED = new Rule(Behavior.WAIT_COMPLETED, 0);
  private static final Rule DRAIN = new Rule(Behavior.DRAIN, 0);
  private static final Duration UNREACHABLE_GRACE = Duration.ofSeconds(1);

  private final boolean nodeUnreachable;
  private final Instant now;
  private final BiPredicate<String, String> daemonSetExists;
  private final DrainRules rules;
  private final Function<String, Map<String, String>> namespaceLabels;

  /**
   * @param nodeUnreachable no kubelet confirms deletions, so the drain waits only a second for a
   *     deleted Pod
   * @param daemonSetExists by namespace and name
   * @param namespaceLabels reads the labels of a namespace; called only when a rule needs them
   */
  PodDisposition(
      boolean nodeUnreachable,
      Instant now,
      BiPredicate<String, String> daemonSetExists,
      DrainRules rules,
      Function<String, Map<String, String>> namespaceLabels) {
    this.nodeUnreachable = nodeUnreachable;
    this.now = now;
    this.daemonSetExists = daemonSetExists;
    this.rules = rules;
    this.namespaceLabels = namespaceLabels;
  }

  Rule of(Pod pod) {
    Rule rule = ofRunning(pod);
    // A Job keeps its completed Pods, so waiting for their deletion would never end.
    return rule.behavior() == Behavior.WAIT_COMPLETED && finished(pod) ? SKIP : rule;
  }

  private Rule ofRunning(Pod pod) {
    if (nodeUnreachable && deletedFor(pod).compareTo(UNREACHABLE_GRACE) > 0) {
      return SKIP;
    }
    if (ownedByLivingDaemonSet(pod)) {
      return SKIP;
    }
    if (annotations(pod).containsKey(MIRROR_ANNOTATION)) {
      return SKIP;
    }
    Optional<Rule> byLabel = label(pod);
    if (byLabel.isPresent()) {
      return byLabel.get();
    }
    return rules
        .ruleFor(labels(pod), () -> namespaceLabels.apply(pod.getMetadata().getNamespace()))
        .map(rule -> rule.behavior() == Behavior.WAIT_COMPLETED ? WAIT_COMPLETED : rule)
        .orElse(DRAIN);
  }

  private Duration deletedFor(Pod pod) {
    String deleted = pod.getMetadata().getDeletionTimestamp();
    return deleted == null
        ? Duration.ZERO
        : Duration.between(OffsetDateTime.parse(deleted).toInstant(), now);
  }

  private boolean ownedByLivingDaemonSet(Pod pod) {
    if (finished(pod) || pod.getMetadata().getOwnerReferences() == null) {
      return false;
    }
    return pod.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .filter(owner -> "DaemonSet".equals(owner.getKind()))
        .map(OwnerReference::getName)
        .anyMatch(name -> daemonSetExists.test(pod.getMetadata().getNamespace(), name));
  }

  private static Optional<Rule> label(Pod pod) {
    String value = labels(pod).get(DRAIN_LABEL);
    if (value == null) {
      return Optional.empty();
    }
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "skip" -> Optional.of(SKIP);
      case "wait-completed", "waitcompleted" -> Optional.of(WAIT_COMPLETED);
      default -> Optional.empty();
    };
  }

  private static boolean finished(Pod pod) {
    String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return "Succeeded".equals(phase) || "Failed".equals(phase);
  }

  private static Map<String, String> labels(Pod pod) {
    return pod.getMetadata().getLabels() == null ? Map.of() : pod.getMetadata().getLabels();
  }

  private static Map<String, String> annotations(Pod pod) {
    return pod.getMetadata().getAnnotations() == null
        ? Map.of()
        : pod.getMetadata().getAnnotations();
  }
}
