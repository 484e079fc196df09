apiVersion: v1
kind: Namespace
metadata:
  name: capi-system
  # Flux and Argo CD must not delete this object, because that would also delete the volumes and keys.
  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled, argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
