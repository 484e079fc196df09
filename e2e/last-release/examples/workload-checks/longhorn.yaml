# No Machine is replaced until Longhorn has rebuilt the replicas of all attached volumes.
apiVersion: operations.clusterapi.io/v1alpha1
kind: WorkloadCheck
metadata:
  name: longhorn
spec:
  clusterSelector:
    matchLabels: {storage: longhorn}
  stableFor: 2m
  rules:
  # Longhorn reports the robustness of a detached volume as unknown.
  - apiVersion: longhorn.io/v1beta2
    kind: Volume
    namespace: longhorn-system
    minObjects: 0
    expression: >-
      object.?status.robustness.orValue('') == 'healthy' ||
      (object.?status.state.orValue('') == 'detached' && object.status.robustness == 'unknown')
  # The status above goes stale while a manager is down.
  - apiVersion: apps/v1
    kind: DaemonSet
    namespace: longhorn-system
    name: longhorn-manager
    expression: object.status.numberReady >= object.status.desiredNumberScheduled
