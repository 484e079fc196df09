# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.aws.endpoint:
    default: AWS' own
    meaning: Address of all AWS services, for example of the simulator.
  capi.aws.ec2.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Address of EC2 alone.
  capi.aws.elasticloadbalancing.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Address of Elastic Load Balancing alone.
  capi.aws.secretsmanager.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Address of Secrets Manager alone; instances get it too.
  capi.aws.ssm.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Address of Systems Manager alone; instances get it too.
  capi.aws.sts.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Address of the Security Token Service alone, where roles are assumed.
  capi.aws.identity-namespace: Where the Secrets of AWSClusterStaticIdentities are.
  capi.aws.role-policies: ARNs that `roleAdditionalPolicies` may name; a final `*` matches any rest. Every tenant can get their rights.
  capi.aws.call-timeout: After this time the result of a call counts as unknown, and the provider checks it.
