# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Gateway:
  capi.host.enabled: 'Whether the API server of a Kubernetes cluster passes requests on to the gateway: see [API](../guide/api.md#access-through-a-host-cluster); bridge-svc needs `true`.'
  capi.host.url:
    default: of the Pod's cluster
    meaning: Address of that API server.
  capi.host.token-file:
    default: of the Pod's service account
    meaning: File with the token that the gateway or bridge-svc shows it.
  capi.host.ca-file:
    default: of the Pod's service account
    meaning: PEM file with the authority of its certificate.
