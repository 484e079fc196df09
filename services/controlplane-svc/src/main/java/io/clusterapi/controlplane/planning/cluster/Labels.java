package io.clusterapi.controlplane.planning.cluster;

import io.clusterapi.model.operations.CertificateRenewal;

/** Labels, annotations and finalizers of control planes and bootstrap; upstream's names. */
public final class Labels {
  public static final String CLUSTER = "cluster.x-k8s.io/cluster-name";
  public static final String CONTROL_PLANE = "cluster.x-k8s.io/control-plane";
  public static final String CONTROL_PLANE_NAME = "cluster.x-k8s.io/control-plane-name";

  public static final String PAUSED = "cluster.x-k8s.io/paused";
  public static final String DELETE_MACHINE = "cluster.x-k8s.io/delete-machine";
  public static final String REMEDIATE_MACHINE = "cluster.x-k8s.io/remediate-machine";
  public static final String PRE_TERMINATE_HOOKS =
      "pre-terminate.delete.hook.machine.cluster.x-k8s.io";

  /** Holds a Machine's deletion until its etcd member is removed. */
  public static final String KCP_HOOK = PRE_TERMINATE_HOOKS + "/kcp-cleanup";

  public static final String CLONED_FROM_NAME = "cluster.x-k8s.io/cloned-from-name";
  public static final String CLONED_FROM_KIND = "cluster.x-k8s.io/cloned-from-groupkind";

  /** On a Machine: template its infrastructure machine came from, as {@code Kind.group/name}. */
  public static final String INFRASTRUCTURE_TEMPLATE =
      "machine.cluster.x-k8s.io/infrastructure-template";

  /**
   * On a KubeadmConfig: the version of its Machine. With it, the bootstrap data is rendered in the
   * transaction that requests the Machine, before the Machine's first record arrives.
   */
  public static final String KUBERNETES_VERSION = "bootstrap.cluster.x-k8s.io/kubernetes-version";

  /** On a control plane: an unhealthy Machine was deleted, and its replacement is to be made. */
  public static final String REMEDIATION_IN_PROGRESS =
      "controlplane.cluster.x-k8s.io/remediation-in-progress";

  /** On a Machine: the unhealthy Machine that it replaces. */
  public static final String REMEDIATION_FOR = "controlplane.cluster.x-k8s.io/remediation-for";

  /** On a KubeadmConfig or Machine: when the certificates on its host expire, in RFC 3339. */
  public static final String CERTIFICATES_EXPIRY = CertificateRenewal.EXPIRY;

  /** On a control plane: the user manages CoreDNS. */
  public static final String SKIP_COREDNS = "controlplane.cluster.x-k8s.io/skip-coredns";

  /** On a control plane: the user manages kube-proxy. */
  public static final String SKIP_KUBE_PROXY = "controlplane.cluster.x-k8s.io/skip-kube-proxy";

  public static final String KCP_FINALIZER = "kubeadm.controlplane.cluster.x-k8s.io";

  private Labels() {}
}
