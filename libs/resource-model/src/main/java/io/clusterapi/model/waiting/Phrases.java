package io.clusterapi.model.waiting;

import java.util.regex.Pattern;

/**
 * Words by which {@link Waits} recognizes a cause that has no reason of its own, because its
 * condition keeps upstream's reasons. Older services write them too, so they must not change.
 */
public final class Phrases {
  /** In a control plane's Available. */
  public static final String NO_HOST = "The hosts of all control-plane Machines are gone";

  /** In a control plane's RollingOut, while its spec has an older version than it runs. */
  public static final String NO_WAY_BACK = "etcd has no way back";

  /** In a control plane's RollingOut, while the snapshot before an upgrade is missing. */
  public static final String BEFORE_UPGRADE = "spec.beforeUpgrade of EtcdSnapshotSchedule";

  /** In an EtcdRestore that has checked all it can until the spec has its version. */
  public static final String AWAITS_VERSION = "Waiting until KubeadmControlPlane";

  /** Begins a Machine's UpToDate if only the version of its kubelet differs. */
  public static final String OTHER_KUBELET = "* Node.status.nodeInfo.kubeletVersion ";

  /** In ScalingUp and ScalingDown, as upstream has it. */
  static final String BLOCKED = "is blocked because";

  /** In a Machine's NodeReady. Kubelets pass it on from containerd and CRI-O. */
  static final String NO_NETWORK = "NetworkPluginNotReady";

  /** In a Cluster's RemoteConnectionProbe. */
  static final String EXPIRED = "the server's certificate has expired";

  /** Begins a control plane's CertificatesAvailable while nothing is wrong. */
  public static final String GENERATING = "Generating ";

  /** Begins TopologyReconciled while a lifecycle hook holds the Cluster. */
  static final Pattern HOOK = Pattern.compile("(Before|After)\\w+: ");

  private Phrases() {}
}
