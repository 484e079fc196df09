package io.clusterapi.maas.cloud;

/**
 * How machines return to MAAS.
 *
 * @param markBroken see {@link MaasSettings#markBroken}
 * @param eraseDisks whether MAAS must erase the disks of a machine that may have run a Node
 */
public record ReleasePolicy(boolean markBroken, boolean eraseDisks) {}
