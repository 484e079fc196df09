# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Local stack:
  capi.local.state:
    default: '`.local`'
    meaning: The state folder.
  capi.local.port-offset: 'Added to each port that is not set: `100` lets a second stack run on the machine.'
  capi.local.<part>.port: Port of a part of the stack.
  capi.local.start-timeout: Seconds that a starting process may be idle; a busy one gets ten times as long.
  capi.local.heap: Largest heap of a service, MB; enough for some 300 small clusters. An installation [computes its default](../guide/installation.md#memory).
  capi.local.kafka.heap: Largest heap of the embedded broker, MB. An installation computes its default.
  capi.local.compiler: 'The highest tier of the JIT compiler: `c1` starts faster and needs less memory, `c2` optimizes hot code.'
  capi.local.cloud: '`sim` or `real`: the default of `--cloud` for `up` and `install`.'
  capi.local.replicas: Active processes of each service but the gateway, 6 at most; change it while the stack is down.
  capi.local.providers: 'Providers that always run: names separated by commas, or `all`; those of earlier clusters run anyway.'
