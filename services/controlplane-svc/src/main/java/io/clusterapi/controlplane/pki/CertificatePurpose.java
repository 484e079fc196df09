package io.clusterapi.controlplane.pki;

import io.clusterapi.model.operations.CredentialRotationSpec;

/** The purpose of a cluster's certificate Secret, whose name is {@code <cluster>-<suffix>}. */
public enum CertificatePurpose {
  CLUSTER_CA("ca", "kubernetes", "ca.crt", "ca.key"),
  ETCD_CA("etcd", "etcd-ca", "etcd/ca.crt", "etcd/ca.key"),
  FRONT_PROXY_CA("proxy", "front-proxy-ca", "front-proxy-ca.crt", "front-proxy-ca.key"),
  SERVICE_ACCOUNT("sa", "", "sa.pub", "sa.key"),
  /** Only with external etcd, and then supplied by the user; its files are named in the spec. */
  API_SERVER_ETCD_CLIENT("apiserver-etcd-client", "", "", "");

  private final String suffix;
  private final String commonName;
  private final String certificateFile;
  private final String keyFile;

  CertificatePurpose(String suffix, String commonName, String certificateFile, String keyFile) {
    this.suffix = suffix;
    this.commonName = commonName;
    this.certificateFile = certificateFile;
    this.keyFile = keyFile;
  }

  /** The purpose of one of a CredentialRotation's targets. */
  public static CertificatePurpose ofTarget(String target) {
    return switch (target) {
      case CredentialRotationSpec.CLUSTER_CA -> CLUSTER_CA;
      case CredentialRotationSpec.ETCD_CA -> ETCD_CA;
      case CredentialRotationSpec.FRONT_PROXY_CA -> FRONT_PROXY_CA;
      case CredentialRotationSpec.SERVICE_ACCOUNT_KEY -> SERVICE_ACCOUNT;
      default -> throw new IllegalArgumentException(target + " is not a rotation target");
    };
  }

  public String suffix() {
    return suffix;
  }

  public String secretName(String clusterName) {
    return clusterName + "-" + suffix;
  }

  /** Subject of a generated authority, as kubeadm names it; empty for other purposes. */
  public String commonName() {
    return commonName;
  }

  /** Path below kubeadm's certificatesDir. */
  public String certificateFile() {
    return certificateFile;
  }

  /** Path below kubeadm's certificatesDir. */
  public String keyFile() {
    return keyFile;
  }
}
