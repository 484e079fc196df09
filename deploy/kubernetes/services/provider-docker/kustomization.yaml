apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [provider-docker.yaml]
components: [../pod]
labels:
- {pairs: {app.kubernetes.io/part-of: cluster-api-on-kafka}, includeTemplates: true}
patches:
# Mounts the container engine's socket, which is owned by root. As with upstream's provider, the socket must exist on the node.
- target: {kind: Deployment}
  patch: |
    - {op: replace, path: /spec/template/spec/securityContext/runAsNonRoot, value: false}
    - {op: add, path: /spec/template/spec/securityContext/runAsUser, value: 0}
    - {op: add, path: /spec/template/spec/volumes/-, value: {name: engine, hostPath: {path: /var/run/docker.sock, type: Socket}}}
    - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: engine, mountPath: /var/run/docker.sock}}
# This optional Secret sets capi.docker.host.
- target: {kind: Deployment}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: provider-docker-credentials, optional: true}}}
