# No Machine is replaced until Ceph has recovered from the last replacement.
apiVersion: operations.clusterapi.io/v1alpha1
kind: WorkloadCheck
metadata:
  name: rook-ceph
spec:
  clusterSelector:
    matchLabels: {storage: rook-ceph}
  stableFor: 3m # by default, Rook refreshes the status once a minute
  rules:
  - apiVersion: ceph.rook.io/v1
    kind: CephCluster
    namespace: rook-ceph
    expression: object.?status.ceph.health.orValue('') == 'HEALTH_OK'
  # The status above goes stale while the operator is down.
  - apiVersion: apps/v1
    kind: Deployment
    namespace: rook-ceph
    name: rook-ceph-operator
    expression: object.?status.availableReplicas.orValue(0) >= 1
