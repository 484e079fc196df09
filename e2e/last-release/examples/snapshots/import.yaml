# Finds the latest snapshot of a lost cluster in a SnapshotStore. Fill in that cluster's name.
apiVersion: operations.clusterapi.io/v1alpha1
kind: EtcdSnapshot
metadata:
  name: lost
spec:
  clusterName: demo
  storeName: main
  storedID: latest
