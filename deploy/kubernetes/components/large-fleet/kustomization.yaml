# Memory for 10,000 small clusters: see Sizing in docs/benchmarks.md. List this component after the providers.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: Deployment, name: controlplane-svc|provider-.*}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: any}
    spec:
      template:
        spec:
          containers:
          - name: service
            resources:
              requests: {cpu: 500m, memory: 1Gi}
              limits: {memory: 2Gi}
- target: {kind: Deployment, name: cluster-svc}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: any}
    spec:
      template:
        spec:
          containers:
          - name: service
            resources:
              requests: {cpu: 500m, memory: 2Gi}
              limits: {memory: 4Gi}
