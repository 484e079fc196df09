package io.clusterapi.aws.planning.offering;

import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that AWS offers an instance type where it is needed. */
public final class InstanceTypeCheck {
  /**
   * Answers with the zones of the type. If they do not suffice, the answer has other types too.
   *
   * @param zones all must offer the type; empty if any zone will do
   */
  public record Offerings(String type, List<String> zones)
      implements Query<Map<String, Set<String>>> {
    public boolean isMetBy(Set<String> offered) {
      return offered != null && offered.containsAll(zones);
    }
  }

  /** The types that the account may launch; empty unless it is known to have the Free plan. */
  public record FreePlanTypes() implements Query<Optional<Set<String>>> {}

  private InstanceTypeCheck() {}

  /** Reading the plan needs an optional permission, so an unknown plan is no finding. */
  public static Probe<?> inPlan(String type, String field, Site site) {
    Question question =
        site.question(
            Subjects.INSTANCE_TYPE, field, "Upgrade the account's plan, or choose another type");
    return new Probe<>(
        question,
        site.account(),
        new FreePlanTypes(),
        false,
        eligible ->
            eligible.filter(types -> !types.contains(type)).stream()
                .map(types ->
                    question.failed(
                        "The AWS account is on the Free plan, which cannot launch " + type,
                        Alternatives.suchAs(
                            types.stream()
                                .filter(other -> isGraviton(other) == isGraviton(type))
                                .sorted(Alternatives.nearestTo(type)))))
                .toList());
  }

  /** Where a zone lacks one of a group's types, the group takes another. */
  public static Probe<?> inMixedGroup(String type, Site site) {
    Question question =
        site.question(
            Subjects.INSTANCE_TYPE, "spec.mixedInstancesPolicy.overrides", "Choose another type");
    return probe(
        question,
        site,
        new Offerings(type, List.of()),
        _ -> question.passed("AWS offers %s in %s".formatted(type, site.account().scope())));
  }

  /**
   * @param zones of the instances; empty if their subnets are unknown
   */
  public static Probe<?> inZones(String type, String field, List<String> zones, Site site) {
    Question question = site.question(Subjects.INSTANCE_TYPE, field, "Choose another zone or type");
    return probe(
        question,
        site,
        new Offerings(type, zones),
        offered ->
            zones.isEmpty()
                ? question.unknown(
                    ("The subnet is not one of the cluster's subnets, so its zone is"
                            + " unknown; %s is offered in %s")
                        .formatted(type, offered),
                    "Check yourself that the subnet is in a zone that offers the instance type")
                : question.passed("AWS offers %s in %s".formatted(type, String.join(", ", zones))));
  }

  private static Probe<?> probe(
      Question question, Site site, Offerings wanted, Function<Set<String>, Finding> ifOffered) {
    return Probe.of(
        question,
        site.account(),
        wanted,
        all -> {
          Set<String> offered = all.get(wanted.type());
          if (wanted.isMetBy(offered)) {
            return ifOffered.apply(offered);
          }
          String lacking =
              offered == null
                  ? site.account().scope()
                  : wanted.zones().stream()
                      .filter(zone -> !offered.contains(zone))
                      .collect(Collectors.joining(", "));
          return question.failed(
              "AWS does not offer %s in %s".formatted(wanted.type(), lacking),
              Alternatives.suchAs(similar(wanted, all)));
        });
  }

  private static Stream<String> similar(Offerings wanted, Map<String, Set<String>> all) {
    String size = wanted.type().replaceFirst("^[^.]*", "");
    return all.keySet().stream()
        .filter(
            type -> wanted.isMetBy(all.get(type)) && isGraviton(type) == isGraviton(wanted.type()))
        .sorted(
            Comparator.<String, Boolean>comparing(type -> !type.endsWith(size))
                .thenComparing(type -> !type.endsWith(".large"))
                .thenComparing(Alternatives.nearestTo(wanted.type())));
  }

  private static boolean isGraviton(String type) {
    return type.matches("(a1|[a-z]+\\d+g).*");
  }
}
