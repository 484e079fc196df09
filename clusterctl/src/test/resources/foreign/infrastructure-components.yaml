# The components of an imaginary provider, shaped like those of a release.
apiVersion: v1
kind: Namespace
metadata: {name: moon-system}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: moonclusters.infrastructure.cluster.x-k8s.io
  labels: {cluster.x-k8s.io/v1beta1: "${MOON_API:=v1alpha1}"}
spec:
  group: infrastructure.cluster.x-k8s.io
  names: {kind: "${MOON_KIND:=MoonCluster}", plural: moonclusters}
  scope: Namespaced
  versions: [{name: "${MOON_API:=v1alpha1}", served: true, storage: true}]
---
apiVersion: v1
kind: Secret
metadata: {name: moon-credentials}
stringData: {token: "${MOON_TOKEN}"}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: moon-webhook, namespace: moon-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: moon-manager, namespace: moon-system}
spec:
  template:
    spec:
      containers: [{name: manager, image: "example.org/moon/manager:v1"}]
