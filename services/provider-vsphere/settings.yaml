# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.vsphere.endpoint:
    default: the vCenter itself
    meaning: Endpoint override for every vCenter, such as the simulator's URL.
  capi.vsphere.username: vCenter username for clusters whose VSphereCluster specifies no identity.
  capi.vsphere.password: The password of `capi.vsphere.username`.
  capi.vsphere.servers: Comma-separated vCenters to which the provider may send `capi.vsphere.password` and the passwords of VSphereClusterIdentities. Write them as in `spec.server`, or use `*` to allow any. Ignored if `capi.vsphere.endpoint` is set.
  capi.vsphere.identity-namespace: Namespace that contains the Secrets of VSphereClusterIdentities.
  capi.vsphere.verify-certificates: Whether the certificate of a vCenter without a `thumbprint` is verified against the JDK's trust store.
  capi.vsphere.call-timeout: Timeout for each API call. After a timeout, the provider checks whether the call took effect.
