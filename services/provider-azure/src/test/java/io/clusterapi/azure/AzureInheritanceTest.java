package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.provider.contract.InheritanceContract;
import io.clusterapi.provider.contract.ProviderRun;
import org.junit.jupiter.api.Test;

/** Resources with upstream's names and its tag alone, and disks that outlive their machine. */
class AzureInheritanceTest extends InheritanceContract<AzureFixture> {
  private static final String OWNED = "sigs.k8s.io_cluster-api-provider-azure_cluster_demo";

  private String subnet;
  private String balancer;
  private JsonNode declaredBalancer;
  private boolean usersGroup;

  AzureInheritanceTest() {
    super(new AzureFixture());
  }

  @Test
  void aGroupWithoutUpstreamsTagStaysTheUsers() {
    usersGroup = true;
    ProviderRun run = arrive();
    assertThat(surveyAll(run)).isEmpty();

    run.machines().forEach(run::deprovision);
    run.until("the machines are gone", () -> run.machines().isEmpty());
    run.deleteCluster();
    run.until("the cluster is gone", run::gone);

    assertThat(live()).singleElement().extracting(entry -> entry.name()).isEqualTo("demo");
    assertThat(get(ArmType.GROUP, id(ArmType.GROUP, "")).path("tags").has(AzureTags.OWNER_UID))
        .isFalse();
  }

  @Override
  protected void layOutCluster(ProviderRun run, ObjectNode cluster) {
    JsonNode network = cluster.at("/spec/networkSpec");
    declaredBalancer = network.path("apiServerLB");
    String vnet = network.at("/vnet/name").asText();
    put(ArmType.GROUP, "", "{}");
    put(
        ArmType.NETWORK,
        vnet,
        "{'properties':{'addressSpace':{'addressPrefixes':['10.0.0.0/8']}}}");
    String rules =
        put(
            ArmType.SECURITY_GROUP,
            network.at("/subnets/0/securityGroup/name").asText(),
            "{'properties':{}}");
    subnet =
        put(
            ArmType.SUBNET,
            vnet + "/all",
            "{'properties':{'addressPrefix':'10.0.0.0/16','networkSecurityGroup':{'id':'%s'}}}"
                .formatted(rules));
    String address =
        put(
            ArmType.PUBLIC_ADDRESS,
            declaredBalancer.at("/frontendIPs/0/publicIP/name").asText(),
            "{'sku':{'name':'Standard'},'properties':{'publicIPAllocationMethod':'Static','dnsSettings':{'domainNameLabel':'demo-5d1c77a0'}}}");
    balancer =
        put(
            ArmType.LOAD_BALANCER,
            declaredBalancer.path("name").asText(),
            ("{'sku':{'name':'Standard'},'properties':{'backendAddressPools':[{'name':'%s'}],"
                    + "'frontendIPConfigurations':[{'name':'%s','properties':{'publicIPAddress':{'id':'%s'}}}]}}")
                .formatted(
                    declaredBalancer.at("/backendPool/name").asText(),
                    declaredBalancer.at("/frontendIPs/0/name").asText(),
                    address));
    String host = get(ArmType.PUBLIC_ADDRESS, address).at("/properties/dnsSettings/fqdn").asText();
    ((ObjectNode) declaredBalancer.at("/frontendIPs/0/publicIP")).put("dnsName", host);
    cluster.withObject("/spec/controlPlaneEndpoint").put("host", host).put("port", 6443);
    cluster.set("status", json("{'ready':true}"));
  }

  @Override
  protected String layOutMachine(ProviderRun run, String name, boolean controlPlane) {
    String behind = "";
    if (controlPlane) {
      String rule =
          put(
              ArmType.NAT_RULE,
              declaredBalancer.path("name").asText() + "/" + name,
              "{'properties':{'protocol':'Tcp','frontendPort':22,'backendPort':22,'frontendIPConfiguration':{'id':'%s/frontendIPConfigurations/%s'}}}"
                  .formatted(balancer, declaredBalancer.at("/frontendIPs/0/name").asText()));
      behind =
          ",'loadBalancerInboundNatRules':[{'id':'%s'}],'loadBalancerBackendAddressPools':[{'id':'%s/backendAddressPools/%s'}]"
              .formatted(rule, balancer, declaredBalancer.at("/backendPool/name").asText());
    }
    String nic =
        put(
            ArmType.INTERFACE,
            name + "-nic",
            "{'properties':{'ipConfigurations':[{'name':'pipConfig','properties':{'primary':true,'privateIPAllocationMethod':'Dynamic','subnet':{'id':'%s'}%s}}]}}"
                .formatted(subnet, behind));
    return "azure://"
        + put(
            ArmType.MACHINE,
            name,
            """
        {'properties':{'hardwareProfile':{'vmSize':'Standard_D2s_v3'},
          'storageProfile':{'osDisk':{'name':'%1$s_OSDisk','osType':'Linux','createOption':'FromImage'},
            'imageReference':{'communityGalleryImageId':
              '/CommunityGalleries/ClusterAPI-f72ceb4f-5159-4c26-a0fe-2ea738f0d019/Images/capi-ubun2-2404/Versions/1.35.3'}},
          'osProfile':{'computerName':'%1$s','adminUsername':'capi','customData':'I2Nsb3VkLWNvbmZpZwo=',
            'linuxConfiguration':{'disablePasswordAuthentication':true,
              'ssh':{'publicKeys':[{'path':'/home/capi/.ssh/authorized_keys','keyData':'%2$s'}]}}},
          'networkProfile':{'networkInterfaces':[{'id':'%3$s','properties':{'primary':true}}]}}}
        """
                .formatted(name, AzureCalls.sshKey().trim(), nic));
  }

  @Override
  protected String missingHost() {
    return "azure://" + id(ArmType.MACHINE, "another");
  }

  private String put(ArmType type, String name, String body) {
    ObjectNode document = json(body);
    if (type.tagged()) {
      document
          .put("location", "westeurope")
          .putObject("tags")
          .put(OWNED, usersGroup && type == ArmType.GROUP ? "shared" : "owned");
    }
    String id = id(type, name);
    AzureCalls.put(fixture.calls(), AzureFixture.ACCOUNT, type, id, document.toString());
    await(() -> isDone(type, id) && (balancer == null || isDone(ArmType.LOAD_BALANCER, balancer)));
    return id;
  }

  private boolean isDone(ArmType type, String id) {
    return get(type, id)
        .at("/properties/provisioningState")
        .asText("Succeeded")
        .equals("Succeeded");
  }

  private ObjectNode get(ArmType type, String id) {
    return AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, type, id);
  }

  private static String id(ArmType type, String name) {
    return type.id(AzureFixture.SUBSCRIPTION, "demo", name);
  }
}
