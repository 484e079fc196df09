package io.clusterapi.simulator.azure;

import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.simulator.azure.ArmRest.SUBSCRIPTION;
import static io.clusterapi.simulator.azure.ArmRest.code;
import static io.clusterapi.simulator.azure.ArmRest.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.simulator.RecordingKubeadm;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated Azure over its wire. */
class AzureCloudTest {
  private static final String GROUP = SUBSCRIPTION + "/resourceGroups/c1";
  private static final String NETWORK = GROUP + "/providers/Microsoft.Network/";
  private static final String COMPUTE = GROUP + "/providers/Microsoft.Compute/";
  private static final String VNET = NETWORK + "virtualNetworks/v";
  private static final String SUBNET = VNET + "/subnets/s";

  @TempDir Path folder;
  private Simulator simulator;
  private ArmRest arm;

  @BeforeEach
  void start() {
    simulator =
        Simulator.start(SimulatorSettings.in(folder), (_, _, _, _, _, _) -> new RecordingKubeadm());
    arm = new ArmRest(simulator.uri());
  }

  @AfterEach
  void stop() {
    simulator.close();
  }

  private void made(String path, String body) {
    HttpResponse<String> answer = arm.put(path, body);
    assertThat(answer.statusCode()).as(answer.body()).isIn(200, 201);
    settled(path);
  }

  private void settled(String path) {
    await()
        .until(() ->
            json(arm.get(path)).at("/properties/provisioningState").asText().equals("Succeeded"));
  }

  private void network() {
    made(GROUP, "{\"location\":\"westeurope\",\"tags\":{\"a\":\"b\"}}");
    made(
        VNET,
        "{\"location\":\"westeurope\",\"properties\":{\"addressSpace\":{\"addressPrefixes\":"
            + "[\"10.0.0.0/8\"]}}}");
    made(SUBNET, "{\"properties\":{\"addressPrefix\":\"10.0.0.0/16\"}}");
  }

  private void balancer() {
    made(
        NETWORK + "publicIPAddresses/ip",
        "{\"location\":\"westeurope\",\"sku\":{\"name\":\"Standard\"},\"properties\":"
            + "{\"publicIPAllocationMethod\":\"Static\",\"dnsSettings\":{\"domainNameLabel\":"
            + "\"c1-api\"}}}");
    String lb = NETWORK + "loadBalancers/lb";
    made(
        lb,
        """
        {"location":"westeurope","sku":{"name":"Standard"},"properties":{
          "frontendIPConfigurations":[{"name":"f","properties":{"publicIPAddress":{"id":"%1$s"}}}],
          "backendAddressPools":[{"name":"p"}],
          "probes":[{"name":"h","properties":{"port":6443}}],
          "loadBalancingRules":[{"name":"r","properties":{"frontendPort":6443,"backendPort":6443,
            "frontendIPConfiguration":{"id":"%2$s/frontendIPConfigurations/f"},
            "backendAddressPool":{"id":"%2$s/backendAddressPools/p"},
            "probe":{"id":"%2$s/probes/h"}}}]}}
        """
            .formatted(NETWORK + "publicIPAddresses/ip", lb));
  }

  private void networkInterface(String pool) {
    made(
        NETWORK + "networkInterfaces/nic",
        """
        {"location":"westeurope","properties":{"ipConfigurations":[{"name":"main","properties":{
          "subnet":{"id":"%s"},"loadBalancerBackendAddressPools":[%s]}}]}}
        """
            .formatted(SUBNET, pool.isEmpty() ? "" : "{\"id\":\"" + pool + "\"}"));
  }

