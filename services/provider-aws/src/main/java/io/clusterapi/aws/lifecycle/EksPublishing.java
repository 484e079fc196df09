package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.events.Act;
import io.clusterapi.events.BootstrapDesired;
import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.model.infrastructure.aws.AWSManagedCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneStatus;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.InfraPublishing;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.schemas.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Maps the kinds of EKS to the records that the core services plan with. */
public final class EksPublishing {
  private EksPublishing() {}

  public static List<Published<?>> rows() {
    Published<AWSManagedCluster> cluster = InfraPublishing.cluster(AWSManagedCluster.class, "aws");
    return List.of(
        new Published<>(
            AWSManagedCluster.class,
            cluster.desiredTopic(),
            cluster.desired(),
            cluster.observedTopic(),
            (object, meta, acts) ->
                InfraClusterObserved.newBuilder(
                        (InfraClusterObserved) cluster.observed().map(object, meta, acts))
                    .setControlPlaneEndpoint(endpoint(object))
                    .build()),
        new Published<>(
            AWSManagedControlPlane.class,
            Topics.CONTROLPLANE_DESIRED,
            (plane, meta, acts) ->
                ControlPlaneDesired.newBuilder()
                    .setMeta(meta)
                    .setActs(acts)
                    .setReplicas(0)
                    .setVersion(normalize(plane.getSpec().version))
                    .build(),
            Topics.CONTROLPLANE_OBSERVED,
            EksPublishing::observed),
        new Published<>(
            NodeadmConfig.class,
            Topics.BOOTSTRAP_DESIRED,
            (config, meta, acts) ->
                BootstrapDesired.newBuilder().setMeta(meta).setActs(acts).build(),
            Topics.BOOTSTRAP_OBSERVED,
            EksPublishing::observed));
  }

  /**
   * Null until the endpoint is that of EKS. A Cluster keeps the first one that it hears of, so it
   * must not hear of a declared one.
   */
  static Endpoint endpoint(AWSManagedControlPlane plane) {
    return plane.getStatus() != null && Boolean.TRUE.equals(plane.getStatus().initialized)
        ? InfraContract.endpoint(plane)
        : null;
  }

  /** The endpoint is copied from the control plane together with the failure domains. */
  private static Endpoint endpoint(AWSManagedCluster cluster) {
    return cluster.getStatus() != null && cluster.getStatus().failureDomains != null
        ? InfraContract.endpoint(cluster)
        : null;
  }

  /** A version with v and a patch number; empty for none. */
  static String normalize(String version) {
    return version == null
        ? ""
        : version.replaceFirst("^v?", "v").replaceFirst("^v[0-9]+\\.[0-9]+$", "$0.0");
  }

  private static ControlPlaneObserved observed(
      AWSManagedControlPlane plane, Meta meta, List<Act> acts) {
    AWSManagedControlPlaneStatus status =
        Objects.requireNonNullElseGet(plane.getStatus(), AWSManagedControlPlaneStatus::new);
    boolean ready = Boolean.TRUE.equals(status.ready);
    List<Condition> own = InfraContract.conditions(plane);
    List<Condition> conditions = new ArrayList<>(own);
    // A failed add-on or a running update does not make the API server unavailable.
    String source =
        ready && meta.getDeletedAt() == null ? EksReporting.CONTROL_PLANE : V1Beta1Conditions.READY;
    copy(own, source, "Available").ifPresent(conditions::add);
    copy(own, source, "Initialized").filter(any -> !ready).ifPresent(conditions::add);
    copy(own, EksReporting.UPDATING, "RollingOut")
        .map(
            updating ->
                Condition.newBuilder(updating).setMessage("EKS updates the control plane").build())
        .ifPresent(conditions::add);
    return ControlPlaneObserved.newBuilder()
        .setMeta(meta)
        .setActs(acts)
        .setInitialized(ready)
        .setKubeconfigSecret(
            Boolean.TRUE.equals(status.initialized)
                ? meta.getCluster() + "-" + EksKinds.KEY_KUBECONFIG
                : "")
        .setCounts(ReplicaCounts.newBuilder().build())
        .setVersion(normalize(status.version))
        .setControlPlaneEndpoint(endpoint(plane))
        .setConditions(conditions)
        .build();
  }

  private static Optional<Condition> copy(List<Condition> conditions, String from, String to) {
    return conditions.stream()
        .filter(condition -> condition.getType().equals(from))
        .findFirst()
        .map(
            found ->
                Condition.newBuilder(found)
                    .setType(to)
                    .setReason(found.getStatus() == ConditionStatus.TRUE ? to : found.getReason())
                    .build());
  }

  private static BootstrapObserved observed(NodeadmConfig config, Meta meta, List<Act> acts) {
    String secret = config.getStatus() == null ? null : config.getStatus().dataSecretName;
    return BootstrapObserved.newBuilder()
        .setMeta(meta)
        .setActs(acts)
        .setDataSecretName(secret == null ? "" : secret)
        .setDataSecretCreated(secret != null)
        .setConditions(InfraContract.conditions(config))
        .build();
  }
}
