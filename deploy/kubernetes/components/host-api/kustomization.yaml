# Lets kubectl, Flux and Argo CD reach the gateway through the host cluster, with its authentication and RBAC (ADR 0031).
# Omit this component if upstream's Cluster API is installed, because both serve the same API groups.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [api-services.yaml, gateway-rights.yaml, user-roles.yaml]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals: [capi.host.enabled=true]
patches:
# The gateway delegates authentication and authorization to the host cluster's API server.
- target: {kind: Deployment, name: gateway}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: gateway}
    spec: {template: {spec: {automountServiceAccountToken: true}}}
