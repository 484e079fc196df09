apiVersion: v1
kind: ServiceAccount
metadata: {name: provider-aws, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: provider-aws, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: provider-aws}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: provider-aws, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: provider-aws}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: provider-aws, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: provider-aws}}
  template:
    metadata: {labels: {app.kubernetes.io/name: provider-aws}}
    spec:
      serviceAccountName: provider-aws
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-provider-aws:0.9.0
