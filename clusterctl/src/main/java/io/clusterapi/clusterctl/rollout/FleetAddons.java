package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.rollout.ReleaseForecast;
import io.clusterapi.rollout.RolloutWait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes of add-ons in a plan, as sentences for each Cluster.
 *
 * @param proposed the changes that the files cause
 * @param held the changes that wait for their permit already
 */
record FleetAddons(Map<String, List<String>> proposed, Map<String, List<String>> held) {
  static final FleetAddons NONE = new FleetAddons(Map.of(), Map.of());
  private static final Kind CHART = Kinds.of(HelmChartProxy.class);
  private static final Kind RELEASE = Kinds.of(HelmReleaseProxy.class);

  /**
   * @param fleet without the files
   */
  static FleetAddons read(
      ApiClient api, Fleet fleet, List<ObjectNode> manifests, Consumer<String> warnings) {
    if (api.typeInGroup(CHART.group(), CHART.kind()).isEmpty()) {
      return NONE;
    }
    try {
      fleet.load(api, CHART, RELEASE);
    } catch (ApiFailure refused) {
      warnings.accept("the plan omits add-ons: " + refused.getMessage());
      return NONE;
    }
    return of(fleet, manifests);
  }

  static FleetAddons of(Fleet fleet, List<ObjectNode> manifests) {
    Map<String, ObjectNode> charts = new TreeMap<>();
    Map<String, ObjectNode> clusters = new TreeMap<>();
    fleet.all(CHART).forEach(chart -> charts.put(Fleet.key(chart), chart));
    for (ObjectNode manifest : manifests) {
      String kind = manifest.path("kind").asText();
      if (kind.equals(CHART.kind())) {
        charts.put(Fleet.key(manifest), FleetProposal.admit(CHART, manifest));
      } else if (kind.equals(Fleet.CLUSTER.kind())) {
        clusters.put(Fleet.key(manifest), manifest);
      }
    }
    Map<String, List<ObjectNode>> releases =
        fleet.all(RELEASE).stream().collect(Collectors.groupingBy(FleetAddons::clusterOf));
    FleetAddons addons = new FleetAddons(new TreeMap<>(), new TreeMap<>());
    for (ObjectNode cluster : fleet.clusters()) {
      ObjectNode next =
          Optional.ofNullable(clusters.get(Fleet.key(cluster)))
              .map(file -> relabel(cluster, file))
              .orElse(cluster);
      addons.proposed.put(
          Fleet.key(cluster),
          ReleaseForecast.between(
              Optional.of(cluster),
              beside(cluster, fleet.all(CHART)),
              Optional.of(next),
              beside(cluster, charts.values()),
              releases.getOrDefault(Fleet.key(cluster), List.of())));
    }
    addons.proposed.values().removeIf(List::isEmpty);
    for (ObjectNode release : fleet.all(RELEASE)) {
      Conditions.get(Conditions.read(release), "Ready")
          .filter(ready -> ready.getReason().equals(RolloutWait.CONDITION_REASON))
          .ifPresent(ready ->
              addons
                  .held
                  .computeIfAbsent(clusterOf(release), _ -> new ArrayList<>())
                  .add(ready.getMessage().split("\\. ", 2)[0] + "."));
    }
    return addons;
  }

  private static String clusterOf(ObjectNode release) {
    return release.at("/metadata/namespace").asText()
        + "/"
        + release.at("/spec/clusterRef/name").asText();
  }

  private static List<ObjectNode> beside(ObjectNode cluster, Collection<ObjectNode> charts) {
    return charts.stream()
        .filter(chart -> chart.at("/metadata/namespace").equals(cluster.at("/metadata/namespace")))
        .toList();
  }

  /** An apply may remove each label that the file leaves out, except the labels of the services. */
  private static ObjectNode relabel(ObjectNode stored, ObjectNode file) {
    ObjectNode next = file.deepCopy();
    // An apply removes only the protection that an earlier file declared.
    if (Protection.isOn(stored) && !declaresProtection(stored)) {
      next.withObject("/metadata/annotations")
          .putIfAbsent(Protection.ANNOTATION, next.textNode("true"));
    }
    stored
        .at("/metadata/labels")
        .forEachEntry((key, value) -> {
          if (key.contains(Groups.CLUSTER + "/")) {
            next.withObject("/metadata/labels").putIfAbsent(key, value);
          }
        });
    return next;
  }

  private static boolean declaresProtection(ObjectNode cluster) {
    return Stream.concat(
            Stream.of(
                cluster
                    .at("/metadata/annotations")
                    .path("kubectl.kubernetes.io/last-applied-configuration")),
            cluster
                .at("/metadata/managedFields")
                .valueStream()
                .filter(entry -> entry.path("operation").asText().equals("Apply")))
        .anyMatch(applied -> applied.toString().contains(Protection.ANNOTATION));
  }

  /** The Clusters of each sentence. */
  Map<String, List<String>> bySentence() {
    Map<String, List<String>> clusters = new TreeMap<>();
    for (Map<String, List<String>> changes : List.of(proposed, held)) {
      changes.forEach((cluster, sentences) ->
          sentences.forEach(
              sentence -> clusters.computeIfAbsent(sentence, _ -> new ArrayList<>()).add(cluster)));
    }
    return clusters;
  }
}
