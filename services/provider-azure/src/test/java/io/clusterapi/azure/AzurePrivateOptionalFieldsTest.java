package io.clusterapi.azure;

import io.clusterapi.model.Kind;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import io.clusterapi.provider.part.PartRequest;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Every optional field of a private AzureCluster may be left out. */
@Tag("ci")
class AzurePrivateOptionalFieldsTest extends OptionalFieldsContract {
  AzurePrivateOptionalFieldsTest() {
    super(
        new AzureService(),
        AzureNetworksFixture.objects(AzureFixture.NAME, AzureNetworksFixture.PRIVATE));
  }

  @Override
  protected boolean isSampled() {
    return true;
  }

  @Override
  protected boolean covers(Kind kind) {
    return kind.type() == AzureCluster.class;
  }

  @Override
  protected Map<String, String> values() {
    return Map.of("AzureCluster spec.networkSpec.privateDNSZoneName", "\"corp.example\"");
  }

  @Override
  protected Set<String> never() {
    return Set.of(
        "AzureCluster spec.identityRef.namespace",
        "AzureCluster spec.extendedLocation",
        "AzureCluster spec.bastionSpec.azureBastion.subnet.natGateway.name",
        "AzureCluster spec.bastionSpec.azureBastion.subnet.routeTable.name",
        "AzureCluster spec.networkSpec.nodeOutboundLB.availabilityZones",
        "AzureCluster spec.networkSpec.nodeOutboundLB.frontendIPs.privateIP",
        "AzureCluster spec.networkSpec.apiServerLB.frontendIPs.publicIP");
  }

  @Override
  protected Map<String, String> attributes(PartRequest request) {
    return Map.of("managed", "true", "zones", "1,2,3", "zone", "1");
  }
}
