package io.clusterapi.cluster.planning.preflight;

import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.model.operations.UpgradeRisk;
import io.clusterapi.workload.survey.Survey;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds Nodes whose container runtime the target version does not support. That only warns, because
 * a new Machine gets its runtime from its image.
 */
public final class ContainerRuntimes {
  private static final Pattern CONTAINERD_1 = Pattern.compile("containerd://v?1\\..*");
  private static final int FIRST_MINOR_WITHOUT_CONTAINERD_1 = 38;

  private ContainerRuntimes() {}

  public static List<UpgradeFinding> judge(String target, List<Survey.Kubelet> kubelets) {
    List<Survey.Kubelet> old =
        kubelets.stream().filter(one -> CONTAINERD_1.matcher(one.runtime()).matches()).toList();
    if (old.isEmpty() || Versions.minor(target) < FIRST_MINOR_WITHOUT_CONTAINERD_1) {
      return List.of();
    }
    return List.of(
        UpgradeRisk.SKEW.warning(
            "Node " + old.getFirst().node(),
            ("Support for containerd 1.x ends with Kubernetes v1.%d, but %d of %d Nodes still run"
                    + " containerd 1.x (for example, %s)")
                .formatted(
                    FIRST_MINOR_WITHOUT_CONTAINERD_1,
                    old.size(),
                    kubelets.size(),
                    old.getFirst().runtime()),
            "Use images with containerd 2.0 or later. Before an in-place update, upgrade"
                + " containerd on the Nodes"));
  }
}
