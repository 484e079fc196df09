# Who reaches the services. What these may reach is not restricted: clouds and workload clusters are anywhere.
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
# The cluster's API server and people reach the gateway from outside the Pod network.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: capi-gateway, namespace: capi-system}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: gateway}}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: api, protocol: TCP}]
