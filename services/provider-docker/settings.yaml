# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.docker.host:
    default: '`DOCKER_HOST`, else the socket of Docker or Podman'
    meaning: The container engine, `unix:///PATH` or `tcp://HOST:PORT`.
  capi.docker.pull: Whether the engine may pull a missing image; with `false` the machine waits for it.
  capi.docker.node-image: Image of a machine without `customImage`; `{version}` stands for the Machine's version.
  capi.docker.load-balancer-image: Image with HAProxy 2.2 or newer.
  capi.docker.addresses: Range from which each cluster's network gets a /24; choose one that the host does not use.
  capi.docker.allowed-mounts: Paths of the engine's host that `extraMounts` may name, separated by commas.
  capi.docker.call-timeout: After this time the result of a call counts as unknown, and the provider checks it.
