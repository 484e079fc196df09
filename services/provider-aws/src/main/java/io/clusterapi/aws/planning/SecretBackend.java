package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;

/** The service that holds a machine's bootstrap data, in numbered chunks with a common prefix. */
public enum SecretBackend {
  /** A secret takes 10,240 bytes with its metadata; this is upstream's chunk size. */
  SECRETS_MANAGER("aws.cluster.x-k8s.io/", "-", 7000, 16),
  /** A parameter of the free tier takes 4,096 characters, and the chunk is in base64. */
  PARAMETER_STORE("/cluster.x-k8s.io/", "/", 3000, 32);

  private final String root;
  private final String separator;
  private final int chunkSize;
  private final int mostChunks;

  SecretBackend(String root, String separator, int chunkSize, int mostChunks) {
    this.root = root;
    this.separator = separator;
    this.chunkSize = chunkSize;
    this.mostChunks = mostChunks;
  }

  static SecretBackend of(AWSMachineSpec spec) {
    return spec.cloudInit != null
            && "ssm-parameter-store".equals(spec.cloudInit.secureSecretsBackend)
        ? PARAMETER_STORE
        : SECRETS_MANAGER;
  }

  /** Data stays where it was first written, even if the machine names another backend later. */
  public static SecretBackend holding(String prefix) {
    return prefix.startsWith(PARAMETER_STORE.root) ? PARAMETER_STORE : SECRETS_MANAGER;
  }

  /** Upstream's IAM policies allow only names with these roots. */
  String prefix(String id) {
    return root + id;
  }

  /** The name of a chunk. */
  public String name(String prefix, Object number) {
    return prefix + separator + number;
  }

  /** The most bytes of a chunk. */
  public int chunkSize() {
    return chunkSize;
  }

  /** The most chunks of one machine. */
  public int mostChunks() {
    return mostChunks;
  }
}
