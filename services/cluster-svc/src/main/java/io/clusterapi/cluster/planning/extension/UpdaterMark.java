package io.clusterapi.cluster.planning.extension;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.topology.extension.Hook;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells the owners of a Cluster's Machines that an extension may update them in place. Without the
 * mark they ask nobody.
 */
public final class UpdaterMark {
  private UpdaterMark() {}

  public static void plan(
      Cluster cluster, ClusterSnapshot snapshot, ResourcePlan.Builder<Cluster> plan) {
    String mark = compute(snapshot);
    Map<String, String> annotations =
        Objects.requireNonNullElse(cluster.getMetadata().getAnnotations(), Map.of());
    if (mark.equals(annotations.getOrDefault(InPlaceMarks.UPDATER, ""))) {
      return;
    }
    Map<String, String> next = new TreeMap<>(annotations);
    next.compute(InPlaceMarks.UPDATER, (_, _) -> mark.isEmpty() ? null : mark);
    cluster.getMetadata().setAnnotations(next);
    plan.because(
        new Note(
            ClusterReason.Discovered,
            mark.isEmpty()
                ? "no extension is registered to update the Cluster's Machines in place"
                : "an extension may now update the Cluster's Machines in place instead of replacing them"));
  }

  private static String compute(ClusterSnapshot snapshot) {
    List<String> parts = new ArrayList<>();
    for (ExtensionConfig extension : snapshot.clusterScoped(ExtensionConfig.class)) {
      List<String> handlers = ExtensionRegistry.findHandlers(extension, Hook::isOfUpdates);
      // Each call reads the namespace's labels itself, so a mark in doubt costs only a question.
      if (!handlers.isEmpty()
          && ExtensionRegistry.selects(extension.getSpec().namespaceSelector, snapshot)
              .orElse(true)) {
        parts.add(extension.getMetadata().getName());
        parts.add(ExtensionRegistry.revision(extension));
        parts.addAll(new TreeSet<>(handlers));
      }
    }
    return parts.isEmpty() ? "" : parts.getFirst() + "/" + ChildNames.token(parts.toString());
  }
}
