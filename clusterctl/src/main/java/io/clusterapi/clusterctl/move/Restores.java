package io.clusterapi.clusterctl.move;

import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.model.move.MovingObjects;
import java.util.List;

/**
 * Finds running restores. A move would halt them, since it stops whole namespaces on both sides.
 */
final class Restores {
  private Restores() {}

  /** A refusal for each restore that runs in these namespaces. One from a backup does not run. */
  static List<String> problems(PlaneObjects objects, List<String> namespaces) {
    return objects
        .contents(entry ->
            entry.kind().equals("EtcdRestore")
                && namespaces.contains(entry.namespace())
                && !entry.arrived())
        .stream()
        .filter(OperationObjects::isRunningRestore)
        .map(restore ->
            ("%s is still running in %s.\nWait until it has finished: a move stops all"
                    + " reconciliation in the namespace.")
                .formatted(MovingObjects.key(restore), objects.plane().name()))
        .toList();
  }
}
