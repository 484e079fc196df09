# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Local stack:
  capi.local.state:
    default: '`.local`'
    meaning: The state folder.
  capi.local.port-offset: 'Added to each port that is not set: `100` lets a second stack run on the machine.'
  capi.local.<part>.port: Port of a part of the stack.
  capi.local.start-timeout: Seconds that a starting process may be idle; a busy one gets ten times as long.
  capi.local.heap: Largest heap of a service, MB; enough for some 300 small clusters.
  capi.local.replicas: Active processes of each service but the gateway, 6 at most; change it while the stack is down.
  capi.local.providers: 'Providers that always run: names separated by commas, or `all`; those of earlier clusters run anyway.'
