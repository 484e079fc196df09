apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [provider-docker.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# capi.docker.host, which names an engine that the Pod can reach.
- target: {kind: Deployment}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: provider-docker-credentials, optional: true}}}
