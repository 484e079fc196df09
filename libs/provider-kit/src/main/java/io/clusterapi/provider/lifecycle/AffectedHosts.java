package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.Controller.Gone;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.Groups;
import io.clusterapi.provider.part.Sighting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;

/** Finds the infrastructure machines that a change concerns. */
final class AffectedHosts<M extends HasMetadata> {
  private final Class<M> type;

  /** By its UID, and by the name of its Machine. */
  private final Index<M, String> hosts;

  AffectedHosts(Class<M> type) {
    this.type = type;
    this.hosts =
        Index.ofMany(type, host -> Arrays.asList(host.getMetadata().getUid(), machineOf(host)));
  }

  boolean includes(M object, Object change) {
    return findKeys(change)
        .map(keys ->
            keys.contains(object.getMetadata().getUid()) || keys.contains(machineOf(object)))
        .orElse(true);
  }

  /** Empty if the change concerns all. */
  Optional<Index.Selection<M, ?>> select(Object change) {
    return findKeys(change).map(hosts::select);
  }

  /** The keys of the hosts that a change concerns; empty if it concerns all. */
  private Optional<List<String>> findKeys(Object change) {
    if (change instanceof Sighting sighting) {
      return Optional.of(List.of(sighting.ownerUid()));
    }
    if (change instanceof MachineDesired desired) {
      return Optional.of(List.of(desired.getMeta().getName()));
    }
    if (change instanceof MachineObserved observed) {
      return Optional.of(List.of(observed.getMeta().getName()));
    }
    if (change instanceof Gone gone && gone.kind().equals("Machine")) {
      return Optional.of(List.of(gone.name()));
    }
    boolean ofAll =
        change instanceof SpecificRecord
            ? change instanceof ClusterDesired
                || change instanceof ClusterObserved
                || change instanceof ResourceChanged
            : !type.isInstance(change) && !isOfOtherWorkers(change);
    return ofAll ? Optional.empty() : Optional.of(List.of());
  }

  /** A pool, the machine of a pool, or a bootstrap configuration. */
  private static boolean isOfOtherWorkers(Object change) {
    return change instanceof HasMetadata object
        && (object.getKind().contains("MachinePool")
            || object.getApiVersion().startsWith(Groups.BOOTSTRAP + "/"));
  }

  private static String machineOf(HasMetadata host) {
    return Marks.owner(host, "Machine")
        .map(OwnerReference::getName)
        .orElse(host.getMetadata().getName());
  }
}
