package io.clusterapi.model.operations;

/** Each selected Cluster has the result in its condition WorkloadsHealthy. */
public class WorkloadCheckStatus extends SafeguardStatus {}
