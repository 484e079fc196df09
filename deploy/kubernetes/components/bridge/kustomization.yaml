# Supports foreign providers, which run unmodified in the host cluster (ADR 0053). Requires the component host-api.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [../../services/bridge, bridge-rights.yaml]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals: [capi.services.bridge.url=https://bridge-svc:8443]
