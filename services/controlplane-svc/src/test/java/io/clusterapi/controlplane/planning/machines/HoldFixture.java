package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.loop.testing.Permits;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** A control plane of three Machines, with the edits and permits that tests of holds need. */
abstract class HoldFixture {
  final FakeCluster cluster = new FakeCluster(3);

  void declare(String version, String template) {
    cluster.change(spec -> {
      spec.version = version;
      spec.machineTemplate.spec.infrastructureRef.name = template;
      spec.kubeadmConfigSpec = new KubeadmConfigSpec();
      spec.kubeadmConfigSpec.preKubeadmCommands = List.of(template);
    });
    cluster.play();
  }

  List<String> running() {
    return cluster.machines.values().stream()
        .map(machine ->
            "%s %s %s"
                .formatted(
                    machine.asked.getVersion(),
                    machine.asked.getInfrastructureTemplate().getName(),
                    cluster
                        .table
                        .named(KubeadmConfig.class, machine.name())
                        .orElseThrow()
                        .getSpec()
                        .preKubeadmCommands))
        .toList();
  }

  void tell(ClusterRollout state) {
    cluster.table.see("Cluster", "c1", Permits.record(cluster.table, state));
    cluster.play();
  }

  RolloutReport report() {
    return Permits.report(cluster.controlPlane());
  }

  Condition rollingOut() {
    return Conditions.get(cluster.controlPlane().getStatus().conditions, "RollingOut")
        .orElseThrow();
  }
}
