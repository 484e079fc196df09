apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [../../services/provider-docker]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals: [capi.services.docker.url=https://provider-docker:8443]
patches:
# Only this Pod Security level lets the provider's Pod mount the container engine's socket.
- target: {kind: Namespace}
  patch: |
    - {op: replace, path: /metadata/labels/pod-security.kubernetes.io~1enforce, value: privileged}
    - {op: replace, path: /metadata/labels/pod-security.kubernetes.io~1warn, value: privileged}
