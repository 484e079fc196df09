package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.CloudConfig;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values of the user that must reach Azure, or else be named in a condition. */
class DeclaredValuesTest extends OnSimulator<AzureFixture> {
  private static final String TWO_SUBNETS =
      "'networkSpec':{'subnets':[{'name':'a','role':'cluster'},{'name':'b','role':'node'}]}";

  DeclaredValuesTest() {
    super(new AzureFixture());
  }

  @Test
  void theLoadBalancerListensAtThePortOfTheEndpoint() {
    ProviderRun run =
        provisioned(file("'controlPlaneEndpoint':{'host':'api.example','port':8443}"));
    run.restart();
    run.during(Duration.ofMinutes(1));

    assertThat(apiRule().path("frontendPort").asInt()).isEqualTo(8443);
    assertThat(apiRule().path("backendPort").asInt()).isEqualTo(6443);
  }

  /** Released builds stored this state, and a proxy of the user's may rely on it. */
  @Test
  void anExistingLoadBalancerKeepsItsPort() {
    ProviderRun run = provisioned(file(TWO_SUBNETS));
    run.edit(cluster(run), next -> next.getSpec().controlPlaneEndpoint.port = 8443);
    run.during(Duration.ofMinutes(1));

    assertThat(apiRule().path("frontendPort").asInt()).isEqualTo(6443);
  }

  @ParameterizedTest
  @CsvSource({"false, 1 3", "true, 2"})
  void oneZoneIsTakenFromTheControlPlaneOrChosenForIt(boolean value, String zones) {
    ProviderRun run =
        provisioned(file("'failureDomains':{'2':{'controlPlane':%s}}".formatted(value)));

    assertThat(run.cluster().getFailureDomains())
        .filteredOn(domain -> domain.getControlPlane())
        .extracting(domain -> domain.getName())
        .containsExactly(zones.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"westus | remove the failure domain", "westeurope | one of the zones 1, 2, 3"})
  void aZoneThatTheRegionLacksGetsNoHost(String region, String remedy) {
    ProviderRun run = inRegion(region);
    run.provision("cp-0", true, "4");

    untilSaid(run, "failure domain 4", remedy);
    assertThat(run.surroundings().judge().hosts()).isZero();
    run.delete();
  }

  @Test
  void aHostOfAnAvailabilitySetStaysThereWithAWarning() {
    ProviderRun run = inRegion("westus");
    run.create();
    run.edit(run.machineObject("cp-0"), next -> Marks.annotate(next, Marks.FAILURE_DOMAIN, "1"));

    untilSaid(run, "its instance runs in no zone");
    assertThat(run.complaints()).hasSize(1);
    assertThat(run.machineParts("cp-0").get("availability-set").ready()).isTrue();
  }

  @Test
  void anAvailabilitySetHasAllFaultDomainsOfItsRegion() {
    inRegion("westus").create();

    assertThat(
            look(ArmType.AVAILABILITY_SET, "demo_control-plane-as")
                .path("platformFaultDomainCount")
                .asInt())
        .isEqualTo(3);
  }

  @Test
  void aMachineLearnsTheZoneOfItsHostAndNotThatOfItsTemplate() {
    HasMetadata[] file = file(TWO_SUBNETS);
    template(file).failureDomain = "3";
    ProviderRun run = provisioned(file);
    run.provision("w-0", false, "1");
    run.until("it runs", () -> run.provisioned("w-0"));

    assertThat(run.machine("w-0").getFailureDomain()).isEqualTo("1");
  }

  @Test
  void aPoolsSizeIsCheckedInEachOfItsZones() {
    HasMetadata[] file = file(TWO_SUBNETS);
    AzureMachinePool declared = AzureFixture.pool("workers");
    declared.getSpec().template.additionalCapabilities =
        new AzureMachineSpec.AdditionalCapabilities();
    declared.getSpec().template.additionalCapabilities.ultraSSDEnabled = true;
    PoolRun pool = new PoolRun(provisioned(file), declared);
    pool.change(request -> request.setFailureDomains(List.of("1", "3")));
    pool.start(2);
    pool.untilSaid("this VM size does not support ultra disks in zone 3");

    pool.change(request -> request.setFailureDomains(List.of("1", "2")));

    pool.untilRunning(2);
  }

  @Test
  void anotherOrderOfTheSubnetsMovesNoRunningMachine() {
    ProviderRun run = provisioned(file(TWO_SUBNETS));
    run.create();
    run.edit(cluster(run), next -> Collections.reverse(next.getSpec().networkSpec.subnets));
    run.restart();
    run.during(Duration.ofMinutes(1));

    assertThat(
            look(ArmType.INTERFACE, "w-0-nic")
                .at("/ipConfigurations/0/properties/subnet/id")
                .asText())
        .endsWith("/a");
  }

