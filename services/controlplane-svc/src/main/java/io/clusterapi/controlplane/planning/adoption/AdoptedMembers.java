package io.clusterapi.controlplane.planning.adoption;

import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.UpToDate;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.RunningSpec;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.HostAdopter.Write;
import io.clusterapi.loop.plan.MachineNames;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigStatus;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.model.move.YoungerHost;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;

/** Gives each adopted host of a control plane its template and its KubeadmConfig. */
public final class AdoptedMembers {

  private AdoptedMembers() {}

  public static YoungerHost chooseTemplate(YoungerHost host, ClusterSnapshot snapshot) {
    return host.node().controlPlane()
        ? host.withTemplate(UpToDate.wantedTemplate(assumeSpec(host, snapshot)))
        : host;
  }

  public static List<Write> plan(HostAdoption adoption, ClusterSnapshot snapshot) {
    List<Write> writes = new ArrayList<>();
    for (YoungerHost host : adoption.hosts()) {
      if (host.node().controlPlane()
          && snapshot.named(KubeadmConfig.class, host.name()).isEmpty()) {
        writes.add(Write.of(config(host, snapshot), null));
      }
    }
    for (KubeadmControlPlane controlPlane : snapshot.all(KubeadmControlPlane.class)) {
      ControlPlaneMemory memory = memory(controlPlane, snapshot);
      writes.add(
          Write.of(
              controlPlane,
              memory
                  .withEtcd(null)
                  .withConfigMapSynced(null)
                  .withNextOrdinal(
                      MachineNames.ordinalAfterRestore(memory.nextOrdinal(), snapshot.now()))));
    }
    return writes;
  }

  /** The host has booted, so the configuration gets no data. Later edits are compared with it. */
  private static KubeadmConfig config(YoungerHost host, ClusterSnapshot snapshot) {
    KubeadmConfig config =
        MachineConfigs.config(assumeSpec(host, snapshot), snapshot.cluster(), host.name(), false);
    config.getMetadata().setUid(host.uidOf(config.getKind()));
    Metadata.setAnnotation(config, Labels.KUBERNETES_VERSION, host.placement().version());
    // As the control plane's own, it would count as the request for a new Machine.
    config
        .getMetadata()
        .setOwnerReferences(
            List.of(
                Metadata.controllerReference(
                    HasMetadata.getApiVersion(Machine.class),
                    "Machine",
                    host.name(),
                    host.placement().machineUid())));
    config.setStatus(new KubeadmConfigStatus());
    config.getStatus().dataSecretName = host.name();
    config.getStatus().initialization = new KubeadmConfigStatus.Initialization();
    config.getStatus().initialization.dataSecretCreated = true;
    return config;
  }

  /** Only its version can show that a host has an edit which had not run at the backup. */
  private static KubeadmControlPlane assumeSpec(YoungerHost host, ClusterSnapshot snapshot) {
    KubeadmControlPlane declared =
        snapshot.all(KubeadmControlPlane.class).stream()
            .findFirst()
            .orElseThrow(() ->
                new Refused(
                    "the cluster restored from the backup has no KubeadmControlPlane. Use a newer backup"));
    RunningSpec running = memory(declared, snapshot).running();
    String version = declared.getSpec().version;
    return running == null
            || (!running.version().equals(version)
                && host.node().versionAs(version).equals(version))
        ? declared
        : running.applyTo(declared);
  }

  private static ControlPlaneMemory memory(
      KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    return snapshot
        .memory(controlPlane, ControlPlaneMemory.class)
        .orElse(ControlPlaneMemory.NOTHING);
  }
}
