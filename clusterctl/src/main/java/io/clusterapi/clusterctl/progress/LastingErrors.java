package io.clusterapi.clusterctl.progress;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a command that waits for a cluster which errors to show. An error that needs a person
 * counts at once, and one that may pass counts after a few seconds.
 */
public final class LastingErrors {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int MOST_SHOWN = 5;

  private final InstantSource clock;

  /** Since when each object has had an error, by this command's clock. */
  private Map<String, Instant> since = Map.of();

  /** The lasting errors of the latest look, by their cause. */
  private Map<String, List<ObjectError>> lasting = Map.of();

  public LastingErrors(InstantSource clock) {
    this.clock = clock;
  }

  /** Looks at the cluster, and describes the lasting errors that the look before did not find. */
  public List<String> findNew(ClusterObjects cluster) {
    Instant now = clock.instant();
    Map<String, Instant> failing = new HashMap<>();
    Map<String, List<ObjectError>> found = new LinkedHashMap<>();
    for (ObjectError error : errors(cluster)) {
      Instant first = since.getOrDefault(error.object(), now);
      failing.put(error.object(), first);
      if (!error.mayPass() || !now.isBefore(first.plus(PATIENCE))) {
        found.computeIfAbsent(error.cause(), cause -> new ArrayList<>()).add(error);
      }
    }
    Set<String> known = lasting.keySet();
    since = failing;
    lasting = found;
    return describe(found.keySet().stream().filter(cause -> !known.contains(cause)).toList());
  }

  /** Describes all lasting errors of the latest look. */
  public List<String> present() {
    return describe(List.copyOf(lasting.keySet()));
  }

  private List<String> describe(List<String> causes) {
    List<String> lines = new ArrayList<>();
    for (String cause : causes.subList(0, Math.min(causes.size(), MOST_SHOWN))) {
      List<ObjectError> alike = lasting.get(cause);
      String others = alike.size() == 1 ? "" : " and %d more".formatted(alike.size() - 1);
      lines.add(alike.get(0).object() + others + ": " + cause);
    }
    if (causes.size() > MOST_SHOWN) {
      lines.add("More errors: " + (causes.size() - MOST_SHOWN));
    }
    return lines;
  }

  /** A Machine repeats the error of its infrastructure, which is then left to tell it. */
  private static List<ObjectError> errors(ClusterObjects cluster) {
    List<ObjectError> errors =
        Stream.of(
                cluster.infrastructure().stream(),
                cluster.controlPlane().stream().filter(LastingErrors::isOfProvider),
                cluster.referenced().stream())
            .flatMap(objects -> objects)
            .distinct()
            .flatMap(object -> ObjectError.of(object).stream())
            .collect(Collectors.toCollection(ArrayList::new));
    Set<String> failing = errors.stream().map(ObjectError::object).collect(Collectors.toSet());
    cluster.machines().stream()
        .filter(machine -> !failing.contains(id(machine.at("/spec/infrastructureRef"))))
        .flatMap(machine -> ObjectError.of(machine).stream())
        .forEach(errors::add);
    return errors;
  }

  // Kubeadm's control plane reports failed inspections all the time that its machines start.
  private static boolean isOfProvider(JsonNode controlPlane) {
    return !controlPlane.path("spec").has("machineTemplate");
  }

  private static String id(JsonNode reference) {
    return reference.path("kind").asText() + " " + reference.path("name").asText();
  }
}
