# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
machine-svc:
  capi.remediation.kubeconfig: Kubeconfig of the cluster that contains the remediation templates to which MachineHealthChecks refer.
  capi.quota.machines-per-namespace: Maximum number of desired Machines per namespace.
