apiVersion: operations.clusterapi.io/v1alpha1
kind: RolloutPolicy
metadata: {name: fleet, namespace: team, generation: 1}
spec:
  stages:
  - {name: canary, clusterSelector: {matchLabels: {ring: canary}}, soak: 24h}
  - {name: prod, clusterSelector: {matchLabels: {ring: prod}}, maxConcurrent: 2, approval: Manual}
status:
  observedGeneration: 1
  conditions: [{type: Stalled, status: "True", reason: ClusterFailed, message: Cluster team/try of stage canary has failed}]
  stages:
  - {name: canary, phase: Failed, clusters: 1, failed: 1}
  - {name: prod, phase: Waiting, message: waits for stage canary, clusters: 3, held: 3, changeToApprove: a1}
  problems: [{namespace: team, name: try, stage: canary, reason: DeadlineExceeded, message: not done after 2h}]
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: MaintenanceWindow
metadata: {name: weekend, namespace: team}
spec:
  clusterSelector: {matchLabels: {region: eu}}
  timeZone: Europe/Berlin
  windows: [{days: [Sat, Sun], start: "02:00", duration: 4h}]
  exclusions: [{from: "2026-01-03T00:00:00Z", to: "2026-01-04T00:00:00Z"}]
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: UpgradeCheck
metadata: {name: mail, namespace: team, labels: {cluster.x-k8s.io/cluster-name: mail}}
status:
  findings:
  - {check: budgets, result: Failed, object: PodDisruptionBudget db/main, message: allows no disruption, remedy: Relax it}
  - {check: etcd, result: Passed, message: healthy}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: lab, namespace: team}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: try
  namespace: team
  labels: {ring: canary}
  annotations:
    operations.clusterapi.io/rollout-stage: '{"stages":{"team/fleet":"canary"},"phase":"Rolling","version":"v1.34.6","change":"c1"}'
    operations.clusterapi.io/rollout-state: '{"change":{"id":"c1","machines":3,"version":""}}'
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: web
  namespace: team
  labels: {ring: prod}
  annotations:
    operations.clusterapi.io/rollout-stage: '{"stages":{"team/fleet":"prod"},"phase":"Held","pendingSince":"2025-12-30T00:00:00Z","change":"c1"}'
    operations.clusterapi.io/rollout-state: '{"change":{"id":"c1","machines":3,"version":""},"waiting":{"message":"waits for its turn"}}'
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
  namespace: team
  labels: {ring: prod, region: eu}
  annotations:
    operations.clusterapi.io/rollout-stage: '{"stages":{"team/fleet":"prod"},"phase":"Held","change":"c1"}'
    operations.clusterapi.io/rollout-state: '{"change":{"id":"c1","machines":3,"version":""},"waiting":{"message":"waits for its turn"}}'
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: mail
  namespace: team
  labels: {ring: prod}
  annotations:
    operations.clusterapi.io/rollout-stage: '{"stages":{"team/fleet":"prod"},"phase":"Blocked","version":"v1.35.3","change":"c1"}'
    operations.clusterapi.io/rollout-state: '{"change":{"id":"c1","machines":3,"version":"v1.35.3"},"waiting":{"reason":"PreflightFailed","message":"waits for a remedy"}}'
