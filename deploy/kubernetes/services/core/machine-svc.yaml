apiVersion: v1
kind: ServiceAccount
metadata: {name: machine-svc, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: machine-svc, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: machine-svc}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: machine-svc, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: machine-svc}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: machine-svc, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: machine-svc}}
  template:
    metadata: {labels: {app.kubernetes.io/name: machine-svc}}
    spec:
      serviceAccountName: machine-svc
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-machine-svc:0.9.0
