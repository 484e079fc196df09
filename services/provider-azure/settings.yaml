# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.azure.endpoint:
    default: the standard Azure endpoint
    meaning: Endpoint override for Azure Resource Manager, such as the simulator's URL.
  capi.azure.authority-host:
    default: the standard Azure endpoint
    meaning: Address of the Microsoft Entra ID endpoint that issues access tokens.
  capi.azure.metadata-endpoint: Address of the instance metadata service, from which the provider requests tokens for identities of type UserAssignedMSI.
  capi.azure.federated-token-file:
    default: environment variable `AZURE_FEDERATED_TOKEN_FILE`
    meaning: File with the federated token for identities of type WorkloadIdentity.
  capi.azure.call-timeout: Timeout for each API call. After a timeout, the provider checks whether the call took effect.
