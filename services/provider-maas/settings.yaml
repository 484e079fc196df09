# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.maas.endpoint:
    default: none, required
    meaning: URL of MAAS, including `/MAAS`, such as `http://maas.example.org:5240/MAAS`.
  capi.maas.api-key:
    default: none, required
    meaning: API key of a MAAS user that is dedicated to the provider, as `consumer:token:secret`.
  capi.maas.call-timeout: Timeout for each API call. After a timeout, the provider checks whether the call took effect.
  capi.maas.mark-failed-broken: Whether a machine whose [deployment failed](../guide/maas.md#machines) is marked as broken in MAAS. If `false`, the machine is released instead.
  capi.maas.erase-disks: Whether the provider has MAAS [erase a server's disks](../guide/maas.md#disk-erasure) when it releases the server. If `false`, the server's next user can read the cluster's keys and data.
