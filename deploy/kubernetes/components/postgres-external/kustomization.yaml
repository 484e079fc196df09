# Uses an external PostgreSQL. Create the Secret capi-postgres with the keys ca.crt (the CA of the server's certificate) and password.
# In your overlay, set the address in capi.postgres.url and the user in capi.postgres.username.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals:
  - capi.postgres.tls.ca=/etc/capi/postgres/ca.crt
  - capi.postgres.password-file=/etc/capi/postgres/password
