# Two of each service, Kafka and PostgreSQL with three copies by their operators, alerts. Make a folder of your own that names
# this one as its resource, or that names other components: see docs/guide/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base]
components:
- ../../components/host-api
# Providers come first: the components of the servers give credentials to the services before them.
- ../../components/provider-aws
- ../../components/kafka-strimzi
- ../../components/postgres-cloudnativepg
- ../../components/monitoring
