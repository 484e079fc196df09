package io.clusterapi.azure;

import static io.clusterapi.azure.AzureNetworksFixture.EDGE;
import static io.clusterapi.azure.AzureNetworksFixture.PRIVATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Private clusters, IPv6, bastions, peerings and edge zones, as Azure shows them. */
class NetworksOnSimulatorTest extends OnSimulator<AzureNetworksFixture> {
  private static final String ZONE =
      ArmType.DNS_ZONE.id(AzureFixture.SUBSCRIPTION, "hub", "demo.capz.io");
  private static final String RECORD = ZONE + "/A/apiserver";

  NetworksOnSimulatorTest() {
    super(new AzureNetworksFixture(PRIVATE));
  }

  @Test
  void aPrivateClusterHasUpstreamsResourcesAndLeavesNothingInTheHub() {
    ProviderRun run = declare(PRIVATE);
    run.create();

    assertThat(run.cluster().getControlPlaneEndpoint().getHost())
        .isEqualTo("apiserver.demo.capz.io");
    assertThat(cloud.simulator().endpoints().targets("apiserver.demo.capz.io", 6443).orElseThrow())
        .hasSize(1);
    assertThat(names("loadBalancers")).containsOnly("demo-internal-lb", "demo", "demo-outbound-lb");
    assertThat(names("publicIPAddresses"))
        .containsOnly(
            "pip-demo-node-outbound", "pip-demo-controlplane-outbound", "demo-azure-bastion-pip");
    assertThat(names("bastionHosts")).containsOnly("demo-azure-bastion");
    assertThat(names("virtualNetworkLinks")).containsOnly("demo-vnet-link", "hub-vnet-link");
    assertThat(names("virtualNetworkPeerings"))
        .containsOnly("demo-vnet-To-hub-vnet", "hub-vnet-To-demo-vnet");
    assertThat(names("natGateways")).isEmpty();
    assertThat(pools("cp-0"))
        .containsOnly("demo-internal-lb-backendPool", "demo-outbound-lb-outboundBackendPool");
    assertThat(pools("w-0")).containsOnly("demo-outboundBackendPool");
    assertThat(run.object(AzureMachine.class, "w-0").getStatus().addresses)
        .extracting(address -> address.address)
        .anyMatch(address -> address.startsWith("10.0.0."))
        .anyMatch(address -> address.startsWith("fd00::"));
    assertThat(azureJson().path("loadBalancerName").asText()).isEqualTo("demo");

    run.delete();
    assertThat(live()).extracting(LedgerEntry::name).containsOnly("hub", "hub-vnet");
  }

  @Test
  void aClusterInAnEdgeZoneHasNoFailureDomainsAndBothLoadBalancers() {
    ProviderRun run = declare(EDGE);
    run.create();

    assertThat(run.cluster().getFailureDomains()).isEmpty();
    assertThat(run.cluster().getControlPlaneEndpoint().getHost()).startsWith("127.");
    assertThat(names("loadBalancers"))
        .containsOnly("demo-public-lb", "demo-public-lb-internal", "demo");
    assertThat(pools("cp-0"))
        .containsOnly("demo-public-lb-backendPool", "demo-public-lb-backendPool-internal");
    assertThat(look(ArmType.MACHINE, "w-0").at("/extendedLocation/name").asText())
        .isEqualTo("luxembourg");
    assertThat(azureJson().path("extendedLocationName").asText()).isEqualTo("luxembourg");
    run.delete();
  }

  @Test
  void aUsersZoneStaysAndLosesTheClustersRecordAndLinks() {
    ProviderRun run = declare(PRIVATE);
    put(ArmType.DNS_ZONE, ZONE, "{\"location\":\"global\"}");
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());

    remove(run);
    assertThat(live())
        .extracting(LedgerEntry::name)
        .containsOnly("hub", "hub-vnet", "demo.capz.io");
  }

  @Test
  void aUsersRecordWithAnotherAddressIsRefusedAndStays() {
    ProviderRun run = declare(PRIVATE);
    put(ArmType.DNS_ZONE, ZONE, "{\"location\":\"global\"}");
    put(
        ArmType.DNS_RECORD,
        RECORD,
        "{\"properties\":{\"ttl\":60,\"aRecords\":[{\"ipv4Address\":\"10.7.0.7\"}]}}");

    untilSaid(run, RECORD, "does not belong to this object");
    remove(run);
    JsonNode record =
        AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, ArmType.DNS_RECORD, RECORD);
    assertThat(record.findValuesAsText("ipv4Address")).containsOnly("10.7.0.7");
  }

  @Test
  void withoutAZoneTheEndpointKeepsItsName() {
    ProviderRun run =
        declare(
            PRIVATE.replace(
                "\"privateDNSZoneResourceGroup\":\"hub\"",
                "\"privateDNSZone\":\"None\",\"privateDNSZoneName\":\"corp.example\""));
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());

    assertThat(run.cluster().getControlPlaneEndpoint().getHost())
        .isEqualTo("apiserver.corp.example");
    assertThat(names("privateDnsZones")).isEmpty();
  }

  @Test
  void aPeeringWithAMissingNetworkIsReportedAndDoesNotHoldUpTheDeletion() {
    ProviderRun run = declare(PRIVATE.replace("hub-vnet", "absent"));

    untilSaid(run, "peering-demo-vnet-To-absent", "was not found");
    run.delete();
  }

  private ProviderRun declare(String fields) {
    return ProviderRun.of(fixture, cloud, AzureNetworksFixture.objects(AzureFixture.NAME, fields));
  }

  private static void remove(ProviderRun run) {
    run.deleteCluster();
    run.until("the cluster is gone", run::gone);
  }

  private List<String> names(String type) {
    return live().stream()
        .filter(entry -> entry.type().endsWith("/" + type))
        .map(LedgerEntry::name)
        .toList();
  }

  private List<String> pools(String machine) {
    return look(ArmType.INTERFACE, machine + "-nic")
        .at("/properties/ipConfigurations/0/properties/loadBalancerBackendAddressPools")
        .findValuesAsText("id")
        .stream()
        .map(id -> id.substring(id.lastIndexOf('/') + 1))
        .toList();
  }

  private JsonNode azureJson() {
    String encoded =
        fixture
            .secrets()
            .all
            .get("default/demo-azure-json")
            .getData()
            .get("control-plane-azure.json");
    try {
      return Mapper.json().readTree(Base64.getDecoder().decode(encoded));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonNode look(ArmType type, String name) {
    return AzureCalls.get(
        fixture.calls(),
        AzureFixture.ACCOUNT,
        type,
        type.id(AzureFixture.SUBSCRIPTION, "demo", name));
  }

  private void put(ArmType type, String id, String body) {
    AzureCalls.put(fixture.calls(), AzureFixture.ACCOUNT, type, id, body);
  }
}
