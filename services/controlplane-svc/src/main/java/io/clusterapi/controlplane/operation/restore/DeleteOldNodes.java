package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.operation.rotation.ResetClientAuthorities;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.RestoredNodes;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that a restored cluster is the snapshot's, and deletes the Nodes whose hosts are gone. */
@ApplicationScoped
class DeleteOldNodes implements OperationHandler {
  private static final String MACHINE = "cluster.x-k8s.io/machine";

  private final WorkloadVisits workload;

  DeleteOldNodes(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return Restores.DELETE_OLD_NODES;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, DeleteOldNodes::delete);
  }

  static OperationResult delete(Visit visit) {
    Request request = visit.request();
    String identity = readIdentity(visit);
    if (!identity.equals(request.text("kubeSystemUID"))) {
      throw OperationFailure.terminal(
          "WrongData",
          "The API server is not running on the snapshot's data: its namespace kube-system has a"
              + " different UID, "
              + identity
              + "; check the new Machine's boot log");
    }
    RestoredNodes restored = visit.connection().restoredNodes();
    List<NodeObservation> nodes = visit.connection().nodes().list();
    Set<String> alive = restored.listHeardAfter(request.json().path("revision").asLong());
    if (nodes.stream().noneMatch(node -> node.controlPlane() && alive.contains(node.name()))) {
      throw OperationFailure.transientProblem(
          "NodeMissing", "the Machine's kubelet has not reported to the API server yet", null);
    }
    if (request.json().path("rotated").asBoolean()) {
      // The snapshot may list authorities that were retired since.
      ResetClientAuthorities.reset(visit);
    }
    // kubeadm has written a new endpoint into its own ConfigMaps, but has skipped the add-ons.
    boolean succeedsOriginal = !request.text("newServer").isEmpty();
    if (succeedsOriginal) {
      visit.connection().kubeProxy().followEndpoint(request.text("newServer"));
    }
    Set<String> machines = Set.copyOf(request.texts("machines"));
    for (NodeObservation node : nodes) {
      String machine = node.annotations().get(MACHINE);
      boolean hostGone =
          succeedsOriginal
              || node.controlPlane()
              || (machine != null && !machines.contains(machine));
      if (hostGone && !alive.contains(node.name())) {
        restored.deleteWithPods(node.name());
      }
    }
    return OperationResult.done();
  }

  /** Silence is normal while the Machine boots. A certificate that is refused is not. */
  private static String readIdentity(Visit visit) {
    try {
      return visit.connection().systemObjects().namespaceUid();
    } catch (WorkloadException e) {
      boolean mistrusted =
          Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
              .anyMatch(GeneralSecurityException.class::isInstance);
      if (mistrusted || e.problem() != WorkloadException.Problem.UNREACHABLE) {
        throw e;
      }
      throw OperationFailure.transientProblem(
          Restores.API_SILENT, "the Machine's API server does not answer yet", e);
    }
  }
}
