# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.azure.endpoint:
    default: Azure's own
    meaning: Address of Resource Manager, for example of the simulator.
  capi.azure.authority-host:
    default: Azure's own
    meaning: Address of the token endpoint.
  capi.azure.metadata-endpoint: Address of the instance metadata service, which identities of type UserAssignedMSI ask for tokens.
  capi.azure.federated-token-file:
    default: environment variable `AZURE_FEDERATED_TOKEN_FILE`
    meaning: File with the token that identities of type WorkloadIdentity show.
  capi.azure.call-timeout: After this time the result of a call counts as unknown, and the provider checks it.
