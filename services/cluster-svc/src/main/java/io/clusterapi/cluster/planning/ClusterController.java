package io.clusterapi.cluster.planning;

import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.core.APIEndpoint;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterStatus;
import io.clusterapi.model.core.FailureDomain;
import io.clusterapi.planning.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One Cluster: takes over what infrastructure and control plane report, keeps the link to the
 * workload cluster, and walks through deletion stage by stage (workers, control plane,
 * infrastructure).
 */
public final class ClusterController implements Controller<Cluster> {
  public static final String FINALIZER = "cluster.cluster.x-k8s.io";
  static final String PAUSED = "cluster.x-k8s.io/paused";

  /** Name of the interest that keeps the link to the workload cluster. */
  public static final String WORKLOAD = "workload";

  @Override
  public Class<Cluster> type() {
    return Cluster.class;
  }

  @Override
  public boolean isAffectedBy(Cluster cluster, Object change) {
    if (change instanceof MachineDeploymentDesired) {
      return cluster.getSpec().topology != null;
    }
    return !(change instanceof NodeObserved);
  }

  @Override
  public ResourcePlan<Cluster> plan(Cluster cluster, ClusterSnapshot snapshot) {
    ResourcePlan.Builder<Cluster> plan = ResourcePlan.of(cluster);
    if (cluster.getStatus() == null) {
      cluster.setStatus(new ClusterStatus());
    }
    boolean deleting = cluster.getMetadata().getDeletionTimestamp() != null;
    ClusterMemory memory =
        snapshot.memory(cluster, ClusterMemory.class).orElse(ClusterMemory.NOTHING);
    if (!isPaused(cluster)) {
      memory = TopologyStep.plan(cluster, snapshot, memory, plan);
    }
    ClusterSummary summary = ClusterSummary.of(cluster, snapshot);
    if (!deleting) {
      finalizer(cluster, true);
    }
    if (isPaused(cluster)) {
      watchRequest(cluster, summary, plan);
      ClusterConditions.paused(cluster, snapshot.now());
      return plan.build();
    }
    memory = memory.seen(summary.controlPlaneExists(), summary.infrastructureExists());
    if (waitsForClass(cluster) && !deleting) {
      ClusterConditions.pending(cluster, snapshot.now());
      plan.effect(new Effect.Remember(cluster, memory));
      return plan.build();
    }
    infrastructure(cluster, summary, plan);
    controlPlane(cluster, summary, plan);
    // With the endpoint that was just taken over: another one would be another link.
    watchRequest(cluster, summary, plan);
    counts(cluster, summary);
    TopologyStep.upgradePlans(cluster, memory);
    if (deleting && !TopologyStep.isBusy(cluster, snapshot)) {
      memory = ClusterDeletion.plan(cluster, summary, memory, plan);
    }
    ClusterConditions.compute(cluster, summary, plan);
    plan.effect(new Effect.Remember(cluster, memory));
    return plan.build();
  }

  /** Without a class nobody knows what the Cluster will refer to. */
  private static boolean waitsForClass(Cluster cluster) {
    return cluster.getSpec().topology != null
        && (cluster.getSpec().infrastructureRef == null
            || cluster.getSpec().controlPlaneRef == null);
  }

  static boolean isPaused(Cluster cluster) {
    return Boolean.TRUE.equals(cluster.getSpec().paused)
        || (cluster.getMetadata().getAnnotations() != null
            && cluster.getMetadata().getAnnotations().containsKey(PAUSED));
  }

  static void finalizer(Cluster cluster, boolean wanted) {
    List<String> finalizers =
        new ArrayList<>(
            cluster.getMetadata().getFinalizers() == null
                ? List.of()
                : cluster.getMetadata().getFinalizers());
    finalizers.remove(FINALIZER);
    if (wanted) {
      finalizers.add(FINALIZER);
    }
    cluster.getMetadata().setFinalizers(finalizers);
  }

  /** The link is wanted from the kubeconfig's birth until the control plane's end. */
  private static void watchRequest(
      Cluster cluster, ClusterSummary summary, ResourcePlan.Builder<Cluster> plan) {
    // Without a control plane object, the user provides the kubeconfig of control-plane Machines
    // under the usual name. Without it nobody would see their Nodes, and the cluster would never
    // count as initialized.
    Optional<String> kubeconfig =
        cluster.getSpec().controlPlaneRef == null
            ? Optional.of(cluster.getMetadata().getName() + "-kubeconfig")
                .filter(name -> isValid(cluster.getSpec().controlPlaneEndpoint))
            : summary.controlPlane().map(ControlPlaneObserved::getKubeconfigSecret);
    kubeconfig
        .filter(secret -> !secret.isEmpty())
        .ifPresent(
            secret ->
                plan.effect(
                    new Effect.Observe(
                        cluster.getMetadata().getUid(),
                        WORKLOAD,
                        new WorkloadWatchRequest(secret, endpointText(cluster), summary.known()))));
  }

