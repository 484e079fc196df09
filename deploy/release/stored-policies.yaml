# The policies in the state that record-state saves.
apiVersion: operations.clusterapi.io/v1alpha1
kind: EtcdSnapshotSchedule
metadata:
  name: hourly
spec:
  clusterSelector:
    matchLabels: {snapshots: hourly}
  storeName: main
  every: 1h
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: RolloutPolicy
metadata:
  name: fleet
spec:
  stages:
  - name: canary
    clusterSelector:
      matchLabels: {ring: canary}
    approval: Manual
