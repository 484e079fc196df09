package io.clusterapi.docker.cloud;

/**
 * What the operator has chosen for all containers.
 *
 * @param pull whether the engine may pull a missing image
 * @param nodeImage the image of a machine, where {@code {version}} stands for its version
 * @param loadBalancerImage the image with HAProxy
 * @param addresses the range from which each cluster's network gets a /24
 */
public record DockerSettings(
    boolean pull, String nodeImage, String loadBalancerImage, Subnet addresses) {}