  @Test
  void aMachineShowsTheAddressOfEachInterface() {
    HasMetadata[] file = file(TWO_SUBNETS);
    template(file).networkInterfaces.add(new AzureMachineSpec.NetworkInterface());
    ProviderRun run = provisioned(file);
    run.create();

    assertThat(run.object(AzureMachine.class, "w-0").getStatus().addresses)
        .filteredOn(address -> address.type.equals("InternalIP"))
        .hasSize(2);
  }

  @Test
  void azureJsonHasRatesAsNumbers() {
    HasMetadata[] file =
        file(
            """
            'cloudProviderConfigOverrides':{'backOffs':{'cloudProviderBackoffExponent':'1500m'},
             'rateLimits':[{'name':'routeRateLimit','config':{'cloudProviderRateLimitQPS':7}}]}
            """);

    JsonNode config =
        CloudConfig.of((AzureCluster) file[1], Optional.empty(), template(file), Parts.NONE);

    assertThat(config.path("cloudProviderBackoffExponent").doubleValue()).isEqualTo(1.5);
    assertThat(config.at("/routeRateLimit/cloudProviderRateLimitQPS").doubleValue()).isEqualTo(7);
  }

  @Test
  void nobodyIsToldToDeleteAResourceOfAnotherCluster() {
    ProviderRun run = run(file(TWO_SUBNETS));
    String body =
        """
        {"location":"westeurope","sku":{"name":"Standard"},
         "tags":{"sigs.k8s.io_cluster-api-provider-azure_cluster_shop":"owned"}}
        """;
    AzureCalls.put(
        fixture.calls(), AzureFixture.ACCOUNT, ArmType.GROUP, id(ArmType.GROUP, ""), body);
    AzureCalls.put(
        fixture.calls(),
        AzureFixture.ACCOUNT,
        ArmType.LOAD_BALANCER,
        id(ArmType.LOAD_BALANCER, "demo-public-lb"),
        body);

    untilSaid(run, "does not belong to this object");

    assertThat(run.complaints().toString())
        .contains("a cluster named shop")
        .doesNotContain("delete it");
  }

  @Test
  void anIdentityOfAnotherNamespaceChangesAndDeletesNothingWithoutConsent() {
    ProviderRun run = provisioned(file(TWO_SUBNETS));
    run.create();
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    pool.start(1);
    pool.untilRunning(1);
    run.edit(
        cluster(run),
        next -> {
          next.getSpec().identityRef.namespace = "other";
          next.getSpec().additionalTags = Map.of("cost", "7");
        });
    untilSaid(run, "other/id is missing or does not allow");
    var calls = Map.copyOf(cloud.simulator().faults().calls());

    run.deprovision("w-0");
    pool.change(request -> request.setDiscarded(true));
    run.during(Duration.ofSeconds(2));

    assertThat(cloud.simulator().faults().calls()).isEqualTo(calls);
    assertThat(run.machine("cp-0").getConditions().toString()).doesNotContain("NotPermitted");
  }

  @Test
  void aNetworkIsDeletedOnlyOnceItsIdentityConsents() {
    ProviderRun run = provisioned(file(TWO_SUBNETS));
    run.edit(cluster(run), next -> next.getSpec().identityRef.namespace = "other");
    run.deleteCluster();
    run.during(Duration.ofSeconds(2));
    assertThat(live()).isNotEmpty();

    run.edit(cluster(run), next -> next.getSpec().identityRef.namespace = null);

    run.until("the cluster is gone", run::gone);
  }

  @Test
  void anIdentityOfAnotherNamespaceIsLookedUp() {
    HasMetadata[] file = file(TWO_SUBNETS);
    ((AzureCluster) file[1]).getSpec().identityRef.namespace = "other";
    ProviderRun run = run(file);

    untilSaid(run, "other/id is missing");

    assertThat(cloud.simulator().faults().calls()).isEmpty();
  }

  private ProviderRun inRegion(String region) {
    HasMetadata[] file = file(TWO_SUBNETS);
    ((AzureCluster) file[1]).getSpec().location = region;
    return provisioned(file);
  }

  private static HasMetadata[] file(String fields) {
    return AzureNetworksFixture.objects(AzureFixture.NAME, fields.replace('\'', '"'))
        .toArray(HasMetadata[]::new);
  }

  private static AzureMachineSpec template(HasMetadata[] file) {
    return ((AzureMachineTemplate) file[2]).getSpec().template.spec;
  }

  private static AzureCluster cluster(ProviderRun run) {
    return run.object(AzureCluster.class, AzureFixture.NAME);
  }

  private JsonNode apiRule() {
    return look(ArmType.LOAD_BALANCER, "demo-public-lb").at("/loadBalancingRules/0/properties");
  }

  private JsonNode look(ArmType type, String name) {
    return AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, type, id(type, name))
        .path("properties");
  }

  private static String id(ArmType type, String name) {
    return type.id(AzureFixture.SUBSCRIPTION, "demo", name);
  }
}
