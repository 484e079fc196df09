# The rights of the shared stack's users who are no administrators.
grants:
- groups: [page-viewers]
  namespaces: [page]
  role: view
- groups: [retail-viewers]
  namespaces: [retail]
  role: view
