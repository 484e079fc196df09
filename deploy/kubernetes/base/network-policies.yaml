# Restricts ingress to the services. Egress is not restricted, because clouds and workload clusters can have any address.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: capi-services, namespace: capi-system}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: service}}
  policyTypes: [Ingress]
  ingress:
  - from: [{podSelector: {matchLabels: {app.kubernetes.io/component: service}}}]
    ports: [{port: api, protocol: TCP}]
---
# The host cluster's API server and users reach the gateway from outside the Pod network.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: capi-gateway, namespace: capi-system}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: gateway}}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: api, protocol: TCP}]
