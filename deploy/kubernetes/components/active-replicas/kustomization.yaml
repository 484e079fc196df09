# All Pods of a service are active, and each reconciles the clusters of its partitions: see docs/guide/replicas.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals:
  - capi.replicas.active=true