  private static String machine(String size, String image) {
    String data =
        Base64.getEncoder()
            .encodeToString(
                "#cloud-config\nruncmd:\n- kubeadm init --config /k\n"
                    .getBytes(StandardCharsets.UTF_8));
    return """
    {"location":"westeurope","zones":["2"],"properties":{
      "hardwareProfile":{"vmSize":"%s"},
      "osProfile":{"computerName":"m","adminUsername":"capi","customData":"%s",
        "linuxConfiguration":{"disablePasswordAuthentication":true,
          "ssh":{"publicKeys":[{"path":"/p","keyData":"ssh-rsa AAAA"}]}}},
      "storageProfile":{"imageReference":{"communityGalleryImageId":"%s"},
        "osDisk":{"name":"m_OSDisk","createOption":"FromImage","deleteOption":"Delete"}},
      "networkProfile":{"networkInterfaces":[{"id":"%s"}]}}}
    """
        .formatted(size, data, image, NETWORK + "networkInterfaces/nic");
  }

  private static final String IMAGE =
      "/CommunityGalleries/ClusterAPI-f72ceb4f-5159-4c26-a0fe-2ea738f0d019/Images/capi-ubun2-2404/"
          + "Versions/1.35.3";

  @Test
  void windowsNeedsAShortNameAndAPasswordThatNoAnswerShows() {
    network();
    networkInterface("");
    String path = COMPUTE + "virtualMachines/m";
    String linux = machine("Standard_D2s_v3", IMAGE.replace("ubun2-2404", "win-2022-containerd"));
    String windows =
        linux.replaceFirst("(?s)\"linuxConfiguration.*?]}}", "\"adminPassword\":\"Simulated-1\"");

    assertThat(arm.put(path, linux).body()).contains("linuxConfiguration is invalid");
    for (String name : List.of("sixteen-letters0", "123", "a.b")) {
      assertThat(arm.put(path, windows.replace("\"m\"", '"' + name + '"')).body())
          .contains("Windows computer name");
    }
    for (String password : List.of("", "Short-1", "onlytwoclasses2", "aB1".repeat(42))) {
      assertThat(arm.put(path, windows.replace("Simulated-1", password)).body())
          .contains("adminPassword must");
    }
    made(path, windows);
    assertThat(arm.get(path).body()).doesNotContain("Simulated-1");
    assertThat(code(arm.put(path, windows.replaceFirst("\"customData[^,]*,", ""))))
        .isEqualTo("PropertyChangeNotAllowed");
  }

  @Test
  void theEtagOfAWriteEndsWithItsOperation() {
    network();
    String table = NETWORK + "routeTables/t";
    String body = "{\"location\":\"westeurope\"}";
    String accepted = json(arm.put(table, body)).path("etag").asText();
    settled(table);
    String present = json(arm.get(table)).path("etag").asText();

    assertThat(arm.put(table, body, Map.of("If-Match", accepted)).statusCode()).isEqualTo(412);
    assertThat(arm.put(table, body, Map.of("If-Match", present)).statusCode()).isEqualTo(200);
  }

  @Test
  void aWriteNamesItsOperationInOneHeader() {
    network();

    var headers = arm.put(NETWORK + "routeTables/t", "{\"location\":\"westeurope\"}").headers();

    assertThat(headers.firstValue("Azure-AsyncOperation")).isPresent();
    assertThat(headers.firstValue("Location")).isEmpty();
  }

  @Test
  void theDeletionOfAGroupNamesOnlyALocation() {
    network();

    var headers = arm.delete(GROUP).headers();

    assertThat(headers.firstValue("Azure-AsyncOperation")).isEmpty();
    assertThat(headers.firstValue("Location")).isPresent();
  }

  @Test
  void aNewScaleSetIsCreatingAndAChangedOneUpdating() {
    network();
    String path = COMPUTE + "virtualMachineScaleSets/s";
    String body =
        """
        {"location":"westeurope","sku":{"name":"Standard_D2s_v3","capacity":0},"properties":{
          "overprovision":false,"upgradePolicy":{"mode":"Manual"},"virtualMachineProfile":{
            "osProfile":{"computerNamePrefix":"s","adminUsername":"capi"},
            "storageProfile":{"imageReference":{"communityGalleryImageId":"%s"},"osDisk":{}},
            "networkProfile":{"networkInterfaceConfigurations":[{"name":"n","properties":{
              "ipConfigurations":[{"name":"i","properties":{"subnet":{"id":"%s"}}}]}}]}}}}
        """
            .formatted(IMAGE, SUBNET);

    assertThat(arm.put(path, body).body()).contains("\"provisioningState\":\"Creating\"");
    settled(path);
    assertThat(arm.put(path, body).body()).contains("\"provisioningState\":\"Updating\"");
  }

