package io.clusterapi.clusterctl.validate;

import java.time.Duration;

/**
 * The options of a validation.
 *
 * @param storageClass empty for the cluster's default
 * @param timeout for each wait
 */
public record ValidationRequest(
    String image,
    String storageClass,
    boolean volume,
    boolean loadBalancer,
    int maxNodes,
    Duration timeout) {}
