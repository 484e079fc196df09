apiVersion: v1
kind: ServiceAccount
metadata: {name: provider-vsphere, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: provider-vsphere, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: provider-vsphere}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: provider-vsphere, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: provider-vsphere}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: provider-vsphere, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: provider-vsphere}}
  template:
    metadata: {labels: {app.kubernetes.io/name: provider-vsphere}}
    spec:
      serviceAccountName: provider-vsphere
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-provider-vsphere:0.9.0
