package io.clusterapi.loop.plan;

import io.clusterapi.planning.MachineChange;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * Tells which Machines the controller of a kind would create, replace and delete until an object is
 * as proposed. It is pure, and calls the controller's own rules (ADR 0040).
 */
public interface MachineForecast<T extends HasMetadata> {
  Class<T> type();

  /**
   * @param proposed the object as the API would store it; a copy that may be changed
   * @param snapshot the cluster as it is stored, without the proposal and without observations
   */
  List<MachineChange> forecast(T proposed, ClusterSnapshot snapshot);
}
