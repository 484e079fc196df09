# One Kafka broker and one PostgreSQL server in the same namespace, with TLS. For evaluation only: neither replicates its data.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [kafka.yaml, postgres.yaml]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals:
  - capi.kafka.bootstrap-servers=kafka:9092
  - capi.kafka.tls.ca=/etc/capi/kafka/ca.crt
  - capi.kafka.tls.certificate=/etc/capi/kafka/tls.crt
  - capi.kafka.tls.key=/etc/capi/kafka/tls.key
  - capi.kafka.partitions=3
  - capi.postgres.url=postgresql://postgres:5432/capi
  - capi.postgres.username=capi
  - capi.postgres.password-file=/etc/capi/postgres/password
  - capi.postgres.tls.ca=/etc/capi/postgres/ca.crt
patches:
- target: {kind: Job, name: capi-setup}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --evaluation-servers}
- target: {kind: CronJob, name: capi-setup}
  patch: |
    - {op: add, path: /spec/jobTemplate/spec/template/spec/containers/0/args/-, value: --evaluation-servers}
