apiVersion: v1
kind: ServiceAccount
metadata: {name: provider-maas, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: provider-maas, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: provider-maas}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: provider-maas, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: provider-maas}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: provider-maas, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: provider-maas}}
  template:
    metadata: {labels: {app.kubernetes.io/name: provider-maas}}
    spec:
      serviceAccountName: provider-maas
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-provider-maas:0.9.0
