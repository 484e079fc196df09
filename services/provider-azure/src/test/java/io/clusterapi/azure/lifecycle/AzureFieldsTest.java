package io.clusterapi.azure.lifecycle;

import io.clusterapi.azure.AzureService;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.provider.contract.FieldsContract;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;

/**
 * Every field of the Azure kinds works, is refused, or is listed in the guide as without effect.
 */
class AzureFieldsTest extends FieldsContract {
  AzureFieldsTest() {
    super("azure");
  }

  @Override
  protected Map<Class<? extends SpecificRecord>, Set<String>> unread() {
    return new AzureService().unread();
  }

  @Override
  protected List<String> valid() {
    return List.of(
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureManagedControlPlane",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"version":"v1.33.3","location":"westeurope","subscriptionID":"s",
          "resourceGroupName":"demo","identityRef":{"name":"id"}}}
        """,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureManagedMachinePool",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"mode":"System","sku":"Standard_D2s_v3"}}
        """,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureCluster",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"location":"westeurope","subscriptionID":"00000000-0000-0000-0000-000000000001",
          "identityRef":{"kind":"AzureClusterIdentity","name":"id"},
          "networkSpec":{"vnet":{"cidrBlocks":["10.0.0.0/8","fd00::/48"]},
           "subnets":[{"name":"all","role":"cluster","cidrBlocks":["10.0.0.0/16"]}]}}}
        """,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureMachine",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"vmSize":"Standard_D2s_v3","sshPublicKey":"","osDisk":{"osType":"Linux"}}}
        """,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureMachinePool",
         "metadata":{"name":"demo","namespace":"default"},
         "spec":{"location":"westeurope",
          "template":{"vmSize":"Standard_D2s_v3","osDisk":{"osType":"Linux"}}}}
        """);
  }

  @Override
  protected Optional<String> refusal(HasMetadata object) {
    if (object instanceof AzureMachinePool || object.getKind().startsWith("AzureManaged")) {
      return Optional.empty();
    }
    return object instanceof AzureMachine machine
        ? Unsupported.in(machine.getSpec()).map(Diagnosis::message)
        : Unsupported.in(((AzureCluster) object).getSpec()).map(Refusal::message);
  }

  /** Fields that every data disk must have. */
  @Override
  protected String element(String list) {
    return "{\"nameSuffix\":\"data\",\"diskSizeGB\":8,\"lun\":0}";
  }

  /**
   * Fields that are copied into the configuration of the cloud provider. AzureManagedMappingTest
   * tries each field of the deprecated kinds of AKS.
   */
  @Override
  protected Set<String> handedOn() {
    return Set.of(
        "backOffs",
        "rateLimits[].config",
        "AzureManagedControlPlane spec",
        "AzureManagedMachinePool spec");
  }
}
