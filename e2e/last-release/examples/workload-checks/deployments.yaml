# No Machine is replaced while a Deployment with the label critical=true lacks a replica.
apiVersion: operations.clusterapi.io/v1alpha1
kind: WorkloadCheck
metadata:
  name: deployments
spec:
  clusterSelector: {}
  correctionsAfter: 1h # a later change may replace the Machines that broke the workload
  rules:
  - apiVersion: apps/v1
    kind: Deployment
    selector:
      matchLabels: {critical: "true"}
    expression: object.?status.availableReplicas.orValue(0) >= object.spec.replicas
