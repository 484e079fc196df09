apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [provider-azure.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# Azure Workload Identity: its webhook gives Pods with this label a token for the identity that the ServiceAccount specifies.
- target: {kind: Deployment}
  patch: |
    - {op: add, path: /spec/template/metadata/labels/azure.workload.identity~1use, value: "true"}
