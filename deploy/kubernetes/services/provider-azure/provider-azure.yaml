apiVersion: v1
kind: ServiceAccount
metadata: {name: provider-azure, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: provider-azure, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: provider-azure}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: provider-azure, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: provider-azure}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: provider-azure, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: provider-azure}}
  template:
    metadata: {labels: {app.kubernetes.io/name: provider-azure}}
    spec:
      serviceAccountName: provider-azure
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-provider-azure:0.9.0
