cluster-svc:
  capi_cluster_end_of_life_timestamp_seconds:
    labels: [cluster_namespace, cluster_name, version]
  capi_cluster_image_missing:
    labels: [cluster_namespace, cluster_name, version]
  capi_cluster_oldest_image_timestamp_seconds:
    labels: [cluster_namespace, cluster_name, version]
  capi_cluster_oldest_machine_timestamp_seconds:
    labels: [cluster_namespace, cluster_name, version]
  capi_cluster_overdue:
    labels: [cluster_namespace, cluster_name, state, cause]
  capi_cluster_waiting:
    labels: [cluster_namespace, cluster_name, state, cause]
  capi_clusters:
    labels: [cluster_namespace, cluster_name, state, cause]
  capi_clusters_unread: {}
  capi_fence_unmarked_clusters: {}
  capi_links_postponed_total: {}
  capi_links_waiting: {}
  capi_rollout_clusters:
    labels: [policy_namespace, policy_name, stage, state]
  capi_rollout_stalled:
    labels: [policy_namespace, policy_name, stage, state]
  capi_topology_plans_total: {}
controlplane-svc:
  capi_certificate_end_timestamp_seconds:
    labels: [cluster_namespace, cluster_name, certificate]
  capi_etcd_snapshot_age_seconds:
    labels: [cluster_namespace, cluster_name]
  capi_etcd_snapshot_failed:
    labels: [cluster_namespace, cluster_name]
  capi_etcd_snapshot_late:
    labels: [cluster_namespace, cluster_name]
  capi_pki_keys_ready: {}
  capi_plane_backup_age_seconds: {}
  capi_plane_backup_failed: {}
  capi_plane_backup_interval_seconds: {}
gateway:
  capi_api_request_duration_seconds:
    labels: [verb]
  capi_api_requests_total:
    labels: [verb, code]
  capi_audit_lost_total: {}
  capi_dlq_records_total: {}
  capi_mirror_copied_total: {}
  capi_mirror_failures_total: {}
  capi_mirror_skipped_total: {}
  capi_service_expected:
    labels: [deployment]
libs:
  capi_conditions_waiting_total: {}
  capi_database_went_back: {}
  capi_disk_free_bytes: {}
  capi_dlq_records_total: {}
  capi_health_troubles: {}
  capi_heap_short: {}
  capi_history_lag: {}
  capi_kafka_foreign_records_total: {}
  capi_kafka_recovering: {}
  capi_lanes_waiting: {}
  capi_leading: {}
  capi_move_namespaces: {}
  capi_operations_in_flight: {}
  capi_partitions: {}
  capi_plane_certificate_end_timestamp_seconds:
    labels: [certificate]
  capi_planning_faults_total:
    labels: [kind]
  capi_planning_plans_total: {}
  capi_planning_reads_total: {}
  capi_reconcile_idle_total: {}
  capi_reconcile_total: {}
  capi_reconcile_unchecked: {}
  capi_reconcile_waiting: {}
  capi_relay_lag: {}
  capi_relay_skipped_total: {}
  capi_restore_held_clusters: {}
  capi_stored_secrets:
    labels: [key, line]
  capi_storm_pause_seconds: {}
  capi_transitions_characters_total: {}
  capi_transitions_conflicts_total: {}
  capi_transitions_rows_total: {}
  capi_transitions_total: {}