  @Test
  void aMachineBootsBehindItsLoadBalancerAndGoesWithItsDisk() {
    network();
    balancer();
    networkInterface(NETWORK + "loadBalancers/lb/backendAddressPools/p");
    String path = COMPUTE + "virtualMachines/m";
    HttpResponse<String> accepted =
        arm.put(path, machine("Standard_D2s_v3", IMAGE), Map.of("If-None-Match", "*"));
    assertThat(accepted.statusCode()).as(accepted.body()).isEqualTo(201);
    assertThat(accepted.headers().firstValue("Azure-AsyncOperation")).isPresent();
    assertThat(accepted.body()).doesNotContain("customData");
    settled(path);
    String id = json(arm.get(path)).at("/properties/vmId").asText();
    await().until(() -> simulator.machines().isRunning(id));
    assertThat(simulator.machines().find(id).orElseThrow().providerId())
        .isEqualTo("azure://" + path);
    String host =
        json(arm.get(NETWORK + "publicIPAddresses/ip")).at("/properties/dnsSettings/fqdn").asText();
    assertThat(simulator.endpoints().targets(host, 6443))
        .hasValueSatisfying(ids -> assertThat(ids).containsExactly(id));

    assertThat(code(arm.delete(NETWORK + "networkInterfaces/nic"))).isEqualTo("NicInUse");
    assertThat(arm.delete(path).statusCode()).isEqualTo(202);
    await().until(() -> arm.get(path).statusCode() == 404);
    assertThat(live()).noneMatch(entry -> entry.type().contains("Compute"));
    assertThat(arm.delete(path).statusCode()).isEqualTo(204);

    assertThat(arm.delete(GROUP).statusCode()).isEqualTo(202);
    await().until(() -> live().isEmpty());
  }

  @Test
  void whatAzureWouldRefuseIsRefused() {
    assertThat(code(arm.put(VNET, "{}"))).isEqualTo("ResourceGroupNotFound");
    network();
    assertThat(
            code(
                arm.put(
                    VNET + "/subnets/t", "{\"properties\":{\"addressPrefix\":\"10.0.1.0/24\"}}")))
        .isEqualTo("NetcfgSubnetRangesOverlap");
    assertThat(
            code(
                arm.put(
                    VNET + "/subnets/t", "{\"properties\":{\"addressPrefix\":\"11.0.1.0/24\"}}")))
        .isEqualTo("NetcfgInvalidSubnet");
    assertThat(
            code(
                arm.put(
                    VNET + "/subnets/t",
                    "{\"properties\":{\"addressPrefix\":\"10.1.0.0/16\",\"routeTable\":{\"id\":\""
                        + NETWORK
                        + "routeTables/none\"}}}")))
        .isEqualTo("InvalidResourceReference");
    networkInterface("");
    String forgetting =
        "{\"location\":\"westeurope\",\"properties\":{\"addressSpace\":{\"addressPrefixes\":"
            + "[\"10.0.0.0/8\"]}}}";
    assertThat(code(arm.put(VNET, forgetting))).isEqualTo("InUseSubnetCannotBeDeleted");
    assertThat(code(arm.delete(SUBNET))).isEqualTo("InUseSubnetCannotBeDeleted");
    String machine = COMPUTE + "virtualMachines/m";
    assertThat(code(arm.put(machine, machine("Standard_None", IMAGE))))
        .isEqualTo("InvalidParameter");
    assertThat(code(arm.put(machine, machine("Standard_D2s_v3", IMAGE + "999"))))
        .isEqualTo("GalleryImageNotFound");
    assertThat(arm.put(VNET, forgetting, Map.of("If-Match", "W/\"old\"")).statusCode())
        .isEqualTo(412);
    assertThat(live()).noneMatch(entry -> entry.type().contains("Compute"));
  }

