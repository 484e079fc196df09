package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.provider.contract.FieldsContract;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Every field of the AWS kinds works, is refused, or is listed in the guide as without effect. */
class AwsFieldsTest extends FieldsContract {
  AwsFieldsTest() {
    super("aws");
  }

  @Override
  protected List<String> valid() {
    return List.of(
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSManagedMachinePool",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"awsLaunchTemplate":{"instanceType":"m5.large"}}}
        """,
        """
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta2","kind":"AWSManagedControlPlane",
         "metadata":{"name":"demo","namespace":"default"},"spec":{"region":"eu-central-1"}}
        """,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSCluster",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"region":"eu-central-1","sshKeyName":"default",
          "controlPlaneLoadBalancer":{"loadBalancerType":"nlb"}}}
        """,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSMachine",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"instanceType":"m5.large","sshKeyName":"default","publicIP":true,
          "tenancy":"host","hostAffinity":"host"}}
        """,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSMachinePool",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"awsLaunchTemplate":{"instanceType":"m5.large"}}}
        """);
  }

  @Override
  protected Optional<String> refusal(HasMetadata object) {
    if (object instanceof AWSManagedControlPlane plane) {
      return Unsupported.in(new EksNetwork(plane), Parts.NONE).map(Refusal::message);
    }
    if (object instanceof AWSMachinePool || object instanceof AWSManagedMachinePool) {
      return Optional.empty();
    }
    return object instanceof AWSMachine machine
        ? Unsupported.in(machine).map(Diagnosis::message)
        : Unsupported.in((AWSCluster) object, Parts.NONE).map(Refusal::message);
  }

  /** A subnet that the provider can make. */
  @Override
  protected String element(String list) {
    return list.equals("subnets")
        ? "{\"id\":\"one\",\"cidrBlock\":\"10.0.0.0/24\",\"availabilityZone\":\"eu-central-1a\",\"isPublic\":true}"
        : super.element(list);
  }

  @Override
  protected String listedAs(String path) {
    return path.replace("AWSManagedControlPlane spec.network.", "AWSCluster spec.network.")
        .replace("secondaryControlPlane", "controlPlane");
  }

  @Override
  protected Set<String> handedOn() {
    return Set.of("NodeadmConfig spec", "iamAuthenticatorConfig");
  }
}
