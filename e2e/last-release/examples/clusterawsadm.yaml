# The IAM roles and instance profiles that clusters on AWS need. See docs/guide/aws.md.
#   clusterawsadm bootstrap iam create-cloudformation-stack --config examples/clusterawsadm.yaml
apiVersion: bootstrap.aws.infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSIAMConfiguration
spec:
  controlPlane:
    # Otherwise every Pod on a control plane Node can terminate any instance in the account.
    disableClusterAPIControllerPolicyAttachment: true
  eks:
    # The default roles of an AWSManagedMachinePool and an AWSFargateProfile.
    managedMachinePool: {disable: false}
    fargate: {disable: false}
