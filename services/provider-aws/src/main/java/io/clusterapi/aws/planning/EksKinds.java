package io.clusterapi.aws.planning;

import io.clusterapi.provider.managed.KubeconfigRenewal;

/** The kinds of parts of an EKS cluster, and the keys of those that it has once. */
public final class EksKinds {
  public static final String ROLE = "aws/iam-role";

  /** A role that the provider makes. */
  public static final String OWN_ROLE = "aws/own-iam-role";

  /** The check that the cluster's name in EKS is free. */
  public static final String FREE_NAME = "free-eks-name";

  public static final String CLUSTER = "aws/eks-cluster";
  public static final String SETTINGS = "aws/eks-settings";
  public static final String KUBECONFIG = "aws/eks-kubeconfig";
  public static final String ADDON = "aws/eks-addon";
  public static final String ACCESS_ENTRY = "aws/eks-access-entry";
  public static final String POD_IDENTITY = "aws/eks-pod-identity";
  public static final String NODE_ROLE = "aws/eks-node-role";
  public static final String WORKLOAD = "aws/eks-workload";
  public static final String OIDC_PROVIDER = "aws/oidc-provider";
  public static final String IDENTITY_PROVIDER = "aws/eks-identity-provider";
  public static final String NODEADM = "aws/nodeadm-data";

  public static final String KEY_ROLE = "role";
  public static final String KEY_OWN_ROLE = "own-role";

  /** The identifier of this part is the cluster's name in EKS. */
  public static final String KEY_CLUSTER = "eks-cluster";

  public static final String KEY_SETTINGS = "eks-settings";
  public static final String KEY_KUBECONFIG = KubeconfigRenewal.KEY;
  public static final String KEY_USER_KUBECONFIG = "user-kubeconfig";
  public static final String KEY_WORKLOAD = "kube-system";
  public static final String KEY_OIDC_PROVIDER = "oidc-provider";

  private EksKinds() {}
}
