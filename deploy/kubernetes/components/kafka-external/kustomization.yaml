# Uses an external Kafka. Create the Secret capi-kafka with the keys ca.crt (the CA of the brokers' certificates) and password.
# In your overlay, set the addresses in capi.kafka.bootstrap-servers and the user in capi.kafka.username.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
- name: capi-settings
  namespace: capi-system
  behavior: merge
  literals:
  - capi.kafka.tls.ca=/etc/capi/kafka/ca.crt
  - capi.kafka.password-file=/etc/capi/kafka/password
