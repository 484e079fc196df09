package io.clusterapi.cluster.history;

/** One object in the history of a cluster's name. */
public record ObjectKey(String namespace, String cluster, String uid) {}
