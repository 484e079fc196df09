# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Gateway:
  capi.host.enabled: Whether a host cluster's API server [forwards requests to the gateway](kubernetes.md#access-through-a-host-cluster). bridge-svc requires `true`.
  capi.host.url:
    default: from the Pod's cluster
    meaning: URL of the host cluster's API server.
  capi.host.token-file:
    default: from the Pod's ServiceAccount
    meaning: File with the token that the gateway or bridge-svc uses to authenticate to the host cluster.
  capi.host.ca-file:
    default: from the Pod's ServiceAccount
    meaning: PEM file with the CA certificate of the host cluster's API server.
