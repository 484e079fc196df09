apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [provider-docker.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# The engine's socket, which belongs to root. The node must have it, as for upstream's provider.
- target: {kind: Deployment}
  patch: |
    - {op: replace, path: /spec/template/spec/securityContext/runAsNonRoot, value: false}
    - {op: add, path: /spec/template/spec/securityContext/runAsUser, value: 0}
    - {op: add, path: /spec/template/spec/volumes/-, value: {name: engine, hostPath: {path: /var/run/docker.sock, type: Socket}}}
    - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: engine, mountPath: /var/run/docker.sock}}
# capi.docker.host.
- target: {kind: Deployment}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: provider-docker-credentials, optional: true}}}
