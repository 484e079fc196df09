# Cases for the alerts of components/monitoring/rules.yaml. AlertsTest gives them to promtool.
# A series has a value each minute, in promtool's notation. "fires" lists the labels of the firing alerts at a time.
# Write 0+0x5 for zeros: older versions read 0x5 as one hexadecimal number.
CapiNoSingleLeader:
- case: one of two services on a plain server stops
  series:
    capi_leading{capi_service="machine-svc"}: 1x5 stale
    capi_leading{capi_service="cluster-svc"}: 1x10
  fires: {5m: [], 8m: [{deployment: machine-svc}]}
- case: the leader ends, and its standby does not take over
  series:
    capi_leading{pod="machine-svc-1-a"}: 1x5 stale
    capi_leading{pod="machine-svc-1-b"}: 0+0x10
  fires: {5m: [], 8m: [{deployment: machine-svc}]}
- case: a takeover, and later two leaders
  series:
    capi_leading{pod="machine-svc-1-a"}: 1x5 0+0x5 1x5
    capi_leading{pod="machine-svc-2-b"}: 0+0x5 1x11
  fires: {8m: [], 14m: [{deployment: machine-svc}]}

CapiRelayLags:
- case: the lag grows
  series:
    capi_relay_lag{pod="a"}: 0+0x5 1+5x10
    capi_relay_lag{pod="b"}: 0+0x16
  fires: {5m: [], 12m: [{pod: a}]}
- case: one change of a quiet plane is stuck, while another service catches up
  series:
    capi_relay_lag{pod="a"}: 0 1x15
    capi_relay_lag{pod="b"}: 900-50x16
  fires: {12m: [{pod: a}]}

CapiClustersWait:
- case: only one queue shrinks
  series:
    capi_reconcile_waiting{pod="a"}: 5+1x20
    capi_reconcile_waiting{pod="b"}: 100-2x20
  fires: {3m: [], 20m: [{pod: a}]}

CapiLinksWait:
- case: it lasts, and then ends
  series:
    capi_links_waiting{pod="a"}: 1x6 0+0x5
  fires: {4m: [], 5m: [{pod: a}], 8m: []}

CapiPlanningFails:
- case: the first count, and ten minutes later
  series:
    capi_planning_faults_total{pod="a"}: 0+0x20 1x20
    process_uptime_seconds{pod="a"}: 0+60x41
  fires: {21m: [{pod: a}], 20m: [], 35m: []}
- case: a count before the first scrape
  series:
    capi_planning_faults_total{pod="a"}: 1x20
    process_uptime_seconds{pod="a"}: 20+60x20
  fires: {1m: [{pod: a}], 12m: []}

CapiDeadLetters:
- case: the first count, and ten minutes later
  series:
    capi_dlq_records_total{pod="a"}: 0+0x20 1x20
    process_uptime_seconds{pod="a"}: 0+60x41
  fires: {21m: [{pod: a}], 20m: [], 35m: []}
- case: a count before the first scrape
  series:
    capi_dlq_records_total{pod="a"}: 1x20
    process_uptime_seconds{pod="a"}: 20+60x20
  fires: {1m: [{pod: a}], 12m: []}

CapiWritesConflict:
- case: a half and a tenth conflict
  series:
    capi_transitions_total{pod="a"}: 0+100x40
    capi_transitions_total{pod="b"}: 0+100x40
    capi_transitions_conflicts_total{pod="a"}: 0+50x40
    capi_transitions_conflicts_total{pod="b"}: 0+10x40
  fires: {20m: [], 40m: [{pod: a}]}

CapiReconcilesIdly:
- case: a busy and a quiet service change nothing
  series:
    capi_reconcile_total{pod="a"}: 0+6000x40
    capi_reconcile_total{pod="b"}: 0+60x40
    capi_reconcile_idle_total{pod="a"}: 0+5900x40
    capi_reconcile_idle_total{pod="b"}: 0+60x40
  fires: {20m: [], 40m: [{pod: a}]}

CapiOperationsAtLimit:
- case: at and below the limit
  series:
    capi_operations_in_flight{pod="a"}: 0 64x15
    capi_operations_in_flight{pod="b"}: 0 63x15
  fires: {5m: [], 12m: [{pod: a}]}

CapiAuditLost:
- case: the first count, and ten minutes later
  series:
    capi_audit_lost_total{pod="a"}: 0+0x20 1x20
    process_uptime_seconds{pod="a"}: 0+60x41
  fires: {21m: [{pod: a}], 20m: [], 35m: []}
- case: a count before the first scrape
  series:
    capi_audit_lost_total{pod="a"}: 1x20
    process_uptime_seconds{pod="a"}: 20+60x20
  fires: {1m: [{pod: a}], 12m: []}

