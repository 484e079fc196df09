package io.clusterapi.bridge.planning;

/** A version of upstream's contract between the core and a provider, the newest first. */
public enum Contract {
  V1BETA2("cluster.x-k8s.io/v1beta2"),
  V1BETA1("cluster.x-k8s.io/v1beta1");

  private final String label;

  Contract(String label) {
    this.label = label;
  }

  /** The label of a CRD that lists the API versions which fulfil this contract. */
  public String label() {
    return label;
  }
}
