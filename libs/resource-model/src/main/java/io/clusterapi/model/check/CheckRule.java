package io.clusterapi.model.check;

import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.model.operations.WorkloadCheckSpec;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One rule of a WorkloadCheck with its defaults, as a value.
 *
 * @param check the name of the WorkloadCheck
 * @param index in spec.rules
 * @param namespace empty for all, as are name and selector
 * @param correctionsAfter null for never
 */
public record CheckRule(
    String check,
    int index,
    String apiVersion,
    String kind,
    String namespace,
    String name,
    String selector,
    int minObjects,
    String expression,
    Duration stableFor,
    Duration correctionsAfter) {
  /** Each rule of a Cluster holds a watch. */
  public static final int MAX_PER_CLUSTER = 16;

  public static final int MAX_OBJECTS = 3000;

  private static final Duration STABLE_FOR = Duration.ofSeconds(30);

  /** The rules that apply to a Cluster with these labels. */
  public static List<CheckRule> forCluster(Map<String, String> labels, List<WorkloadCheck> checks) {
    return checks.stream()
        .filter(check -> LabelSelectors.matches(check.getSpec().clusterSelector, labels))
        .flatMap(check ->
            IntStream.range(0, check.getSpec().rules.size()).mapToObj(index -> of(check, index)))
        .toList();
  }

  private static CheckRule of(WorkloadCheck check, int index) {
    WorkloadCheckSpec spec = check.getSpec();
    WorkloadCheckSpec.Rule rule = spec.rules.get(index);
    return new CheckRule(
        check.getMetadata().getName(),
        index,
        rule.apiVersion,
        rule.kind,
        Objects.toString(rule.namespace, ""),
        Objects.toString(rule.name, ""),
        rule.selector == null ? "" : LabelSelectors.format(rule.selector),
        Objects.requireNonNullElse(rule.minObjects, 1),
        rule.expression,
        parse(spec.stableFor).orElse(STABLE_FOR),
        parse(spec.correctionsAfter).orElse(null));
  }

  private static Optional<Duration> parse(String text) {
    return Optional.ofNullable(text).flatMap(Durations::parse).map(Duration::ofSeconds);
  }

  /**
   * Whether a kind, or the plural name of its resource, stands for credentials. The name of a token
   * or of an object of Dex may itself be the credential.
   */
  public static boolean holdsCredentials(String apiVersion, String kindOrResource) {
    return kindOrResource.toLowerCase(Locale.ROOT).matches("secrets?|.*tokens?")
        || apiVersion.startsWith("dex.coreos.com/");
  }

  /** Such as "WorkloadCheck ingress, spec.rules[0]". */
  public String title() {
    return "WorkloadCheck %s, spec.rules[%d]".formatted(check, index);
  }
}
