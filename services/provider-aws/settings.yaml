# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Providers:
  capi.aws.endpoint:
    default: the standard AWS endpoints
    meaning: Endpoint override for all AWS services, such as the simulator's URL.
  capi.aws.ec2.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Endpoint override for EC2.
  capi.aws.elasticloadbalancing.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Endpoint override for Elastic Load Balancing.
  capi.aws.secretsmanager.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Endpoint override for Secrets Manager. Instances also use it.
  capi.aws.ssm.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Endpoint override for Systems Manager. Instances also use it.
  capi.aws.sts.endpoint:
    default: '`capi.aws.endpoint`'
    meaning: Endpoint override for the Security Token Service (STS), which is used to assume roles.
  capi.aws.identity-namespace: Namespace that contains the Secrets of AWSClusterStaticIdentities.
  capi.aws.role-policies: IAM policy ARNs that are allowed in `roleAdditionalPolicies`. A trailing `*` is a wildcard. Every tenant can obtain the permissions of these policies.
  capi.aws.call-timeout: Timeout for each API call. After a timeout, the provider checks whether the call took effect.
