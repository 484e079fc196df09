apiVersion: v1
kind: ServiceAccount
metadata: {name: provider-docker, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: provider-docker, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: provider-docker}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: provider-docker, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: provider-docker}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: provider-docker, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: provider-docker}}
  template:
    metadata: {labels: {app.kubernetes.io/name: provider-docker}}
    spec:
      serviceAccountName: provider-docker
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-provider-docker:0.9.0
