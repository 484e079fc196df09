# The policy and the window of RolloutsPageTest, which sets the dates of the freeze.
apiVersion: operations.clusterapi.io/v1alpha1
kind: RolloutPolicy
metadata: {name: fleet}
spec:
  stages:
  - {name: canary, clusterSelector: {matchLabels: {ring: canary}}, soak: 5s}
  - {name: prod, clusterSelector: {matchLabels: {ring: prod}}, maxConcurrent: 2, approval: Manual}
  progressDeadline: 30s
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: MaintenanceWindow
metadata: {name: sale}
spec:
  clusterSelector: {matchLabels: {region: eu}}
  windows: [{start: "00:00", duration: 4h}]
