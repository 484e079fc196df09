# The host cluster forwards requests for HelmChartProxies to the management plane: see docs/guide/addons.md.
# List this component after host-api and before large-fleet.
# Omit it if upstream's Helm add-on provider is installed, because both serve the same kinds.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [api.yaml]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals: [capi.host.helm-addons=true]
patches:
# Half of the memory limit is heap. The other half fits four Helm processes at their own limit.
# They exit after each call, so the memory request is unchanged.
- target: {kind: Deployment, name: cluster-svc}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: cluster-svc}
    spec: {template: {spec: {containers: [{name: service, resources: {limits: {memory: 3584Mi}}}]}}}
