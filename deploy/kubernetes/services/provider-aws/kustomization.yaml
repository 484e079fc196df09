apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [provider-aws.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# This Secret has the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Not needed if the ServiceAccount has an IAM role (IRSA).
- target: {kind: Deployment}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: provider-aws-credentials, optional: true}}}
