apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [provider-vsphere.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# This Secret sets capi.vsphere.username and capi.vsphere.password. Not needed if every VSphereCluster references an identity.
- target: {kind: Deployment}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: provider-vsphere-credentials, optional: true}}}
