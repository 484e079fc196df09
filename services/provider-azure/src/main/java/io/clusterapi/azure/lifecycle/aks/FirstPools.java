package io.clusterapi.azure.lifecycle.aks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolState;
import io.clusterapi.azure.planning.aks.AksCluster;
import io.clusterapi.azure.planning.aks.Hindrance;
import io.clusterapi.azure.planning.aks.References;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.provider.lifecycle.Marks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses the pools of a new cluster. Only a pool with its finalizer counts, since its deletion
 * must find the agent pool.
 */
public record FirstPools(PoolAdapter<?> adapter) {

  /**
   * @param profiles each has the mark of its own pool, which finds it by that mark
   * @param waitsFor why the cluster cannot be created yet; null if it can
   */
  public record Result(List<ObjectNode> profiles, String waitsFor) {}

  public Result of(AksCluster cluster, ClusterSnapshot snapshot) {
    Map<String, ObjectNode> byName = new TreeMap<>();
    try {
      for (DeclaredPool pool : DeclaredPool.all(adapter, snapshot)) {
        pool.request()
            .filter(_ -> !pool.isLeaving() && !Marks.paused(pool.object(), Optional.empty()))
            .map(request -> pool.part(cluster, request))
            .filter(part -> part.findMistake(pool.owner()).isEmpty())
            .flatMap(part -> pool.owner().map(part::profile))
            .ifPresent(profile -> byName.putIfAbsent(pool.name(), profile));
      }
    } catch (References.Unresolved unknown) {
      return new Result(List.of(), unknown.getMessage());
    }
    List<ObjectNode> profiles =
        byName.values().stream()
            .sorted(Comparator.comparing(profile -> !AgentPool.isSystem(profile)))
            .toList();
    return profiles.stream().anyMatch(AgentPool::isSystem)
        ? new Result(profiles, null)
        : new Result(
            List.of(),
            "waiting for a MachinePool with a valid %s of mode System"
                .formatted(adapter.type().getSimpleName()));
  }

  /** Why a pool is too old for a control plane of this minor version. */
  public Optional<String> findLagging(String version, ClusterSnapshot snapshot) {
    return DeclaredPool.all(adapter, snapshot).stream()
        .flatMap(pool ->
            AgentPoolState.of(pool.parts())
                .map(AgentPoolState::version)
                .filter(running ->
                    AgentPool.minorsBehind(running, version) > AgentPool.MOST_MINORS_BEHIND)
                .map(running ->
                    "Agent pool %s runs %s, more than %d minor versions behind %s: raise the version of its MachinePool"
                        .formatted(pool.name(), running, AgentPool.MOST_MINORS_BEHIND, version))
                .stream())
        .findFirst();
  }

  /** Azure names a size that it rejects, but not the pools that have it. */
  Hindrance withPoolNames(Hindrance hindrance, ClusterSnapshot snapshot) {
    if (!hindrance.failure()) {
      return hindrance;
    }
    List<String> words = List.of(hindrance.message().split("[^\\w-]+"));
    List<String> names =
        DeclaredPool.all(adapter, snapshot).stream()
            .filter(pool ->
                words.stream()
                    .anyMatch(pool.resource().spec().path("vmSize").asText()::equalsIgnoreCase))
            .map(pool -> pool.object().getMetadata().getName())
            .toList();
    return names.isEmpty()
        ? hindrance
        : new Hindrance(
            hindrance.reason(),
            "%s. The size is declared in %s %s"
                .formatted(
                    hindrance.message(), adapter.type().getSimpleName(), String.join(", ", names)),
            true);
  }
}
