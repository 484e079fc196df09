# Makes the host cluster reject the deletion of a protected Cluster's namespace, CAs and ServiceAccount signing key.
# Requires the component host-api and Kubernetes 1.30.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [policies.yaml]
