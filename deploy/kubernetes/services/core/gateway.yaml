apiVersion: v1
kind: ServiceAccount
metadata: {name: gateway, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: gateway, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: gateway}
  ports: [{name: api, port: 443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: gateway, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: gateway}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: gateway, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: gateway}}
  template:
    metadata: {labels: {app.kubernetes.io/name: gateway}}
    spec:
      serviceAccountName: gateway
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-gateway:0.9.0
        volumeMounts:
        - {name: tls, mountPath: /etc/capi/tls, readOnly: true}
      volumes:
      - {name: tls, secret: {secretName: gateway-tls}}
