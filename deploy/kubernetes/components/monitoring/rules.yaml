# The annotation runbook is a path in the package and in the repository.
# A process may count before its first scrape, which increase() misses. So some rules read process_uptime_seconds.
# A service is named by the label pod on Kubernetes, and by the label capi_service elsewhere.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: capi, namespace: capi-system}
spec:
  groups:
  - name: capi
    rules:
    - alert: CapiNoSingleLeader
      # A Pod that no longer answers counts as 0 for 15 minutes.
      expr: sum by (deployment) (label_replace(label_replace(capi_leading or 0 * max_over_time(capi_leading[15m]), "deployment", "$1", "pod", "(.+)-[^-]+-[^-]+"), "deployment", "$1", "capi_service", "(.+)")) != 1
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: "{{ $value }} processes of {{ $labels.deployment }} lead, and not one."
        description: "See whether its processes run, and whether capi.postgres.url leads to a primary that answers."
        runbook: "docs/guide/runbooks.md#capinosingleleader"
    - alert: CapiRelayLags
      expr: min_over_time(capi_relay_lag[2m]) > 0 and delta(capi_relay_lag[2m]) >= 0
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} does not publish its journal entries."
        description: "Kafka may be away, or refuse a record: see the log."
        runbook: "docs/guide/runbooks.md#capirelaylags"
    - alert: CapiClustersWait
      expr: min_over_time(capi_reconcile_waiting[10m]) > 0 and deriv(capi_reconcile_waiting[10m]) >= 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "Clusters wait for a reconciliation by {{ or $labels.pod $labels.instance }}, and their number does not fall."
        description: "See its CPU and the latency of PostgreSQL."
        runbook: "docs/guide/runbooks.md#capiclusterswait"
    - alert: CapiLinksWait
      expr: capi_links_waiting > 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} has not checked {{ $value }} workload clusters since its start."
        description: "See whether their API servers can be reached."
        runbook: "docs/guide/runbooks.md#capilinkswait"
    - alert: CapiPlanningFails
      expr: increase(capi_planning_faults_total[10m]) > 0 or (capi_planning_faults_total > 0 and on (job, instance) process_uptime_seconds < 600)
      for: 0m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} cannot plan an object of kind {{ $labels.kind }}."
        description: "The object has the reason InternalError, and the log the details."
        runbook: "docs/guide/runbooks.md#capiplanningfails"
    - alert: CapiDeadLetters
      expr: increase(capi_dlq_records_total[10m]) > 0 or (capi_dlq_records_total > 0 and on (job, instance) process_uptime_seconds < 600)
      for: 0m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} could not read or apply a record."
        description: "See ./capi dlq list."
        runbook: "docs/guide/runbooks.md#capideadletters"
    - alert: CapiWritesConflict
      expr: rate(capi_transitions_conflicts_total[10m]) > 0.2 * rate(capi_transitions_total[10m])
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "More than a fifth of the writes of {{ or $labels.pod $labels.instance }} conflict."
        description: "Something writes the same objects all the time."
        runbook: "docs/guide/runbooks.md#capiwritesconflict"
    - alert: CapiReconcilesIdly
      expr: rate(capi_reconcile_idle_total[10m]) > 0.9 * rate(capi_reconcile_total[10m]) and rate(capi_reconcile_total[10m]) > 10
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "Nine of ten reconciliations of {{ or $labels.pod $labels.instance }} change nothing."
        description: "Something triggers reconciliations without a change."
        runbook: "docs/guide/runbooks.md#capireconcilesidly"
    - alert: CapiOperationsAtLimit
      expr: min_over_time(capi_operations_in_flight[10m]) >= 64
      for: 0m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} tries as many operations at once as capi.operations.at-once allows."
        description: "The cloud may be slow or throttle."
        runbook: "docs/guide/runbooks.md#capioperationsatlimit"
    - alert: CapiAuditLost
      expr: increase(capi_audit_lost_total[10m]) > 0 or (capi_audit_lost_total > 0 and on (job, instance) process_uptime_seconds < 600)
      for: 0m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} lost audit events."
        description: "Kafka was away."
        runbook: "docs/guide/runbooks.md#capiauditlost"
    - alert: CapiMoveOpen
      expr: capi_move_namespaces > 0
      for: 15m
      labels: {severity: critical}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} does not manage the clusters of a move that has not ended."
        description: "Run the same clusterctl move again, or add --abort."
        runbook: "docs/guide/runbooks.md#capimoveopen"
    - alert: CapiClustersHeld
      expr: capi_restore_held_clusters > 0
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} does not manage the clusters that a restore has held."
        description: "See clusterctl restore --status."
        runbook: "docs/guide/runbooks.md#capiclustersheld"
    - alert: CapiCertificateEnds
      expr: capi_certificate_end_timestamp_seconds - time() < 30 * 24 * 3600
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "A certificate of the cluster {{ $labels.cluster_namespace }}/{{ $labels.cluster_name }} ends within 30 days."
        description: "See clusterctl get certificates -A --within 30."
        runbook: "docs/guide/runbooks.md#capicertificateends"
    - alert: CapiCertificateNotRenewed
      expr: capi_certificate_end_timestamp_seconds - time() < 3 * 24 * 3600
      for: 15m
      labels: {severity: critical}
      annotations:
        summary: "The certificate {{ $labels.certificate }} of the cluster {{ $labels.cluster_namespace }}/{{ $labels.cluster_name }} expires within 3 days, or has expired."
        description: "See clusterctl get certificates -A --within 3."
        runbook: "docs/guide/runbooks.md#capicertificatenotrenewed"
    - alert: CapiClusterCaExpires
      expr: capi_certificate_end_timestamp_seconds{certificate=~"ca|etcd|proxy"} - time() < 90 * 24 * 3600
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "A CA of the cluster {{ $labels.cluster_namespace }}/{{ $labels.cluster_name }} expires within 90 days."
        description: "Only a rotation renews it. See clusterctl get certificates -A --within 90."
        runbook: "docs/guide/runbooks.md#capiclustercaexpires"
    - alert: CapiPlaneCertificateExpires
      # Operators of PostgreSQL may renew only a week ahead.
      expr: >-
        min by (certificate) (capi_plane_certificate_end_timestamp_seconds{certificate!~"capi.postgres.*"}) - time() < 21 * 24 * 3600
        or min by (certificate) (capi_plane_certificate_end_timestamp_seconds) - time() < 5 * 24 * 3600
      for: 1h
      labels: {severity: critical}
      annotations:
        summary: "The management plane's certificate {{ $labels.certificate }} expires soon, or has expired."
        description: "Its renewal has failed, or it is one that you renew yourself."
        runbook: "docs/guide/runbooks.md#capiplanecertificateexpires"
    - alert: CapiSecretsLackTheirKey
      expr: capi_stored_secrets{line=~"removed|none"} > 0
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: "{{ $value }} stored Secrets need a key that capi.secrets.key-file lacks."
        description: "Add the former key as a further line, and do not stop {{ or $labels.pod $labels.instance }} before that."
        runbook: "docs/guide/runbooks.md#capisecretslacktheirkey"
    - alert: CapiHeapShort
      expr: capi_heap_short > 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} is short of heap."
        description: "Raise its memory limit. Its path /q/health has the figures."
        runbook: "docs/guide/runbooks.md#capiheapshort"
    - alert: CapiServiceNotHealthy
      # A short heap alone has its own alert.
      expr: capi_health_troubles > 0 unless capi_health_troubles == capi_heap_short
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} cannot do one of its jobs."
        description: "Its path /q/health names the cause and the remedy."
        runbook: "docs/guide/runbooks.md#capiservicenothealthy"
    - alert: CapiServiceGone
      # The gateway names the other services. Every process has capi_health_troubles.
      expr: |-
        max by (deployment) (
          capi_service_expected
          or (max_over_time(capi_service_expected[1h]) unless on () capi_service_expected)
          or label_replace(vector(1), "deployment", "gateway", "", ""))
        unless on (deployment) label_replace(label_replace(capi_health_troubles, "deployment", "$1", "pod", "(.+)-[^-]+-[^-]+"), "deployment", "$1", "capi_service", "(.+)")
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: "No process of {{ $labels.deployment }} answers Prometheus."
        description: "See whether its Pods or systemd units run."
        runbook: "docs/guide/runbooks.md#capiservicegone"
    - alert: CapiPodDown
      expr: up{job=~".+/capi-(services|gateway)"} == 0 or up{capi_service!=""} == 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} does not answer Prometheus."
        description: "See why it does not start, or the error of its target."
        runbook: "docs/guide/runbooks.md#capipoddown"
    - alert: CapiApiErrors
      expr: |-
        sum(increase(capi_api_requests_total{code="5xx"}[5m])) > 0.05 * sum(increase(capi_api_requests_total[5m]))
        and sum(increase(capi_api_requests_total{code="5xx"}[5m])) >= 5
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: "More than 5% of the requests to the API fail."
        description: "A service or its database may be away."
        runbook: "docs/guide/runbooks.md#capiapierrors"
    - alert: CapiApiSlow
      expr: |-
        sum by (verb) (rate(capi_api_request_duration_seconds_bucket{le="2.5", verb!~"other|deletecollection"}[5m]))
        < 0.9 * sum by (verb) (rate(capi_api_request_duration_seconds_count[5m]))
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "More than a tenth of the {{ $labels.verb }} requests take over 2.5 s."
        description: "See the services' CPU and the latency of PostgreSQL."
        runbook: "docs/guide/runbooks.md#capiapislow"
    - alert: CapiClusterFails
      # The last answers stand while a new leader counts the clusters.
      expr: |-
        max by (cluster_namespace, cluster_name) (
          capi_cluster_waiting{state=~"Trouble|Problem"}
          or (max_over_time(capi_cluster_waiting{state=~"Trouble|Problem"}[10m]) unless on () capi_clusters))
      for: 11m
      labels: {severity: warning}
      annotations:
        summary: "The cluster {{ $labels.cluster_namespace }}/{{ $labels.cluster_name }} has a failure that lasts."
        description: "See clusterctl describe cluster {{ $labels.cluster_name }} -n {{ $labels.cluster_namespace }}."
        runbook: "docs/guide/runbooks.md#capiclusterfails"
    - alert: CapiClusterStuck
      expr: |-
        max by (cluster_namespace, cluster_name, cause) (
          capi_cluster_waiting{state="Waiting"}
          or (max_over_time(capi_cluster_waiting{state="Waiting"}[10m]) unless on () capi_clusters))
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "The cluster {{ $labels.cluster_namespace }}/{{ $labels.cluster_name }} has waited for an hour: {{ $labels.cause }}."
        description: "See clusterctl describe cluster {{ $labels.cluster_name }} -n {{ $labels.cluster_namespace }}."
        runbook: "docs/guide/runbooks.md#capiclusterstuck"
    - alert: CapiClustersNotCounted
      expr: absent(capi_clusters)
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "cluster-svc does not tell the states of the clusters."
        description: "See whether it has a leader that reaches PostgreSQL."
        runbook: "docs/guide/runbooks.md#capiclustersnotcounted"
    - alert: CapiSnapshotsFail
      expr: max by (cluster_namespace, cluster_name) (capi_etcd_snapshot_late + capi_etcd_snapshot_failed) > 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "The last snapshot of the cluster {{ $labels.cluster_namespace }}/{{ $labels.cluster_name }} is overdue or has failed."
        description: "See its EtcdSnapshots."
        runbook: "docs/guide/runbooks.md#capisnapshotsfail"
    - alert: CapiPlaneBackupOld
      expr: max(capi_plane_backup_age_seconds) > 2 * max(capi_plane_backup_interval_seconds)
      for: 15m
      labels: {severity: critical}
      annotations:
        summary: "The last good backup of the management plane is {{ $value | humanizeDuration }} old."
        description: "See clusterctl get safety."
        runbook: "docs/guide/runbooks.md#capiplanebackupold"
    - alert: CapiPlaneBackupFails
      expr: max(capi_plane_backup_failed) > 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "Scheduled backups of the management plane fail."
        description: "See clusterctl get safety."
        runbook: "docs/guide/runbooks.md#capiplanebackupfails"
    - alert: CapiRolloutStalled
      expr: max by (policy_namespace, policy_name) (capi_rollout_stalled) > 0
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: "The RolloutPolicy {{ $labels.policy_namespace }}/{{ $labels.policy_name }} needs a person."
        description: "See clusterctl rollout status."
        runbook: "docs/guide/runbooks.md#capirolloutstalled"
    - alert: CapiRecordsSkipped
      expr: increase(capi_relay_skipped_total[10m]) > 0 or (capi_relay_skipped_total > 0 and on (job, instance) process_uptime_seconds < 600)
      for: 0m
      labels: {severity: warning}
      annotations:
        summary: "{{ or $labels.pod $labels.instance }} left out a record that it cannot publish."
        description: "The log names the record and the cause."
        runbook: "docs/guide/runbooks.md#capirecordsskipped"
