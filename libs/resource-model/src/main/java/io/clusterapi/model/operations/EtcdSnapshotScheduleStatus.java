package io.clusterapi.model.operations;

/** Whether the schedule can run. */
public class EtcdSnapshotScheduleStatus extends SafeguardStatus {}
