# The host refuses to delete the namespaces and keys of protected Clusters. It needs the component host-api and Kubernetes 1.30.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [policies.yaml]
