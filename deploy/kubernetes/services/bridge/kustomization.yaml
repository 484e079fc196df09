apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [bridge-svc.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# bridge-svc reads and writes the objects of foreign providers through the host cluster's API server.
- target: {kind: Deployment}
  patch: |
    - {op: replace, path: /spec/template/spec/automountServiceAccountToken, value: true}
