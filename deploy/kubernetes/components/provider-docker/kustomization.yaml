apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [../../services/provider-docker]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals: [capi.services.docker.url=https://provider-docker:8443]
