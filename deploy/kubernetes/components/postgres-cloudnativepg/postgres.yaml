apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: capi-postgres
  namespace: capi-system
  # Flux and Argo CD must not delete this object, because that would also delete all stored objects.
  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled, argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}
spec:
  instances: 3
  # The services never close their connections. By default, a former primary would keep serving them for 180 s.
  smartShutdownTimeout: 0
  primaryUpdateMethod: switchover
  # An acknowledged commit is on two instances. The quorum (CloudNativePG 1.28) prevents a failover to a replica that lacks it.
  postgresql:
    synchronous: {method: any, number: 1, failoverQuorum: true}
    parameters: {max_connections: "300"}
  bootstrap:
    initdb: {database: capi, owner: capi}
  storage: {size: 50Gi}
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {cpu: "2", memory: 1Gi}