  @Test
  void aNewSubscriptionIsRegisteredForAServiceBeforeItUsesIt() {
    String fresh = "/subscriptions/" + AzureInventory.NEW_SUBSCRIPTION;
    String service = fresh + "/providers/Microsoft.Network";
    HttpResponse<String> refused =
        arm.get(fresh + "/resourceGroups/g/providers/Microsoft.Network/virtualNetworks");
    assertThat(refused.statusCode()).isEqualTo(409);
    assertThat(code(refused)).isEqualTo("MissingSubscriptionRegistration");
    assertThat(json(refused).at("/error/details/0/target").asText()).isEqualTo("Microsoft.Network");
    assertThat(json(arm.get(service)).path("registrationState").asText())
        .isEqualTo("NotRegistered");

    arm.post(service + "/register");
    assertThat(json(arm.get(service)).path("registrationState").asText()).isEqualTo("Registered");
    assertThat(
            code(arm.get(fresh + "/resourceGroups/g/providers/Microsoft.Network/virtualNetworks")))
        .isEqualTo("ResourceGroupNotFound");
  }

  @Test
  void aSizeIsRefusedWhatItCannotDo() {
    network();
    networkInterface("");
    String path = COMPUTE + "virtualMachines/m";
    String ultra =
        machine("Standard_D2s_v3", IMAGE)
            .replace(
                "\"osDisk\"",
                "\"dataDisks\":[{\"name\":\"d\",\"lun\":0,\"managedDisk\":{\"storageAccountType\":"
                    + "\"UltraSSD_LRS\"}}],\"osDisk\"");
    assertThat(arm.put(path, ultra).body()).contains("additionalCapabilities.ultraSSDEnabled");
    made(
        NETWORK + "networkInterfaces/nic",
        """
        {"location":"westeurope","properties":{"enableAcceleratedNetworking":true,
         "ipConfigurations":[{"name":"main","properties":{"subnet":{"id":"%s"}}}]}}
        """
            .formatted(SUBNET));
    assertThat(code(arm.put(path, machine("Standard_B2s", IMAGE))))
        .isEqualTo("VMSizeIsNotPermittedToEnableAcceleratedNetworking");
    assertThat(arm.put(path, machine("Standard_D2s_v3", IMAGE)).statusCode()).isEqualTo(201);
  }

  @Test
  void onlyKnownCredentialsGetATokenAndOnlyTokensGetAnAnswer() {
    assertThat(arm.login(ArmRest.TENANT, ArmRest.CLIENT, "wrong").statusCode()).isEqualTo(401);
    assertThat(arm.login(ArmRest.TENANT, "other", "x").body()).contains("AADSTS700016");
    assertThat(arm.login("other", ArmRest.CLIENT, "x").body()).contains("AADSTS90002");
    arm.token = "forged.token";
    assertThat(arm.get(GROUP).statusCode()).isEqualTo(401);
  }

  @Test
  void injectedFaultsHaveAzuresShape() {
    simulator
        .faults()
        .replace(
            List.of(
                new Fault(
                    "resources:GET *",
                    Fault.Kind.THROTTLE,
                    null,
                    0,
                    1,
                    0,
                    null,
                    null,
                    null,
                    null)));
    HttpResponse<String> throttled = arm.get(GROUP);
    assertThat(throttled.statusCode()).isEqualTo(429);
    assertThat(throttled.headers().firstValue("Retry-After")).hasValue("1");
    assertThat(code(arm.get(GROUP))).isEqualTo("ResourceGroupNotFound");
  }

  @Test
  void whatWasMadeIsThereAfterARestart() {
    network();
    simulator.close();
    start();
    assertThat(json(arm.get(VNET)).at("/properties/subnets/0/name").asText()).isEqualTo("s");
    assertThat(live()).hasSize(3);
  }

  private List<LedgerEntry> live() {
    return simulator.ledger().live();
  }
}
