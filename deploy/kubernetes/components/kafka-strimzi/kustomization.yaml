# Runs Kafka with Strimzi 0.49 or newer. The Strimzi operator must watch this namespace.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [kafka.yaml]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals:
  - capi.kafka.bootstrap-servers=capi-kafka-bootstrap:9093
  - capi.kafka.replication=3
  - capi.kafka.tls.ca=/etc/capi/kafka/ca.crt
  - capi.kafka.tls.certificate=/etc/capi/kafka/user.crt
  - capi.kafka.tls.key=/etc/capi/kafka/user.key
patches:
- target: {kind: Deployment, name: "gateway|.*-svc|provider-.*"}
  patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: any}
    spec:
      template:
        spec:
          volumes:
          - name: kafka
            projected:
              sources:
              - secret: {name: capi, items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]}
              - secret: {name: capi-cluster-ca-cert, items: [{key: ca.crt, path: ca.crt}]}
