package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.Simulator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Clusters with the optional parts of a network, beside a hub network of the user's. */
final class AzureNetworksFixture extends AzureFixture {
  static final String HUB = ArmType.NETWORK.id(SUBSCRIPTION, "hub", "hub-vnet");

  /** Private and dual stack, with a bastion, a peering, and its DNS zone in the hub's group. */
  static final String PRIVATE =
      """
      "bastionSpec":{"azureBastion":{"subnet":{"name":"AzureBastionSubnet","role":"bastion",
       "cidrBlocks":["10.0.255.0/26"]}}},
      "networkSpec":{"privateDNSZoneResourceGroup":"hub",
       "vnet":{"cidrBlocks":["10.0.0.0/16","fd00:0::/56"],
        "peerings":[{"resourceGroup":"hub","remoteVnetName":"hub-vnet"}]},
       "apiServerLB":{"type":"Internal","availabilityZones":["1","2","3"],
        "frontendIPs":[{"name":"private","privateIP":"10.0.0.100"}]},
       "nodeOutboundLB":{},"controlPlaneOutboundLB":{},
       "subnets":[{"name":"all","role":"cluster","cidrBlocks":["10.0.0.0/24","fd00:0::/64"],
        "routeTable":{"name":""}}]}
      """;

  /** In an edge zone, with a public and a private address of the API server. */
  static final String EDGE =
      """
      "extendedLocation":{"name":"luxembourg","type":"EdgeZone"},
      "networkSpec":{"nodeOutboundLB":{},
       "apiServerLB":{"frontendIPs":[{"name":"private","privateIP":"10.0.0.100"},{"name":"public"}]},
       "subnets":[{"name":"all","role":"cluster","cidrBlocks":["10.0.0.0/24"],
        "routeTable":{"name":""},"natGateway":{"name":""}}]}
      """;

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final String fields;

  /**
   * @param fields of the AzureCluster's spec
   */
  AzureNetworksFixture(String fields) {
    this.fields = fields;
  }

  static AzureCluster cluster(String name, String fields) {
    return object(
        AzureCluster.class,
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureCluster",
         "metadata":{"name":"%s","namespace":"default"},
         "spec":{"location":"westeurope","subscriptionID":"%s","resourceGroup":"demo",
          "identityRef":{"kind":"AzureClusterIdentity","name":"id"},%s}}
        """
            .formatted(name, SUBSCRIPTION, fields));
  }

  static List<HasMetadata> objects(String name, String fields) {
    return List.of(
        object(AzureClusterIdentity.class, IDENTITY),
        cluster(name, fields),
        object(AzureMachineTemplate.class, TEMPLATE));
  }

  @Override
  public List<HasMetadata> declared() {
    return objects(NAME, fields);
  }

  // The spokes of a hub need ranges of their own.
  @Override
  public List<HasMetadata> neighbor() {
    return objects(NEIGHBOR, fields.replace("10.0.", "10.9.").replace("fd00:0:", "fd00:9:"));
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    return fields.contains("extendedLocation") ? Optional.empty() : Optional.of(declared());
  }

  @Override
  public boolean covers(String call) {
    return call.matches("(?i).* .*(bastionHosts|Peerings|privateDnsZones|loadBalancers).*");
  }

  @Override
  public void furnish(Simulator simulator) {
    URI base = simulator.uri();
    String form =
        "grant_type=client_credentials&scope=x%2F.default&client_secret=simulated-password"
            + "&client_id=00000000-0000-0000-0000-000000000003";
    String token =
        send(HttpRequest.newBuilder(
                    base.resolve("/00000000-0000-0000-0000-000000000002/oauth2/v2.0/token"))
                .POST(BodyPublishers.ofString(form)))
            .path("access_token")
            .asText();
    String body =
        """
        {"location":"westeurope","properties":{"addressSpace":{"addressPrefixes":["172.16.0.0/16"]}}}
        """;
    for (String id : List.of(ArmType.GROUP.id(SUBSCRIPTION, "hub", ""), HUB)) {
      send(
          HttpRequest.newBuilder(base.resolve(id + "?api-version=2024-05-01"))
              .header("Authorization", "Bearer " + token)
              .PUT(BodyPublishers.ofString(body)));
    }
  }

  private static JsonNode send(HttpRequest.Builder request) {
    HttpResponse<String> answer = HTTP.sendAsync(request.build(), BodyHandlers.ofString()).join();
    assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
    try {
      return Mapper.json().readTree(answer.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<Drift> drifts() {
    List<Drift> all = new ArrayList<>(super.drifts());
    if (fields.equals(PRIVATE)) {
      all.add(deleted(ArmType.DNS_RECORD, PartKeys.KEY_DNS_RECORD, "10.0.0.100"));
      all.add(deleted(ArmType.DNS_LINK, PartKeys.dnsLink("demo-vnet"), "demo-vnet"));
      all.add(deleted(ArmType.BASTION, PartKeys.KEY_BASTION, "AzureBastionSubnet"));
      all.add(deleted(ArmType.PEERING, PartKeys.peering("demo-vnet-To-hub-vnet"), "\"Connected"));
      all.add(deleted(ArmType.PEERING, PartKeys.peering("hub-vnet-To-demo-vnet"), "\"Connected"));
    }
    return all;
  }

  private Drift deleted(ArmType type, String key, String sign) {
    return new Drift(
        "the deleted " + key,
        run -> AzureCalls.delete(calls(), ACCOUNT, type, run.clusterParts().get(key).id()),
        run -> {
          PartState part = run.clusterParts().get(key);
          return part.ready()
              && part.incarnation() > 0
              && AzureCalls.get(calls(), ACCOUNT, type, part.id()).toString().contains(sign);
        });
  }
}