CapiMoveOpen:
- case: it lasts, and then ends
  series:
    capi_move_namespaces{pod="a"}: 1x16 0+0x5
  fires: {14m: [], 15m: [{pod: a}], 18m: []}

CapiDatabaseWentBack:
- case: it fires at once for all services, and ends after the restore
  series:
    capi_database_went_back{pod="a"}: 0x4 1x10 0x10
    capi_database_went_back{pod="b"}: 0x4 1x10 0x10
  fires: {4m: [], 5m: [{}], 20m: []}

CapiClustersHeld:
- case: it lasts, and then ends
  series:
    capi_restore_held_clusters{pod="a"}: 1x61 0+0x5
  fires: {59m: [], 60m: [{pod: a}], 63m: []}

CapiCertificateEnds:
- case: 29 days are left, until a renewal
  series:
    capi_certificate_end_timestamp_seconds{cluster_name="shop"}: 2505600x65 31536000x5
  fires: {61m: [{cluster_name: shop}], 68m: []}

CapiCertificateNotRenewed:
- case: two days are left, until a renewal; six days are usual
  series:
    capi_certificate_end_timestamp_seconds{cluster_name="shop"}: 172800x20 31536000x5
    capi_certificate_end_timestamp_seconds{cluster_name="blog"}: 518400x25
  fires: {16m: [{cluster_name: shop}], 23m: []}

CapiClusterCaExpires:
- case: 80 days are left, until a rotation
  series:
    capi_certificate_end_timestamp_seconds{certificate="etcd"}: 6912000x65 315360000x5
    capi_certificate_end_timestamp_seconds{certificate="machines"}: 6912000x70
  fires: {61m: [{certificate: etcd}], 68m: []}

CapiPlaneCertificateExpires:
- case: 20 days are left, which is usual only for PostgreSQL
  series:
    capi_plane_certificate_end_timestamp_seconds{certificate="gateway-ca"}: 1728000x65 31536000x5
    capi_plane_certificate_end_timestamp_seconds{certificate="capi.postgres.tls.ca"}: 1728000x70
  fires: {61m: [{certificate: gateway-ca}], 68m: []}
- case: four days are left for PostgreSQL
  series:
    capi_plane_certificate_end_timestamp_seconds{certificate="capi.postgres.tls.ca"}: 345600x65
  fires: {59m: [], 61m: [{certificate: capi.postgres.tls.ca}]}

CapiSecretsLackTheirKey:
- case: a key is removed
  series:
    capi_stored_secrets{line="1"}: 7x10
    capi_stored_secrets{line="removed"}: _x5 3x5
  fires: {4m: [], 8m: [{line: removed}]}

CapiHeapShort:
- case: it lasts, and then ends
  series:
    capi_heap_short{pod="a"}: 1x6 0+0x5
  fires: {4m: [], 5m: [{pod: a}], 8m: []}

CapiServiceNotHealthy:
- case: a short heap alone does not count
  series:
    capi_health_troubles{pod="a"}: 2x10
    capi_health_troubles{pod="b"}: 1x10
    capi_heap_short{pod="a"}: 1x10
    capi_heap_short{pod="b"}: 1x10
  fires: {4m: [], 6m: [{pod: a}]}

CapiServiceGone:
- case: a service on a plain server stops
  series:
    capi_health_troubles{capi_service="gateway"}: 0+0x10
    capi_health_troubles{capi_service="machine-svc"}: 0+0x5 stale
    capi_service_expected{capi_service="gateway", deployment="machine-svc"}: 1x10
  fires: {5m: [], 8m: [{deployment: machine-svc}]}
- case: the gateway stops
  series:
    capi_health_troubles{pod="gateway-1-a"}: 0+0x5 stale
  fires: {5m: [], 7m: [{deployment: gateway}], 70m: [{deployment: gateway}]}
- case: a Pod replaces another
  series:
    capi_health_troubles{pod="gateway-1-a"}: 0+0x5 stale
    capi_health_troubles{pod="gateway-2-b"}: _x6 0+0x5
  fires: {7m: [], 10m: []}
- case: a provider never starts, and is then removed
  series:
    capi_health_troubles{pod="gateway-1-a"}: 0+0x50
    capi_health_troubles{pod="machine-svc-1-a"}: 0+0x50
    capi_service_expected{deployment="machine-svc"}: 1x50
    capi_service_expected{deployment="provider-aws"}: 1x40 stale
  fires: {40m: [{deployment: provider-aws}], 42m: []}
- case: all stop at once
  series:
    capi_health_troubles{pod="gateway-1-a"}: 0+0x5 stale
    capi_health_troubles{pod="provider-aws-1-a"}: 0+0x5 stale
    capi_service_expected{deployment="provider-aws"}: 1x5 stale
  fires: {5m: [], 30m: [{deployment: gateway}, {deployment: provider-aws}]}