  private static String endpointText(Cluster cluster) {
    APIEndpoint endpoint = cluster.getSpec().controlPlaneEndpoint;
    return endpoint == null ? "" : endpoint.host + ":" + endpoint.port;
  }

  private static void infrastructure(
      Cluster cluster, ClusterSummary summary, ResourcePlan.Builder<Cluster> plan) {
    ClusterStatus.Initialization done = initialization(cluster);
    if (cluster.getSpec().infrastructureRef == null) {
      done.infrastructureProvisioned = true;
      return;
    }
    summary
        .infrastructure()
        .ifPresent(
            infra -> {
              takeEndpoint(cluster, infra.getControlPlaneEndpoint(), plan);
              takeFailureDomains(cluster, infra);
              if (infra.getProvisioned() && !Boolean.TRUE.equals(done.infrastructureProvisioned)) {
                done.infrastructureProvisioned = true;
                plan.because(
                    Note.of(
                        ClusterReason.InfrastructureReady,
                        "%s %s is provisioned",
                        infra.getMeta().getKind(),
                        infra.getMeta().getName()));
              }
            });
  }

  private static void controlPlane(
      Cluster cluster, ClusterSummary summary, ResourcePlan.Builder<Cluster> plan) {
    ClusterStatus.Initialization done = initialization(cluster);
    if (Boolean.TRUE.equals(done.controlPlaneInitialized)) {
      return;
    }
    summary
        .controlPlane()
        .ifPresent(control -> takeEndpoint(cluster, control.getControlPlaneEndpoint(), plan));
    boolean initialized =
        cluster.getSpec().controlPlaneRef == null
            ? summary.workers().map(WorkersObserved::getControlPlaneMachineHasNode).orElse(false)
            : summary.controlPlane().map(ControlPlaneObserved::getInitialized).orElse(false);
    if (initialized) {
      done.controlPlaneInitialized = true;
      plan.because(
          new Note(ClusterReason.ControlPlaneInitialized, "the control plane answers requests"));
    }
  }

  private static void takeEndpoint(
      Cluster cluster, Endpoint endpoint, ResourcePlan.Builder<Cluster> plan) {
    if (isValid(cluster.getSpec().controlPlaneEndpoint)
        || endpoint == null
        || endpoint.getHost().isEmpty()
        || endpoint.getPort() == 0) {
      return;
    }
    APIEndpoint copy = new APIEndpoint();
    copy.host = endpoint.getHost();
    copy.port = endpoint.getPort();
    cluster.getSpec().controlPlaneEndpoint = copy;
    plan.because(
        Note.of(
            ClusterReason.EndpointKnown,
            "the API server will answer at %s:%d",
            copy.host,
            copy.port));
  }

  static boolean isValid(APIEndpoint endpoint) {
    return endpoint != null
        && endpoint.host != null
        && !endpoint.host.isEmpty()
        && endpoint.port != null
        && endpoint.port > 0;
  }

  private static void takeFailureDomains(Cluster cluster, InfraClusterObserved infra) {
    if (infra.getFailureDomains().isEmpty()) {
      if (infra.getProvisioned()) {
        // Machines would be asked for in one that no longer exists.
        cluster.getStatus().failureDomains = null;
      }
      return;
    }
    cluster.getStatus().failureDomains =
        infra.getFailureDomains().stream()
            .map(
                domain -> {
                  FailureDomain copy = new FailureDomain();
                  copy.name = domain.getName();
                  copy.controlPlane = domain.getControlPlane();
                  copy.attributes =
                      domain.getAttributes().isEmpty() ? null : domain.getAttributes();
                  return copy;
                })
            .toList();
  }

  private static void counts(Cluster cluster, ClusterSummary summary) {
    summary
        .controlPlane()
        .ifPresent(
            control -> {
              ClusterStatus.ControlPlane counts = new ClusterStatus.ControlPlane();
              counts.desiredReplicas = control.getCounts().getDesired();
              counts.replicas = control.getCounts().getReplicas();
              counts.readyReplicas = control.getCounts().getReady();
              counts.availableReplicas = control.getCounts().getAvailable();
              counts.upToDateReplicas = control.getCounts().getUpToDate();
              cluster.getStatus().controlPlane = counts;
            });
    summary
        .workers()
        .ifPresent(
            workers -> {
              ClusterStatus.Workers counts = new ClusterStatus.Workers();
              counts.desiredReplicas = workers.getWorkers().getDesired();
              counts.replicas = workers.getWorkers().getReplicas();
              counts.readyReplicas = workers.getWorkers().getReady();
              counts.availableReplicas = workers.getWorkers().getAvailable();
              counts.upToDateReplicas = workers.getWorkers().getUpToDate();
              cluster.getStatus().workers = counts;
            });
  }

  static ClusterStatus.Initialization initialization(Cluster cluster) {
    if (cluster.getStatus().initialization == null) {
      cluster.getStatus().initialization = new ClusterStatus.Initialization();
      cluster.getStatus().initialization.infrastructureProvisioned = false;
      cluster.getStatus().initialization.controlPlaneInitialized = false;
    }
    return cluster.getStatus().initialization;
  }
}
