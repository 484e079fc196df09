# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.vsphere.endpoint:
    default: the vCenter itself
    meaning: Address used for every vCenter, for example of the simulator.
  capi.vsphere.username: Account for clusters whose VSphereCluster names no identity.
  capi.vsphere.password: The password of `capi.vsphere.username`.
  capi.vsphere.servers: The vCenters that may get that password and those of VSphereClusterIdentities, written as in `spec.server` and separated by commas; `*` allows any. Not checked with `capi.vsphere.endpoint`.
  capi.vsphere.identity-namespace: Where the Secrets of VSphereClusterIdentities are.
  capi.vsphere.verify-certificates: Whether a vCenter without `thumbprint` has to be signed by an authority the JDK trusts.
  capi.vsphere.call-timeout: After this time the result of a call counts as unknown, and the provider checks it.
