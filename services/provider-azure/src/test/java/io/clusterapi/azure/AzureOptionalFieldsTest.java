package io.clusterapi.azure;

import io.clusterapi.azure.planning.ScaleSet;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureClusterTemplate;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolTemplate;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolTemplateSpec;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import io.clusterapi.provider.part.PartRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Every optional field of the Azure kinds may be left out. */
@Tag("ci")
class AzureOptionalFieldsTest extends OptionalFieldsContract {
  private static final String CLUSTER_TEMPLATE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureClusterTemplate",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"template":{"spec":{"location":"westeurope",
        "subscriptionID":"00000000-0000-0000-0000-000000000001",
        "identityRef":{"kind":"AzureClusterIdentity","name":"id"}}}}}
      """;

  private static final String POOL_MACHINE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureMachinePoolMachine",
       "metadata":{"name":"demo","namespace":"default"},"spec":{"providerID":"azure:///one"}}
      """;

  AzureOptionalFieldsTest() {
    super(new AzureService(), declared());
  }

  private static List<HasMetadata> declared() {
    List<HasMetadata> all = new ArrayList<>(new AzureFixture().declared());
    all.add(AzureFixture.object(AzureClusterTemplate.class, CLUSTER_TEMPLATE));
    all.add(AzureFixture.pool("pool"));
    all.add(poolTemplate());
    all.add(AzureFixture.object(AzureMachinePoolMachine.class, POOL_MACHINE));
    return all;
  }

  private static AzureMachinePoolTemplate poolTemplate() {
    AzureMachinePoolTemplate template = new AzureMachinePoolTemplate();
    template.setMetadata(AzureFixture.pool("pools").getMetadata());
    template.setSpec(new AzureMachinePoolTemplateSpec());
    template.getSpec().template = new AzureMachinePoolTemplateSpec.Template();
    template.getSpec().template.spec = AzureFixture.pool("pools").getSpec();
    return template;
  }

  /** The kinds of AKS need another cluster. */
  @Override
  protected boolean covers(Kind kind) {
    return !kind.kind().contains("Managed");
  }

  /**
   * Fields that exclude others which the test sets first: further kinds of images and credentials,
   * and fields of private clusters, which {@link AzurePrivateOptionalFieldsTest} covers.
   */
  @Override
  protected boolean isSampled() {
    return true;
  }

  @Override
  protected Set<String> never() {
    Set<String> never = new HashSet<>();
    for (String spec :
        List.of(
            "AzureMachine spec",
            "AzureMachineTemplate spec.template.spec",
            "AzureMachinePool spec.template",
            "AzureMachinePoolTemplate spec.template.spec.template")) {
      for (String field :
          List.of(
              "id",
              "marketplace",
              "sharedGallery",
              "computeGallery.resourceGroup",
              "computeGallery.subscriptionID")) {
        never.add(spec + ".image." + field);
      }
    }
    for (String spec : List.of("AzureCluster spec", "AzureClusterTemplate spec.template.spec")) {
      for (String field :
          List.of(
              "apiServerLB.availabilityZones",
              "apiServerLB.frontendIPs.privateIP",
              "nodeOutboundLB.availabilityZones",
              "nodeOutboundLB.frontendIPs.privateIP",
              "nodeOutboundLB.idleTimeoutInMinutes",
              "nodeOutboundLB.sku",
              "nodeOutboundLB.type",
              "privateDNSZoneName",
              "privateDNSZoneResourceGroup")) {
        never.add(spec + ".networkSpec." + field);
      }
      never.add(spec + ".bastionSpec.azureBastion.subnet");
    }
    never.add("AzureClusterTemplate spec.template.spec.networkSpec.apiServerLB.sku");
    never.add("AzureClusterTemplate spec.template.spec.networkSpec.apiServerLB.type");
    never.add(
        "AzureClusterTemplate spec.template.spec.networkSpec.apiServerLB.idleTimeoutInMinutes");
    never.add("AzureMachineTemplate spec.template.spec.providerID");
    never.add("AzureMachinePoolTemplate spec.template.spec.providerID");
    never.add("AzureMachinePoolTemplate spec.template.spec.providerIDList");
    never.add("AzureClusterIdentity spec.allowedNamespaces.selector.matchExpressions");
    never.add("AzureClusterIdentity spec.userAssignedIdentityCredentialsPath");
    return never;
  }

  @Override
  protected Map<String, String> values() {
    String key = "\"c3NoLWVkMjU1MTkgQUFBQQ==\"";
    return Map.of(
        "AzureCluster spec.identityRef.namespace",
        "\"default\"",
        "AzureMachine spec.sshPublicKey",
        key,
        "AzureMachinePool spec.template.sshPublicKey",
        key,
        "AzureMachinePoolTemplate spec.template.spec.template.sshPublicKey",
        key);
  }

  @Override
  protected Map<String, String> attributes(PartRequest request) {
    if (request.key().equals(ScaleSet.KEY)) {
      ScaleSet.State state =
          new ScaleSet.State(1, "Succeeded", "v1.35.3", List.of(), List.of(), null, null);
      return Map.of(ScaleSet.STATE, Mapper.valueToTree(state).toString(), "principal", "own");
    }
    return Map.of(
        "managed",
        "true",
        "zones",
        "1,2,3",
        "fqdn",
        "demo.example",
        "zone",
        "1",
        "principal",
        "own");
  }
}
