package io.clusterapi.aws.lifecycle;

import io.clusterapi.events.Act;
import io.clusterapi.events.BootstrapDesired;
import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.model.infrastructure.aws.AWSManagedCluster;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.managed.ManagedPublishing;
import io.clusterapi.schemas.Topics;
import java.util.List;

/** Maps the kinds of EKS to the records that the core services plan with. */
public final class EksPublishing {
  private EksPublishing() {}

  public static List<Published<?>> rows() {
    return List.of(
        // The endpoint is copied from the control plane together with the failure domains.
        ManagedPublishing.infrastructure(
            AWSManagedCluster.class,
            cluster -> cluster.getStatus() != null && cluster.getStatus().failureDomains != null),
        ManagedPublishing.controlPlane(EksControlPlaneController.KIND),
        new Published<>(
            NodeadmConfig.class,
            Topics.BOOTSTRAP_DESIRED,
            (_, meta, acts) -> BootstrapDesired.newBuilder().setMeta(meta).setActs(acts).build(),
            Topics.BOOTSTRAP_OBSERVED,
            EksPublishing::observed));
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
