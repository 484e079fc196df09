package io.clusterapi.azure;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderCluster;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The whole life of a cluster of the default template. */
class ClusterOnSimulatorTest extends OnSimulator<AzureFixture> {
  private static final String CLUSTER =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureCluster",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"location":"westeurope","subscriptionID":"00000000-0000-0000-0000-000000000001",
        "identityRef":{"kind":"AzureClusterIdentity","name":"id"},
        "networkSpec":{"subnets":[{"name":"control-plane-subnet","role":"control-plane"},
         {"name":"node-subnet","role":"node"}],"vnet":{"name":"demo-vnet"}}}}
      """;

  private static final String TEMPLATE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureMachineTemplate",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"template":{"spec":{"vmSize":"Standard_D2s_v3","sshPublicKey":"",
        "osDisk":{"osType":"Linux","diskSizeGB":128},
        "dataDisks":[{"diskSizeGB":256,"lun":0,"nameSuffix":"etcddisk"}]}}}}
      """;

  ClusterOnSimulatorTest() {
    super(new AzureFixture());
  }

  @Test
  void buildsTheNetworkOfTheDefaultTemplate() {
    ProviderRun run = ready();
    AzureCluster cluster = cluster(run);
    assertThat(cluster.getSpec().controlPlaneEndpoint.host).startsWith("127.");
    assertThat(cluster.getSpec().controlPlaneEndpoint.port).isEqualTo(6443);
    assertThat(cluster.getStatus().failureDomains).containsOnlyKeys("1", "2", "3");
    assertThat(condition(cluster, "Ready").status).isEqualTo("True");
    assertThat(condition(cluster, "SubnetsReady").status).isEqualTo("True");
    assertThat(cluster.getSpec().networkSpec.subnets.get(1).natGateway.id)
        .endsWith("/natGateways/demo-node-natgw-1");
    assertThat(there("resourceGroups")).isEqualTo(1);
    assertThat(there("virtualNetworks")).isEqualTo(1);
    assertThat(there("subnets")).isEqualTo(2);
    assertThat(there("networkSecurityGroups")).isEqualTo(2);
    assertThat(there("routeTables")).isEqualTo(1);
    assertThat(there("natGateways")).isEqualTo(1);
    assertThat(there("publicIPAddresses")).isEqualTo(2);
    assertThat(there("loadBalancers")).isEqualTo(1);
    run.tick(); // Looks up the capacity of the template.
    assertThat(run.snapshot().operations()).isEmpty();
  }

  @Test
  void startsOneMachinePerObjectAndDeletesEverything() throws Exception {
    ProviderRun run = ready();
    run.provision("cp-0", true, "2");
    run.provision("cp-1", true, "3");
    run.provision("worker-0", false, "");
    run.until("all run", () -> run.machines().stream().allMatch(run::provisioned));
    AzureMachine first = run.object(AzureMachine.class, "cp-0");
    assertThat(first.getSpec().providerID)
        .isEqualTo(
            ("azure:///subscriptions/%s/resourceGroups/demo/providers/Microsoft.Compute"
                    + "/virtualMachines/cp-0")
                .formatted(AzureFixture.SUBSCRIPTION));
    assertThat(first.getSpec().failureDomain).isEqualTo("2");
    assertThat(first.getStatus().vmState).isEqualTo("Succeeded");
    assertThat(first.getStatus().addresses)
        .extracting(address -> address.type)
        .containsExactly("InternalDNS", "InternalIP");
    assertThat(there("virtualMachines")).isEqualTo(3);
    assertThat(there("disks")).isEqualTo(6);
    assertThat(sshPorts()).containsExactlyInAnyOrder(22, 2201);
    String json =
        fixture
            .secrets()
            .all
            .get("default/demo-azure-json")
            .getData()
            .get("control-plane-azure.json");
    ObjectNode config =
        (ObjectNode)
            Mapper.json()
                .readTree(new String(Base64.getDecoder().decode(json), StandardCharsets.UTF_8));
    assertThat(config.path("aadClientSecret").asText()).isEqualTo("simulated-password");
    assertThat(config.path("routeTableName").asText()).isEqualTo("demo-node-routetable");
    assertThat(run.snapshot().memories().toString()).doesNotContain("simulated-password");

    run.machines().forEach(run::deprovision);
    run.until("the machines are gone", () -> run.machines().isEmpty());
    assertThat(there("virtualMachines")).isZero();
    assertThat(there("disks")).isZero();
    assertThat(there("networkInterfaces")).isZero();
    assertThat(sshPorts()).isEmpty();

    run.delete();
    assertThat(live()).isEmpty();
    assertThat(run.snapshot().list(AzureMachineTemplate.class))
        .as("templates, which the running service removes if no other cluster uses them")
        .allMatch(template -> template.getMetadata().getLabels().containsKey(UsageMarks.RETAINED));
    assertThat(fixture.secrets().all).isEmpty();
  }

  /** The template names of a cluster demo-2 begin like those of demo. */
  @Test
  void azureJsonIsWrittenForTheTemplatesOfTheClustersOwnMachines() {
    ProviderRun run = ready();
    for (String name : List.of("demo-2-control-plane", "workers")) {
      AzureMachineTemplate template = template();
      template.getMetadata().setName(name);
      run.snapshot().add(template);
    }
    run.snapshot().publish(machineOf("workers"));
    run.until(
        "it is there for the bootstrap data of the first machine",
        () -> fixture.secrets().all.containsKey("default/workers-azure-json"));
    assertThat(fixture.secrets().all).containsOnlyKeys("default/workers-azure-json");
    run.delete();
  }

  /** The Secret of a template describes the network of one cluster, so it is useless to another. */
  @Test
  void azureJsonIsWrittenOnceAnotherClusterStopsUsingTheTemplate() {
    ProviderRun run = declared();
    Secret theirs = new Secret();
    theirs.setMetadata(
        new ObjectMetaBuilder().addToLabels("cluster.x-k8s.io/cluster-name", "other").build());
    fixture.secrets().all.put("default/demo-azure-json", theirs);
    run.snapshot().publish(machineOf("demo"));
    run.until(
        "it is refused",
        () ->
            run.clusterParts().values().stream()
                .filter(part -> part.phase() == PartPhase.FAILED)
                .anyMatch(part -> part.message().contains("belongs to cluster other")));

    fixture.secrets().all.clear();
    run.until("it is written", () -> !fixture.secrets().all.isEmpty());
    run.delete();
    assertThat(fixture.secrets().all).isEmpty();
  }

  /** The event that machine-svc sends for a Machine whose bootstrap data is not ready. */
  private static MachineDesired machineOf(String template) {
    return MachineDesired.newBuilder()
        .setMeta(
            Meta.newBuilder()
                .setApiVersion("cluster.x-k8s.io/v1beta2")
                .setKind("Machine")
                .setNamespace("default")
                .setName("w-0")
                .setUid("uid-of-w-0")
                .setCluster("demo")
                .setResourceVersion(1)
                .setCreatedAt(Instant.EPOCH)
                .setAnnotations(
                    Map.of(
                        "machine.cluster.x-k8s.io/infrastructure-template",
                        "AzureMachineTemplate.infrastructure.cluster.x-k8s.io/" + template))
                .build())
        .build();
  }

  private List<Integer> sshPorts() {
    List<Integer> ports = new ArrayList<>();
    look(ArmType.LOAD_BALANCER, id(ArmType.LOAD_BALANCER, "demo-public-lb"))
        .at("/properties/inboundNatRules")
        .forEach(rule -> ports.add(rule.at("/properties/frontendPort").asInt()));
    return ports;
  }

  @Test
  void createsEverythingOnceDespiteLostAnswersAndThrottling() {
    ProviderRun run = declared();
    faults(
        fault("*:PUT *", Fault.Kind.FAIL_AFTER, 0.2, 7),
        fault("compute:PUT virtualMachines", Fault.Kind.FAIL_AFTER, 0.5, 11),
        fault("*:*", Fault.Kind.THROTTLE, 0.03, 5),
        fault("*:*", Fault.Kind.ERROR, 0.03, 9));
    run.create();
    List<LedgerEntry> made =
        cloud.simulator().ledger().all().stream()
            .filter(entry -> entry.action().equals(LedgerEntry.CREATE))
            .toList();
    assertThat(made).extracting(LedgerEntry::id).doesNotHaveDuplicates();
    assertThat(there("virtualMachines")).isEqualTo(2);
    run.delete();
    assertThat(live()).isEmpty();
  }

  @Test
  void aMachineDeletedByOthersFailsAndIsNotReplaced() {
    ProviderRun run = ready();
    run.provision("worker-0", false, "");
    run.until("it runs", () -> run.provisioned("worker-0"));
    AzureCalls.delete(
        fixture.calls(), AzureFixture.ACCOUNT, ArmType.MACHINE, id(ArmType.MACHINE, "worker-0"));
    run.until(
        "it is seen",
        () -> run.object(AzureMachine.class, "worker-0").getStatus().failureReason != null);
    assertThat(run.object(AzureMachine.class, "worker-0").getStatus().failureMessage)
        .contains("worker-0");
    run.tick();
    assertThat(there("virtualMachines")).isZero();
    run.delete();
  }

  @Test
  void aUsersResourceGroupIsUsedAndNotDeleted() {
    declared(); // Starts the run, which creates the client.
    String id = id(ArmType.GROUP, "");
    make(ArmType.GROUP, id, "{\"location\":\"westeurope\",\"tags\":{\"a\":\"b\"}}");
    ready().delete();
    assertThat(live()).extracting(LedgerEntry::id).containsExactly(id);
    assertThat(look(ArmType.GROUP, id).path("tags").toString()).isEqualTo("{\"a\":\"b\"}");
  }

  /** In a region without zones, and in a user's group, whose deletion would not remove the set. */
  @Test
  void anAvailabilitySetIsDeletedWithItsLastMachineThoughTagsHaveChanged() {
    declared(); // Starts the run, which creates the client.
    String group = id(ArmType.GROUP, "");
    make(ArmType.GROUP, group, "{\"location\":\"westus\"}");
    String elsewhere = CLUSTER.replace("westeurope", "westus");
    AzureCluster cluster = AzureFixture.object(AzureCluster.class, elsewhere);
    ProviderRun run = run(fixture.as(AzureFixture.IDENTITY), cluster, template());
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.provision("cp-0", true, "");
    run.until("it runs", () -> run.provisioned("cp-0"));
    assertThat(there("availabilitySets")).isEqualTo(1);

    run.edit(cluster(run), next -> next.getSpec().additionalTags = Map.of("cost", "7"));
    run.restart();
    run.until(
        "the tag is taken up",
        () -> {
          PartState set = run.machineParts("cp-0").get(PartKeys.KEY_AVAILABILITY_SET);
          return set.parameters().contains("cost") && set.operation() == null;
        });
    run.delete();
    assertThat(live()).extracting(LedgerEntry::id).containsExactly(group);
  }

  @Test
  void anotherOwnersLoadBalancerIsNeitherChangedNorDeleted() {
    declared(); // Starts the run, which creates the client.
    String group = id(ArmType.GROUP, "");
    make(ArmType.GROUP, group, "{\"location\":\"westeurope\"}");
    String id = id(ArmType.LOAD_BALANCER, "demo-public-lb");
    make(
        ArmType.LOAD_BALANCER, id, "{\"location\":\"westeurope\",\"sku\":{\"name\":\"Standard\"}}");
    ProviderRun run = declared();
    untilSaid(run, "LoadBalancersReady", "does not belong to this object");
    run.delete();
    assertThat(live()).extracting(LedgerEntry::id).containsExactlyInAnyOrder(group, id);
  }

  @Test
  void aSecurityRuleRemovedByHandIsRestoredAndOneAddedByHandStays() {
    ProviderRun run = ready();
    String id = id(ArmType.SECURITY_GROUP, "demo-controlplane-nsg");
    ObjectNode group = look(ArmType.SECURITY_GROUP, id);
    ObjectNode rule = (ObjectNode) group.at("/properties/securityRules/0").deepCopy();
    ((ObjectNode) rule.path("properties")).put("priority", 300);
    ((ObjectNode) group.path("properties")).putArray("securityRules").add(rule.put("name", "mine"));
    make(ArmType.SECURITY_GROUP, id, group.toString());
    run.until(
        "the removed one is back, the added one stays",
        () -> {
          String rules = look(ArmType.SECURITY_GROUP, id).toString();
          return rules.contains("\"mine\"") && rules.contains("allow_apiserver");
        });
    run.delete();
  }

  @Test
  void refusesUnsupportedFieldsBeforeMakingAnything() {
    AzureCluster cluster = AzureFixture.object(AzureCluster.class, CLUSTER);
    cluster.getSpec().controlPlaneEnabled = false;
    ProviderRun run = run(fixture.as(AzureFixture.IDENTITY), cluster, template());
    untilSaid(run, "Ready", "without a control plane is not supported");
    assertThat(run.snapshot().operations()).isEmpty();
    assertThat(live()).isEmpty();
  }

  @Test
  void anIdentityThatDoesNotAllowTheNamespaceIsNotUsed() {
    ProviderRun run =
        declared(
            AzureFixture.IDENTITY.replace(
                "\"allowedNamespaces\":{}", "\"allowedNamespaces\":{\"list\":[\"team\"]}"));
    untilSaid(run, "Ready", "does not allow the namespace default");
    assertThat(live()).isEmpty();
  }

  @Test
  void anIdentityThatNoLongerAllowsTheNamespaceMakesNoMachine() {
    ProviderRun run = declared(AzureFixture.IDENTITY);
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.snapshot().list(AzureClusterIdentity.class).getFirst().getSpec().allowedNamespaces = null;
    run.provision("cp-0", true, "");
    run.until(
        "the machine says so",
        () ->
            run.complaints().stream()
                .anyMatch(text -> text.startsWith("VMRunning") && text.contains("does not allow")));
    assertThat(run.surroundings().judge().hosts()).isZero();
    run.delete();
  }

  @Test
  void missingCredentialsAreReportedWithoutRevealingSecrets() {
    ProviderRun run = declared(AzureFixture.IDENTITY.replace("-000000000003", "-000000000009"));
    run.until(
        "the message appears",
        () ->
            run.snapshot().operations().values().stream()
                .anyMatch(one ->
                    one.problem()
                        .map(problem -> problem.message().contains("AADSTS700016"))
                        .orElse(false)));
    assertThat(run.snapshot().operations().toString()).doesNotContain("simulated-password");
    assertThat(live()).isEmpty();
  }

  @Test
  void aResourceGroupThatStaleReadsHideIsDeleted() {
    ProviderRun run = declared();
    run.until("its group is there", () -> there("resourceGroups") == 1);
    faults(
        new Fault(
            "resources:GET resourceGroups",
            Fault.Kind.STALE,
            null,
            0,
            null,
            100_000,
            null,
            null,
            null,
            null));
    run.deleteCluster();
    run.during(Duration.ofSeconds(3));
    faults();
    run.until("the cluster is gone", run::gone);
    assertThat(live()).isEmpty();
  }

  @Test
  void aUsersResourceGroupThatStaleReadsHideIsNotDeleted() {
    declared(); // Starts the run, which creates the client.
    String group = id(ArmType.GROUP, "");
    make(ArmType.GROUP, group, "{\"location\":\"westeurope\"}");
    ProviderRun run = declared();
    run.until("it is used", () -> there("virtualNetworks") == 1);
    faults(once("resources:GET resourceGroups", Fault.Kind.STALE));
    run.deleteCluster();
    run.until("the cluster is gone", run::gone);
    assertThat(live()).extracting(LedgerEntry::id).containsExactly(group);
  }

  /** A subnet has no tags that name its owner, so nobody would delete it. */
  @Test
  void aSubnetMissingInAUsersNetworkIsReportedAndNotMade() {
    declared(); // Starts the run, which creates the client.
    String group = id(ArmType.GROUP, "");
    String network = id(ArmType.NETWORK, "demo-vnet");
    String subnet = id(ArmType.SUBNET, "demo-vnet/control-plane-subnet");
    make(ArmType.GROUP, group, "{\"location\":\"westeurope\"}");
    make(
        ArmType.NETWORK,
        network,
        "{\"location\":\"westeurope\",\"properties\":{\"addressSpace\":{\"addressPrefixes\":[\"10.0.0.0/8\"]}}}");
    make(ArmType.SUBNET, subnet, "{\"properties\":{\"addressPrefix\":\"10.0.0.0/16\"}}");
    ProviderRun run = declared();
    untilSaid(run, "SubnetsReady", "subnet-node-subnet", "found none");
    run.delete();
    assertThat(live())
        .extracting(LedgerEntry::id)
        .containsExactlyInAnyOrder(group, network, subnet);
  }

  /** If the network is not found, nothing tells who owned it. */
  @Test
  void aSubnetIsNotDeletedIfItsNetworkMayBeAUsers() {
    ProviderRun run = declared(); // Starts the run, which creates the client.
    String network = id(ArmType.NETWORK, "theirs");
    String subnet = id(ArmType.SUBNET, "theirs/one");
    make(ArmType.GROUP, id(ArmType.GROUP, ""), "{\"location\":\"westeurope\"}");
    make(
        ArmType.NETWORK,
        network,
        "{\"location\":\"westeurope\",\"properties\":{\"addressSpace\":{\"addressPrefixes\":[\"10.0.0.0/8\"]}}}");
    make(ArmType.SUBNET, subnet, "{\"properties\":{\"addressPrefix\":\"10.0.0.0/16\"}}");
    PartRequest removal =
        new PartRequest(
            PartRequest.Verb.DELETE,
            new PartOwner("uid", "AzureCluster", "default", "demo", "demo"),
            AzureFixture.ACCOUNT,
            "subnet",
            ArmType.SUBNET.part(),
            subnet,
            "{\"id\":\"%s\",\"body\":{}}".formatted(subnet),
            Map.of(PartKeys.KEY_NETWORK, new PartRequest.Input(network, Map.of())),
            false,
            1,
            false);
    fixture.drivers(run.surroundings()).stream()
        .filter(driver -> driver.kind().equals(ArmType.SUBNET.part()))
        .findFirst()
        .orElseThrow()
        .delete(new PartTry(ProviderCluster.KEY, removal, "token", 1), subnet)
        .await()
        .atMost(PATIENCE);
    assertThat(look(ArmType.SUBNET, subnet)).isNotNull();
  }

  private ProviderRun declared() {
    return declared(AzureFixture.IDENTITY);
  }

  private ProviderRun declared(String identity) {
    AzureClusterIdentity who = fixture.as(identity);
    return run(who, AzureFixture.object(AzureCluster.class, CLUSTER), template());
  }

  private ProviderRun ready() {
    ProviderRun run = declared();
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    return run;
  }

  private static AzureMachineTemplate template() {
    return AzureFixture.object(AzureMachineTemplate.class, TEMPLATE);
  }

  private static AzureCluster cluster(ProviderRun run) {
    return run.object(AzureCluster.class, AzureFixture.NAME);
  }

  private static V1Beta1Condition condition(AzureCluster cluster, String type) {
    return cluster.getStatus().conditions.stream()
        .filter(one -> one.type.equals(type))
        .findFirst()
        .orElseThrow();
  }

  private long there(String type) {
    return live().stream().filter(entry -> entry.type().endsWith("/" + type)).count();
  }

  private static String id(ArmType type, String name) {
    return type.id(AzureFixture.SUBSCRIPTION, "demo", name);
  }

  private ObjectNode look(ArmType type, String id) {
    return AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, type, id);
  }

  private void make(ArmType type, String id, String body) {
    AzureCalls.put(fixture.calls(), AzureFixture.ACCOUNT, type, id, body);
  }
}
