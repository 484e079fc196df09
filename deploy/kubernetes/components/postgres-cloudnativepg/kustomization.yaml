# Runs PostgreSQL with CloudNativePG. Its operator must watch this namespace.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [postgres.yaml]
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals:
  - capi.postgres.url=postgresql://capi-postgres-rw:5432/capi
  - capi.postgres.username=capi
  - capi.postgres.password-file=/etc/capi/postgres/password
  - capi.postgres.tls.ca=/etc/capi/postgres/ca.crt
patches:
- target: {kind: Deployment, name: ".*-svc|provider-.*"}
  patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: any}
    spec:
      template:
        spec:
          volumes:
          - name: postgres
            projected:
              sources:
              - secret: {name: capi-postgres-app, items: [{key: password, path: password}]}
              - secret: {name: capi-postgres-ca, items: [{key: ca.crt, path: ca.crt}]}
