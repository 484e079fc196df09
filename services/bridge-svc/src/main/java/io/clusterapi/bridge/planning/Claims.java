package io.clusterapi.bridge.planning;

import io.clusterapi.bridge.planning.Claim.Demand;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Condition;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Groups;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Derives claims from the published states of Clusters and Machines. */
final class Claims {
  static final String PAUSED = "cluster.x-k8s.io/paused";

  /**
   * How Machines refer to the objects of a role.
   *
   * @param templateAnnotation names the template as {@code Kind.group/name}
   * @param resultField see {@link Claim.Template}
   * @param releasedBy the reasons of a Machine's condition Deleting that release the object
   */
  record MachinePart(String templateAnnotation, String resultField, Set<String> releasedBy) {}

  private Claims() {}

  static boolean isPaused(ClusterDesired cluster) {
    return cluster.getPaused() || cluster.getMeta().getAnnotations().containsKey(PAUSED);
  }

  /**
   * @param reference null if the Cluster has none
   * @param hasResult whether the Cluster has the result of the object
   */
  static List<Claim> ofCluster(
      ClusterDesired cluster,
      ClusterSnapshot snapshot,
      Reference reference,
      DeletionStage releasedIn,
      Predicate<ClusterObserved> hasResult) {
    if (reference == null) {
      return List.of();
    }
    Meta owner = cluster.getMeta();
    Optional<ClusterObserved> observed =
        snapshot
            .view(ClusterObserved.class)
            .filter(state -> state.getMeta().getUid().equals(owner.getUid()));
    boolean released =
        observed.filter(state -> state.getDeletionStage().compareTo(releasedIn) >= 0).isPresent();
    return List.of(
        new Claim(
            ObjectName.of(owner.getNamespace(), reference),
            owner,
            Map.of(Groups.CLUSTER_NAME_LABEL, owner.getName()),
            Optional.empty(),
            isPaused(cluster),
            demand(owner, observed.filter(hasResult).isPresent(), released)));
  }

  static Claim ofMachine(
      ClusterDesired cluster,
      ClusterSnapshot snapshot,
      MachineDesired machine,
      MachinePart part,
      Reference reference,
      boolean hasResult) {
    Meta owner = machine.getMeta();
    Optional<Claim.Template> template = findTemplate(owner, part, reference);
    // A clone follows the labels of its Machine. Any other object has the labels of its creator.
    Map<String, String> labels = new TreeMap<>(template.isPresent() ? owner.getLabels() : Map.of());
    labels.put(Groups.CLUSTER_NAME_LABEL, snapshot.cluster());
    return new Claim(
        ObjectName.of(owner.getNamespace(), reference),
        owner,
        labels,
        template,
        isPaused(cluster) || owner.getAnnotations().containsKey(PAUSED),
        demand(owner, hasResult, isReleased(owner, part, snapshot)));
  }

  private static Demand demand(Meta owner, boolean hasResult, boolean released) {
    if (released) {
      return Demand.RELEASED;
    }
    return hasResult || owner.getDeletedAt() != null ? Demand.KEPT : Demand.WANTED;
  }

  private static boolean isReleased(Meta machine, MachinePart part, ClusterSnapshot snapshot) {
    return snapshot.view(MachineObserved.class, machine.getKind(), machine.getName()).stream()
        .filter(state -> state.getMeta().getUid().equals(machine.getUid()))
        .filter(state -> state.getMeta().getDeletedAt() != null)
        .flatMap(state -> state.getConditions().stream())
        .filter(condition -> condition.getType().equals("Deleting"))
        .map(Condition::getReason)
        .anyMatch(part.releasedBy()::contains);
  }

  /** A template of any other kind would let its writer copy objects that they may not read. */
  private static Optional<Claim.Template> findTemplate(
      Meta machine, MachinePart part, Reference clone) {
    String kind = clone.getKind() + "Template";
    String prefix = kind + "." + clone.getApiGroup() + "/";
    return Optional.ofNullable(machine.getAnnotations().get(part.templateAnnotation()))
        .filter(text -> text.startsWith(prefix))
        .map(text -> text.substring(prefix.length()))
        .map(name -> new ObjectName(clone.getApiGroup(), kind, machine.getNamespace(), name))
        .map(name -> new Claim.Template(name, part.resultField()));
  }
}
