package io.clusterapi.simulator.azure;

import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.simulator.azure.ArmRest.SUBSCRIPTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.clusterapi.simulator.RecordingKubeadm;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the simulated Azure refuses of IPv6, private addresses, bastions, peerings and zones. */
class AzureNetworksTest {
  private static final String GROUP = SUBSCRIPTION + "/resourceGroups/c1";
  private static final String NETWORK = GROUP + "/providers/Microsoft.Network/";
  private static final String ZONE = "privateDnsZones/c1.capz.io";

  @TempDir static Path folder;
  private static Simulator simulator;
  private static ArmRest arm;

  @BeforeAll
  static void start() {
    simulator =
        Simulator.start(SimulatorSettings.in(folder), (_, _, _, _, _, _) -> new RecordingKubeadm());
    arm = new ArmRest(simulator.uri());
    arm.put(GROUP, "{\"location\":\"westeurope\"}");
    make("virtualNetworks/v", network("'10.0.0.0/8','fd00::/56'"));
    make("virtualNetworks/twin", network("'10.1.0.0/16'"));
    make("virtualNetworks/v/subnets/s", "{'properties':{'addressPrefix':'10.0.0.0/16'}}");
    make("publicIPAddresses/ip", "{@,'properties':{'publicIPAllocationMethod':'Static'}}");
    make("loadBalancers/lb", internal("10.0.0.100"));
    make(ZONE, "{'location':'global'}");
    make(ZONE + "/virtualNetworkLinks/l", link());
    put(
        ZONE + "/A/apiserver",
        "{'properties':{'ttl':300,'aRecords':[{'ipv4Address':'10.0.0.100'}]}}");
  }

  @AfterAll
  static void stop() {
    simulator.close();
  }

  static Stream<Arguments> refusals() {
    String subnet = "'subnet':{'id':'~virtualNetworks/v/subnets/s'}";
    String main = "{'name':'a','properties':{" + subnet + "}}";
    String second = "{'name':'b','properties':{'privateIPAddressVersion':'IPv6'," + subnet + "}}";
    String edge =
        "{@,'extendedLocation':{'type':'EdgeZone','name':'%s'},'properties':{'ipConfigurations':["
            + main
            + "]}}";
    return Stream.of(
        arguments(
            "virtualNetworks/v/subnets/t",
            "{'properties':{'addressPrefixes':['10.2.0.0/16','fd00::/60']}}",
            "InvalidIPv6SubnetPrefixLength"),
        arguments(
            "virtualNetworks/v/subnets/t",
            "{'properties':{'addressPrefixes':['10.2.0.0/16','fd01::/64']}}",
            "NetcfgInvalidSubnet"),
        arguments(
            "networkInterfaces/n",
            "{@,'properties':{'ipConfigurations':[" + main + "," + second + "]}}",
            "SubnetHasNoPrefixOfIpVersion"),
        arguments("networkInterfaces/n", edge.formatted("losangeles"), "InvalidExtendedLocation"),
        arguments("networkInterfaces/n", edge.formatted("luxembourg"), "ExtendedLocationMismatch"),
        arguments("loadBalancers/other", internal("10.0.0.100"), "PrivateIPAddressIsAllocated"),
        arguments("loadBalancers/other", internal("10.0.0.3"), "PrivateIPAddressInReservedRange"),
        arguments("loadBalancers/other", internal("10.1.0.9"), "PrivateIPAddressNotInSubnet"),
        arguments(
            "bastionHosts/b",
            "{@,'properties':{'ipConfigurations':[{'properties':{"
                + subnet
                + ",'publicIPAddress':{'id':'~publicIPAddresses/ip'}}}]}}",
            "InvalidBastionSubnet"),
        arguments(
            "virtualNetworks/v/virtualNetworkPeerings/p",
            "{'properties':{'remoteVirtualNetwork':{'id':'~virtualNetworks/twin'}}}",
            "VnetAddressSpacesOverlap"),
        arguments(
            "privateDnsZones/a.example",
            "{'location':'westeurope'}",
            "LocationNotAvailableForResourceType"),
        arguments(
            "privateDnsZones/a.example/virtualNetworkLinks/l", link(), "ParentResourceNotFound"),
        arguments(ZONE + "/virtualNetworkLinks/second", link(), "BadRequest"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refuses(String path, String body, String code) {
    assertThat(ArmRest.code(put(path, body))).isEqualTo(code);
  }

  @Test
  void aZoneWithALinkCannotBeDeleted() {
    assertThat(ArmRest.code(arm.delete(NETWORK + ZONE))).isEqualTo("CannotDeleteResource");
  }

  @Test
  void onlyTheNameInALinkedZoneLeadsToTheInternalLoadBalancer() {
    make("privateDnsZones/unlinked.capz.io", "{'location':'global'}");
    put(
        "privateDnsZones/unlinked.capz.io/A/apiserver",
        "{'properties':{'ttl':300,'aRecords':[{'ipv4Address':'10.0.0.100'}]}}");

    assertThat(simulator.endpoints().address("apiserver.c1.capz.io").orElseThrow())
        .startsWith("127.");
    assertThat(simulator.endpoints().address("apiserver.unlinked.capz.io")).isEmpty();
  }

  @Test
  void anInternalLoadBalancerDoesNotAnswerItsOwnMachines() {
    assertThat(simulator.endpoints().servesItsTargets("apiserver.c1.capz.io")).isFalse();
    assertThat(simulator.endpoints().servesItsTargets("127.0.0.1")).isTrue();
  }

  private static String network(String ranges) {
    return "{@,'properties':{'addressSpace':{'addressPrefixes':[%s]}}}".formatted(ranges);
  }

  private static String link() {
    return "{'location':'global','properties':{'registrationEnabled':false,'virtualNetwork':{'id':'~virtualNetworks/v'}}}";
  }

  private static String internal(String address) {
    String rules =
        ",'loadBalancingRules':[{'name':'r','properties':{'frontendPort':6443,"
            + "'frontendIPConfiguration':{'id':'~loadBalancers/lb/frontendIPConfigurations/f'}}}]";
    return ("{@,'properties':{'frontendIPConfigurations':[{'name':'f','properties':{"
            + "'privateIPAddress':'%s','subnet':{'id':'~virtualNetworks/v/subnets/s'}}}]%s}}")
        .formatted(address, rules);
  }

  /** In the body, {@code @} stands for region and tier, and {@code ~} begins an identifier. */
  private static HttpResponse<String> put(String path, String body) {
    return arm.put(
        NETWORK + path,
        body.replace("@", "'location':'westeurope','sku':{'name':'Standard'}")
            .replace("~", NETWORK)
            .replace('\'', '"'));
  }

  private static void make(String path, String body) {
    HttpResponse<String> answer = put(path, body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> arm.get(NETWORK + path).body().contains("Succeeded"));
  }
}
