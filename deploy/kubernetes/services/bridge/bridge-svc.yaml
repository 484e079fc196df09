apiVersion: v1
kind: ServiceAccount
metadata: {name: bridge, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: bridge-svc, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: bridge-svc}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: bridge-svc, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: bridge-svc}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: bridge-svc, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: bridge-svc}}
  template:
    metadata: {labels: {app.kubernetes.io/name: bridge-svc}}
    spec:
      serviceAccountName: bridge
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-bridge-svc:0.9.0
