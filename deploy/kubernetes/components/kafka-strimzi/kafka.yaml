apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: capi
  namespace: capi-system
  labels: {strimzi.io/cluster: capi}
  # Flux and Argo CD must not delete this object, because that would also delete the brokers.
  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled, argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}
spec:
  replicas: 3
  roles: [controller, broker]
  storage:
    type: jbod
    volumes: [{id: 0, type: persistent-claim, size: 50Gi, kraftMetadata: shared}]
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {cpu: "2", memory: 2Gi}
  template:
    pod: {securityContext: {runAsNonRoot: true, fsGroup: 0, seccompProfile: {type: RuntimeDefault}}}
    kafkaContainer: {securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: capi
  namespace: capi-system
  # Flux and Argo CD must not delete this object, because that would also delete the brokers.
  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled, argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}
spec:
  kafka:
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
    authorization: {type: simple}
    config:
      auto.create.topics.enable: false
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
  entityOperator:
    userOperator: {}
    template:
      pod: {securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}}
      userOperatorContainer: {securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
---
# The Kafka user of the services. Its certificate is in the Secret of the same name.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: capi, namespace: capi-system, labels: {strimzi.io/cluster: capi}}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    # With capi.kafka.prefix, the names of these two topic entries need the prefix too.
    acls:
    - resource: {type: topic, name: capi., patternType: prefix}
      operations: [Create, DescribeConfigs, Read, Write]
    # The gateway configures this topic and its dead-letter topic to accept manifests of up to 2 MiB.
    - resource: {type: topic, name: capi.manifests.v1, patternType: prefix}
      operations: [AlterConfigs]
    - resource: {type: group, name: "*", patternType: literal}
      operations: [Read]
