package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * Passes the replicas of a topology on to the groups of a restored cluster, and the versions that
 * their Machines already run. An ordinary plan would wait for the upgrade that the lost management
 * plane has carried out, and the groups would meanwhile return to the backup's size and version.
 *
 * @param last the plan of the state after the upgrade, for {@link #withoutDeferrals}
 * @param stored the objects from which it was planned
 * @param machines all Machines of the cluster
 */
public record TopologyCatchUp(
    TopologyPlan last, List<ObjectNode> stored, List<ObjectNode> machines) {

  /** A Machine that a later plan deletes or replaces. */
  public record Loss(String group, String machine, boolean replaced, String reason) {}

  /** A group whose upgrade is deferred is missing from all plans, and needs its replicas too. */
  public static Cluster withoutDeferrals(Cluster cluster) {
    ObjectNode tree = Mapper.toTree(cluster);
    for (JsonNode entries : tree.at("/spec/topology/workers")) {
      for (JsonNode entry : entries) {
        if (entry.at("/metadata/annotations") instanceof ObjectNode annotations) {
          annotations.remove(List.of(TopologyLabels.DEFER_UPGRADE, TopologyLabels.HOLD_UPGRADES));
        }
      }
    }
    return Mapper.fromTree(tree, Cluster.class);
  }

  /** The existing groups, with their templates unchanged. It deletes nothing. */
  public TopologyPlan plan() {
    List<ObjectNode> apply = new ArrayList<>();
    for (ObjectNode desired : last.apply()) {
      findGroup(desired)
          .ifPresent(group -> {
            ObjectNode kept = KeptFields.restore(desired, group);
            findNextVersion(desired, group)
                .ifPresent(next -> kept.withObject(specPointer(kept)).put("version", next));
            apply.add(kept);
          });
    }
    return new TopologyPlan(List.copyOf(apply), List.of(), last.upgrade(), true, List.of());
  }

  /** Whether the plan raises a version. Another step may then follow. */
  public boolean advances() {
    return last.apply().stream()
        .anyMatch(one -> findGroup(one).flatMap(group -> findNextVersion(one, group)).isPresent());
  }

  /** The Machines of removed groups, and those whose group has yet to get the next version. */
  public List<Loss> findLosses() {
    List<Loss> losses = new ArrayList<>();
    for (TopologyPlan.Unwanted unwanted : last.delete()) {
      find(unwanted.kind(), unwanted.name())
          .filter(TopologyCatchUp::isGroup)
          .ifPresent(group ->
              addLosses(
                  group, false, "the Machine's worker group is not in spec.topology", losses));
    }
    for (ObjectNode desired : last.apply()) {
      findGroup(desired)
          .filter(group -> !version(group).equals(version(desired)))
          .ifPresent(group ->
              addLosses(group, true, "spec.topology requires " + version(desired), losses));
    }
    return losses;
  }

  private void addLosses(ObjectNode group, boolean replaced, String reason, List<Loss> losses) {
    String title = group.path("kind").asText() + " " + Metadata.name(group);
    for (ObjectNode machine : machinesOf(group)) {
      losses.add(new Loss(title, Metadata.name(machine), replaced, reason));
    }
  }

  /** The newest version of its Machines, if that lies between its own and the topology's. */
  private Optional<String> findNextVersion(ObjectNode desired, ObjectNode group) {
    if (version(group).isEmpty() || version(desired).isEmpty()) {
      return Optional.empty();
    }
    Semver own = UpgradeVersions.parse(version(group));
    Semver target = UpgradeVersions.parse(version(desired));
    return machinesOf(group).stream()
        .filter(machine -> machine.at("/status/nodeRef").isObject())
        .map(machine -> machine.at("/spec/version").asText())
        .filter(running -> !running.isEmpty())
        .filter(running -> own.isLowerThan(UpgradeVersions.parse(running)))
        .filter(running -> !target.isLowerThan(UpgradeVersions.parse(running)))
        .max(Comparator.comparing(UpgradeVersions::parse))
        .map(running ->
            // A control plane accepts only the next minor version.
            CurrentTopology.isControlPlane(group)
                    && UpgradeVersions.minor(running) > own.getMinor() + 1
                ? "v%d.%d.0".formatted(own.getMajor(), own.getMinor() + 1)
                : running);
  }

  private List<ObjectNode> machinesOf(ObjectNode group) {
    String label =
        switch (group.path("kind").asText()) {
          case "MachineDeployment" -> TopologyLabels.DEPLOYMENT;
          case "MachinePool" -> TopologyLabels.POOL;
          default -> Groups.CONTROL_PLANE_LABEL;
        };
    JsonNode entry = group.at("/metadata/labels").path(label);
    return machines.stream()
        .filter(machine -> !machine.path("metadata").has("deletionTimestamp"))
        .filter(machine ->
            CurrentTopology.isControlPlane(group)
                ? machine.at("/metadata/labels").has(label)
                : entry.equals(machine.at("/metadata/labels").get(label)))
        .toList();
  }

  private Optional<ObjectNode> findGroup(ObjectNode desired) {
    return isGroup(desired)
        ? find(desired.path("kind").asText(), Metadata.name(desired))
        : Optional.empty();
  }

  private Optional<ObjectNode> find(String kind, String name) {
    return stored.stream()
        .filter(one -> one.path("kind").asText().equals(kind) && Metadata.name(one).equals(name))
        .findFirst();
  }

  private static boolean isGroup(ObjectNode object) {
    return CurrentTopology.isControlPlane(object)
        || List.of("MachineDeployment", "MachinePool").contains(object.path("kind").asText());
  }

  private static String specPointer(ObjectNode group) {
    return CurrentTopology.isControlPlane(group) ? "/spec" : "/spec/template/spec";
  }

  private static String version(ObjectNode group) {
    return group.at(specPointer(group)).path("version").asText();
  }
}
