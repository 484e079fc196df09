package io.clusterapi.cluster.planning;

/**
 * What the operation for a Cluster's topology is asked. It reads everything else when it runs.
 *
 * @param state what the topology was planned from; another one asks for another operation
 * @param generation of the Cluster
 * @param because why it is applied, for the event stream
 */
public record TopologyRequest(
    String namespace, String cluster, TopologyState state, long generation, String because) {}
