# Clusters with the label ring=canary are updated first. All other clusters wait for them, and for an approval.
apiVersion: operations.clusterapi.io/v1alpha1
kind: RolloutPolicy
metadata:
  name: fleet
spec:
  stages:
  - name: canary
    clusterSelector:
      matchLabels: {ring: canary}
    soak: 15s # a real fleet soaks longer, such as 24h
  - name: rest
    clusterSelector: {}
    maxConcurrent: 10%
    approval: Manual
