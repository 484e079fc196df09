apiVersion: v1
kind: ServiceAccount
metadata: {name: cluster-svc, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: cluster-svc, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: cluster-svc}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: cluster-svc, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: cluster-svc}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cluster-svc, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: cluster-svc}}
  template:
    metadata: {labels: {app.kubernetes.io/name: cluster-svc}}
    spec:
      serviceAccountName: cluster-svc
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-cluster-svc:0.9.0
