# Finds the newest snapshot of a lost cluster in a store. Put in that cluster's name.
apiVersion: operations.clusterapi.io/v1alpha1
kind: EtcdSnapshot
metadata:
  name: lost
spec:
  clusterName: demo
  storeName: main
  storedID: latest
