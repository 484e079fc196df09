# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.docker.host:
    default: '`DOCKER_HOST`, else the socket of Docker or Podman'
    meaning: The container engine, `unix:///PATH` or `tcp://HOST:PORT`.
  capi.docker.pull: Whether the engine may pull a missing image; with `false` the machine waits for it.
  capi.docker.node-image: Image of a machine without `customImage`; `{version}` stands for the Machine's version.
  capi.docker.load-balancer-image: Image with HAProxy 2.2 or newer.
  capi.docker.addresses: CIDR block from which each cluster's network gets a /24. Choose one that the host does not use.
  capi.docker.allowed-mounts: Comma-separated paths on the container engine's host that are allowed in `extraMounts`.
  capi.docker.call-timeout: Timeout for each API call. After a timeout, the provider checks whether the call took effect.
