apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [provider-maas.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# This Secret sets capi.maas.endpoint and capi.maas.api-key.
- target: {kind: Deployment}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: provider-maas-credentials, optional: false}}}