CapiPodDown:
- case: a process on a plain server is down
  series:
    up{capi_service="machine-svc"}: 0+0x11 1x5
  fires: {9m: [], 10m: [{capi_service: machine-svc}], 13m: []}
- case: a Pod of ours and a foreign one are down
  series:
    up{job="capi-system/capi-services"}: 0+0x11 1x5
    up{job="other"}: 0+0x17
  fires: {9m: [], 10m: [{job: capi-system/capi-services}], 13m: []}

CapiApiErrors:
- case: a tenth fails
  series:
    capi_api_requests_total{code="2xx"}: 0+90x20
    capi_api_requests_total{code="5xx"}: 0+10x20
  fires: {5m: [], 15m: [{}]}
- case: clients make mistakes, and a hundredth fails
  series:
    capi_api_requests_total{code="4xx"}: 0+990x20
    capi_api_requests_total{code="5xx"}: 0+10x20
  fires: {15m: []}
- case: a short outage
  series:
    capi_api_requests_total{code="2xx"}: 0+10x20
    capi_api_requests_total{code="5xx"}: 0 50 100x18
  fires: {6m: [], 11m: []}

CapiApiSlow:
- case: lists and plans are slow, and nobody deletes
  series:
    capi_api_request_duration_seconds_bucket{verb="list", le="2.5"}: 0+5x20
    capi_api_request_duration_seconds_count{verb="list"}: 0+10x20
    capi_api_request_duration_seconds_bucket{verb="other", le="2.5"}: 0+0x20
    capi_api_request_duration_seconds_count{verb="other"}: 0+10x20
    capi_api_request_duration_seconds_bucket{verb="get", le="2.5"}: 0+95x20
    capi_api_request_duration_seconds_count{verb="get"}: 0+100x20
    capi_api_request_duration_seconds_bucket{verb="delete", le="2.5"}: 0+0x20
    capi_api_request_duration_seconds_count{verb="delete"}: 0+0x20
  fires: {10m: [], 20m: [{verb: list}]}

CapiClusterFails:
- case: a failure changes its cause, and then ends
  series:
    capi_clusters: 1x20
    capi_cluster_waiting{cluster_name="shop", state="Trouble", cause="CloudCallFails"}: 1x5 stale
    capi_cluster_waiting{cluster_name="shop", state="Problem", cause="QuotaExceeded"}: _x6 1x8 stale
    capi_cluster_waiting{cluster_name="new", state="Waiting", cause="HostPending"}: 1x20
  fires: {10m: [], 11m: [{cluster_name: shop}], 16m: []}
- case: cluster-svc restarts
  series:
    capi_clusters: 1x12 stale _x4 1x5
    capi_cluster_waiting{cluster_name="shop", state="Problem", cause="HostGone"}: 1x12 stale _x4 1x5
    capi_cluster_waiting{cluster_name="healed", state="Problem", cause="HostGone"}: 1x8 stale
  fires: {15m: [{cluster_name: shop}], 19m: [{cluster_name: shop}]}

CapiClusterStuck:
- case: one drain never ends, and another cluster goes on
  series:
    capi_clusters: 1x65
    capi_cluster_waiting{cluster_name="shop", state="Waiting", cause="Draining"}: 1x65
    capi_cluster_waiting{cluster_name="busy", state="Waiting", cause="Draining"}: 1x30 stale
    capi_cluster_waiting{cluster_name="busy", state="Waiting", cause="NodePending"}: _x31 1x34
  fires: {59m: [], 62m: [{cluster_name: shop, cause: Draining}]}

CapiClusterOverdue:
- case: one Node never joins, and one drain ends late
  series:
    capi_clusters: 1x20
    capi_cluster_overdue{cluster_name="shop", cause="NodePending"}: 1x14 stale
    capi_cluster_overdue{cluster_name="late", cause="Draining"}: 1x5 stale
  fires: {10m: [], 11m: [{cluster_name: shop, cause: NodePending}], 16m: []}
- case: cluster-svc restarts
  series:
    capi_clusters: 1x12 stale _x4 1x5
    capi_cluster_overdue{cluster_name="shop", cause="Scaling"}: 1x12 stale _x4 1x5
  fires: {15m: [{cluster_name: shop, cause: Scaling}], 19m: [{cluster_name: shop, cause: Scaling}]}

CapiClustersNotCounted:
- case: an empty fleet, and then no count
  series:
    capi_clusters: 0+0x35 stale
  fires: {35m: [], 50m: [], 67m: [{}]}

