package io.clusterapi.provider.part;

/**
 * What a failed try to create a part knows of its resource.
 *
 * @param id the identifier that the cloud has given; null if there is none
 * @param mayExist whether a call may have created the resource
 */
public record CreationProgress(String id, boolean mayExist) {}
