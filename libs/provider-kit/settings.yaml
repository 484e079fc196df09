# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.provider.observe-interval: How often a provider polls its cloud resources, in batches. On AWS and Azure, every tenth poll includes the network. With many AWS instances, each poll reads only those that are no longer running, and the others are read every ten minutes. Polling uses at most half of a rate limit, so large accounts are polled less often.
  capi.provider.lookup-settle: How long a provider searches for a resource after a create call got no response, before concluding that the resource does not exist. The value must exceed the time that the cloud needs to list a new resource.
  capi.provider.rate-limits: Whether providers limit their call rate to stay within the clouds' rate limits. `./capi` sets `false` for simulated clouds. Calls that a cloud has throttled are slowed down regardless.
