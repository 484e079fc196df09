package io.clusterapi.topology.plan;

/**
 * What a topology wants of the Machines of its control plane, one MachineDeployment or one
 * MachinePool.
 *
 * @param object its kind and name
 * @param token stands for its fields at the end of the change, so it stays through the steps of an
 *     upgrade
 * @param pending whether the stored object still differs from that
 * @param kept whether the hold has kept the difference back
 * @param stored the target that its owner will report for the stored object; null for a foreign
 *     kind, which reports none
 * @param version the Kubernetes version to which it upgrades; else null
 */
public record PartRollout(
    String object,
    String token,
    boolean pending,
    boolean kept,
    String stored,
    int machines,
    String version) {
  /** Tells these tokens from those of the owners. */
  public static final String PREFIX = "topology-";
}
