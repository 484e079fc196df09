package io.clusterapi.model.rollout;

import io.clusterapi.model.Groups;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicySpec;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the spec of a RolloutPolicy means: its Clusters, and its values with their defaults. */
public final class Rollouts {
  /**
   * On a Cluster or its ClusterClass: the policy, as {@code NAME} or {@code NAMESPACE/NAME}. The
   * Cluster is then held even before that policy exists.
   */
  public static final String POLICY = Groups.OPERATIONS + "/rollout-policy";

  /** On a policy: the other namespaces whose Clusters may name it, with commas, or {@code *}. */
  public static final String ALLOWED_NAMESPACES = Groups.OPERATIONS + "/allowed-namespaces";

  /**
   * A condition of a policy. It is False, and exists only while no Cluster has one of its gates.
   */
  public static final String GATES_KNOWN = "GatesKnown";

  public static final String MANUAL = "Manual";
  public static final int MAX_CONCURRENT = 500;

  private Rollouts() {}

  /** {@code NAMESPACE/NAME} of a policy or a Cluster. */
  public static String key(ObjectMeta object) {
    return object.getNamespace() + "/" + object.getName();
  }

  /** The key of the policy that a Cluster names, or else its class. */
  public static Optional<String> findNamed(ObjectMeta cluster, Optional<ObjectMeta> clusterClass) {
    return findNamed(cluster).or(() -> clusterClass.flatMap(Rollouts::findNamed));
  }

  private static Optional<String> findNamed(ObjectMeta object) {
    return Optional.of(annotation(object, POLICY))
        .filter(name -> !name.isEmpty())
        .map(name -> name.contains("/") ? name : object.getNamespace() + "/" + name);
  }

  /**
   * The stage of a Cluster. A policy reaches into another namespace only if both sides agree.
   *
   * @param named see {@link #findNamed(ObjectMeta, Optional)}
   */
  public static Optional<RolloutPolicySpec.Stage> findStage(
      RolloutPolicy policy, ObjectMeta cluster, Optional<String> named) {
    ObjectMeta own = policy.getMetadata();
    boolean reaches =
        own.getNamespace().equals(cluster.getNamespace())
            || (named.filter(key(own)::equals).isPresent()
                && entries(own, ALLOWED_NAMESPACES).stream()
                    .anyMatch(entry -> entry.equals("*") || entry.equals(cluster.getNamespace())));
    return policy.getSpec().stages.stream()
        .filter(
            stage -> reaches && LabelSelectors.matches(stage.clusterSelector, cluster.getLabels()))
        .findFirst();
  }

  /** How many of a stage's Clusters may change at once. */
  public static int limit(RolloutPolicySpec.Stage stage, int clusters) {
    if (stage.maxConcurrent == null) {
      return 1;
    }
    if (stage.maxConcurrent.getIntVal() != null) {
      return stage.maxConcurrent.getIntVal();
    }
    int percent = Integer.parseInt(stage.maxConcurrent.getStrVal().replace("%", ""));
    return Math.max(1, Math.min(MAX_CONCURRENT, (clusters * percent + 99) / 100));
  }

  public static Duration soak(RolloutPolicySpec.Stage stage) {
    return duration(stage.soak, Duration.ZERO);
  }

  public static Duration deadline(RolloutPolicySpec spec) {
    return duration(spec.progressDeadline, Duration.ofHours(2));
  }

  public static Optional<Duration> maxMachineAge(RolloutPolicySpec spec) {
    return Optional.ofNullable(duration(spec.maxMachineAge, null));
  }

  public static boolean pinsImages(RolloutPolicySpec spec) {
    return spec.images != null && Boolean.TRUE.equals(spec.images.pin);
  }

  public static boolean holdsImages(RolloutPolicySpec spec) {
    return pinsImages(spec) && Boolean.TRUE.equals(spec.images.hold);
  }

  public static Set<String> skippedImages(RolloutPolicySpec spec) {
    return pinsImages(spec) && spec.images.skip != null ? Set.copyOf(spec.images.skip) : Set.of();
  }

  /** The status that each condition of a healthy Cluster has, by type. */
  public static Map<String, String> gates(RolloutPolicySpec spec) {
    if (spec.gates == null) {
      return Map.of("Available", "True");
    }
    Map<String, String> gates = new LinkedHashMap<>();
    spec.gates.forEach(gate -> gates.put(gate.type, gate.status == null ? "True" : gate.status));
    return Collections.unmodifiableMap(gates);
  }

  private static Duration duration(String text, Duration otherwise) {
    return Optional.ofNullable(text)
        .flatMap(Durations::parse)
        .map(Duration::ofSeconds)
        .orElse(otherwise);
  }

  static String annotation(ObjectMeta object, String key) {
    return object.getAnnotations() == null ? "" : object.getAnnotations().getOrDefault(key, "");
  }

  static List<String> entries(ObjectMeta object, String key) {
    return Arrays.stream(annotation(object, key).split(",", -1))
        .map(String::strip)
        .filter(entry -> !entry.isEmpty())
        .toList();
  }
}
