# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
machine-svc:
  capi.remediation.kubeconfig: Kubeconfig of the Kubernetes API with the remediation templates that MachineHealthChecks name.
  capi.quota.machines-per-namespace: The most declared Machines in one namespace.