CapiSnapshotsFail:
- case: one is late, one has failed, and a second try succeeds
  series:
    capi_etcd_snapshot_late{cluster_name="late"}: 1x35
    capi_etcd_snapshot_failed{cluster_name="late"}: 0+0x35
    capi_etcd_snapshot_late{cluster_name="failed"}: 0+0x35
    capi_etcd_snapshot_failed{cluster_name="failed"}: 1x35
    capi_etcd_snapshot_late{cluster_name="healed"}: 0+0x35
    capi_etcd_snapshot_failed{cluster_name="healed"}: 1x10 0+0x24
  fires: {10m: [], 31m: [{cluster_name: late}, {cluster_name: failed}]}

CapiPlaneBackupOld:
- case: two backups are missed, and then one succeeds
  series:
    capi_plane_backup_age_seconds: 0+60x45 0+60x5
    capi_plane_backup_interval_seconds: 600x51
  fires: {20m: [], 37m: [{}], 48m: []}

CapiPlaneBackupFails:
- case: a short failure, and a lasting one
  series:
    capi_plane_backup_failed: 1x10 0+0x4 1x35
  fires: {10m: [], 40m: [], 47m: [{}]}

CapiRolloutStalled:
- case: it lasts, and then ends
  series:
    capi_rollout_stalled{policy_name="fleet"}: 1x16 0+0x5
  fires: {14m: [], 15m: [{policy_name: fleet}], 18m: []}

CapiImageMissing:
- case: one image is deleted and then replaced, one exists, and one is unknown
  series:
    capi_cluster_image_missing{cluster_name="shop"}: 0+0x4 1x20 0+0x5
    capi_cluster_image_missing{cluster_name="fine"}: 0+0x31
    capi_cluster_image_missing{cluster_name="denied"}: NaN+0x31
  fires: {19m: [], 20m: [{cluster_name: shop}], 27m: []}
- case: cluster-svc restarts
  series:
    capi_cluster_image_missing{cluster_name="shop"}: 1x16 stale _x4 1x5
  fires: {19m: [{cluster_name: shop}], 24m: [{cluster_name: shop}]}

CapiKubernetesEndOfLife:
- case: two clusters are past it, one is 59 days before it, one 61 days, and one has no date
  series:
    capi_cluster_end_of_life_timestamp_seconds{cluster_name="a", version="1.33"}: 0+0x65
    capi_cluster_end_of_life_timestamp_seconds{cluster_name="b", version="1.33"}: 0+0x65
    capi_cluster_end_of_life_timestamp_seconds{cluster_name="c", version="1.34"}: 5097600x65
    capi_cluster_end_of_life_timestamp_seconds{cluster_name="d", version="1.35"}: 5270400x65
    capi_cluster_end_of_life_timestamp_seconds{cluster_name="e", version="1.50"}: NaN+0x65
  fires: {59m: [], 61m: [{version: "1.33"}, {version: "1.34"}]}

CapiNodesOld:
- case: a Machine of 91 days, a new Machine with an image of 91 days, and both at 89 days
  series:
    capi_cluster_oldest_machine_timestamp_seconds{cluster_namespace="machine"}: -7862400x65
    capi_cluster_oldest_image_timestamp_seconds{cluster_namespace="machine"}: NaN+0x65
    capi_cluster_oldest_machine_timestamp_seconds{cluster_namespace="image"}: 0+0x65
    capi_cluster_oldest_image_timestamp_seconds{cluster_namespace="image"}: -7862400x65
    capi_cluster_oldest_machine_timestamp_seconds{cluster_namespace="young"}: -7689600x65
    capi_cluster_oldest_image_timestamp_seconds{cluster_namespace="young"}: -7689600x65
  fires: {59m: [], 61m: [{cluster_namespace: machine}, {cluster_namespace: image}]}

CapiFreshnessUnknown:
- case: a denied read, a version without a date, a cluster without a version yet, and a known one
  series:
    capi_cluster_image_missing{cluster_namespace="denied"}: NaN+0x365
    capi_cluster_end_of_life_timestamp_seconds{cluster_namespace="newest", version="1.50"}: NaN+0x365
    capi_cluster_end_of_life_timestamp_seconds{cluster_namespace="empty", version="unknown"}: NaN+0x365
    capi_cluster_image_missing{cluster_namespace="known"}: 0+0x365
    capi_cluster_end_of_life_timestamp_seconds{cluster_namespace="known", version="1.35"}: 9x365
  fires: {359m: [], 361m: [{cluster_namespace: denied}, {cluster_namespace: newest}]}

CapiRecordsSkipped:
- case: the first count, and ten minutes later
  series:
    capi_relay_skipped_total{pod="a"}: 0+0x20 1x20
    process_uptime_seconds{pod="a"}: 0+60x41
  fires: {21m: [{pod: a}], 20m: [], 35m: []}
- case: a count before the first scrape
  series:
    capi_relay_skipped_total{pod="a"}: 1x20
    process_uptime_seconds{pod="a"}: 20+60x20
  fires: {1m: [{pod: a}], 12m: []}
