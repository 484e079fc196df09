# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.maas.endpoint:
    default: none, required
    meaning: Address of MAAS with `/MAAS`, such as `http://maas.example.org:5240/MAAS`.
  capi.maas.api-key:
    default: none, required
    meaning: Key of a MAAS user of the provider's own, `consumer:token:secret`.
  capi.maas.call-timeout: After this time the result of a call counts as unknown, and the provider checks it.
  capi.maas.mark-failed-broken: Whether a machine whose [deployment failed](../guide/maas.md#machines) is marked as broken; `false` releases it.
