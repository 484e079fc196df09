# Stores snapshots in a directory of controlplane-svc. With ./capi, that is .local/snapshots/main.
apiVersion: operations.clusterapi.io/v1alpha1
kind: SnapshotStore
metadata:
  name: main
spec:
  folder:
    name: main
  encryption:
    secretName: snapshot-keys
