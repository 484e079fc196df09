# New images and old Machines are replaced in the clusters with the label ring=canary first.
apiVersion: operations.clusterapi.io/v1alpha1
kind: RolloutPolicy
metadata:
  name: fleet
spec:
  maxMachineAge: 45d
  images:
    pin: true
  stages:
  - name: canary
    clusterSelector:
      matchLabels: {ring: canary}
    soak: 2d
  - name: rest
    clusterSelector: {}
    maxConcurrent: 25%
