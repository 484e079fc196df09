apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: capi-services, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/component: service}, matchExpressions: [{key: app.kubernetes.io/name, operator: NotIn, values: [gateway]}]}
  podMetricsEndpoints:
  - port: api
    path: /q/metrics
    scheme: https
    # All services share one certificate, so one server name matches them all.
    tlsConfig: {ca: {secret: {name: capi-internal-tls, key: ca.crt}}, serverName: cluster-svc}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: capi-gateway, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: gateway}}
  podMetricsEndpoints:
  - port: api
    path: /q/metrics
    scheme: https
    tlsConfig: {ca: {secret: {name: gateway-tls, key: ca.crt}}, serverName: gateway}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: capi-metrics, namespace: capi-system}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: service}}
  policyTypes: [Ingress]
  ingress:
  - from: [{namespaceSelector: {}, podSelector: {matchLabels: {app.kubernetes.io/name: prometheus}}}]
    ports: [{port: api, protocol: TCP}]
