package io.clusterapi.azure.material;

import static io.clusterapi.azure.aks.AksFixture.LOGIN;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.aks.AksFixture;
import io.clusterapi.azure.cloud.ArmAnswer;
import io.clusterapi.azure.cloud.aks.FoundAgentPool;
import io.clusterapi.azure.cloud.aks.IssuedKubeconfig;
import io.clusterapi.azure.cloud.aks.ManagedClusterDriver;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.aks.AgentPoolDocument;
import io.clusterapi.azure.planning.aks.AksOffers;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.azure.planning.aks.UpgradePath;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The answers of the real AKS pass the provider's client and readers. */
@Tag("ci")
class RecordedAnswersTest extends OnSimulator<RecordedAnswersTest.Replaying> {
  private static final String CLUSTERS = "managedclusters";
  private static final String SERVED = CLUSTERS + "(/agentpools|/maintenanceconfigurations)?";
  private static final String RELEASE = "1\\.\\d+\\.\\d+";

  private List<PartDriver> drivers;

  static final class Replaying extends AksFixture {
    final ReplayServer server = new ReplayServer();

    @Override
    protected URI address(Surroundings around) {
      return server.uri();
    }

    @Override
    public void close() {
      super.close();
      server.close();
    }
  }

  RecordedAnswersTest() {
    super(new Replaying());
  }

  @BeforeAll
  static void readRecordings() {
    assertThat(Recording.all()).hasSize(191);
  }

  @BeforeEach
  void connect() {
    drivers = fixture.drivers(run(fixture.declared().toArray(HasMetadata[]::new)).surroundings());
  }

  private static Stream<Exchange> recorded(String method, String type) {
    return Recording.all().stream()
        .flatMap(one -> one.exchanges().stream())
        .filter(call -> call.method().matches(method) && call.type().matches(type));
  }

  /** Without lists and errors. */
  private static List<Exchange> documents(String type) {
    return recorded("GET", type).filter(call -> call.answer().has("id")).toList();
  }

  private ObjectNode read(Exchange call) {
    fixture.server.play(call);
    return fixture
        .calls()
        .get(LOGIN, ArmType.MANAGED_CLUSTER, call.path())
        .await()
        .atMost(PATIENCE);
  }

  /** Observes a resource that the provider has written. */
  private Sighting observe(ArmType type, Exchange call, String operation) {
    fixture.server.play(call);
    String kind = AksParams.partKind(type);
    String wanted =
        Mapper.valueToTree(
                new AksParams.Resource(
                    call.path(),
                    Mapper.json().createObjectNode(),
                    EmbeddedResource.Policy.MANAGE,
                    false,
                    false,
                    "",
                    "",
                    null,
                    null))
            .toString();
    // The recorded resources have no owner tag, so the empty mark owns them.
    PartWatchRequest part =
        new PartWatchRequest(
            LOGIN,
            kind,
            "",
            "part",
            call.path(),
            PartPhase.PENDING,
            Map.of(AksParams.OPERATION, operation, AksParams.MANAGED, "true"),
            wanted,
            Map.of(),
            0);
    return drivers.stream()
        .filter(driver -> driver.kind().equals(kind))
        .findFirst()
        .orElseThrow()
        .observe(LOGIN, List.of(part))
        .await()
        .atMost(PATIENCE)
        .getFirst();
  }

  private static String outcome(Sighting seen) {
    return seen.attributes().getOrDefault(AksParams.FAILURE, "").isEmpty()
        ? seen.presence().name()
        : "failed";
  }

  private static Map<String, Integer> count(Stream<String> values) {
    return values.collect(Collectors.toMap(value -> value, _ -> 1, Integer::sum));
  }

  @Test
  void aClusterShowsItsStateEndpointAndVersion() {
    List<Sighting> all =
        documents(CLUSTERS).stream()
            .map(call -> observe(ArmType.MANAGED_CLUSTER, call, ""))
            .toList();
    List<Map<String, String>> ready =
        all.stream()
            .filter(seen -> outcome(seen).equals("READY"))
            .map(Sighting::attributes)
            .toList();

    assertThat(count(all.stream().map(RecordedAnswersTest::outcome)))
        .isEqualTo(Map.of("READY", 540, "PENDING", 77, "failed", 1));
    assertThat(ready)
        .allMatch(facts -> facts.get(AksParams.VERSION).matches(RELEASE))
        .allMatch(facts -> facts.get(AksParams.HOST).endsWith(".azmk8s.io"));
    assertThat(ready)
        .filteredOn(facts -> facts.get(AksParams.HOST).contains("privatelink"))
        .hasSize(17);
    assertThat(ready)
        .filteredOn(facts -> facts.get(AksParams.ISSUER).startsWith("https://"))
        .hasSize(8);
    assertThat(ready).filteredOn(facts -> facts.get(AksParams.ENTRA).equals("true")).hasSize(19);
    assertThat(ready)
        .filteredOn(facts -> facts.get(AksParams.LOCAL_ACCOUNTS).equals("false"))
        .hasSize(3);
  }

  @Test
  void onlyTheStatusOfAnOperationCounts() {
    Exchange cluster =
        documents(CLUSTERS).stream()
            .filter(call ->
                call.answer().at("/properties/provisioningState").asText().equals("Succeeded"))
            .findFirst()
            .orElseThrow();
    List<String> outcomes = new ArrayList<>();
    for (Exchange call :
        recorded("GET", "locations/operations").filter(one -> one.status() == 200).toList()) {
      fixture.server.play(call);
      outcomes.add(
          outcome(observe(ArmType.MANAGED_CLUSTER, cluster, fixture.server.uri() + call.path())));
    }

    assertThat(count(outcomes.stream())).isEqualTo(Map.of("READY", 417, "PENDING", 3529));
  }

  @Test
  void onlyAScheduleIsWrittenWithoutAnOperation() {
    List<Exchange> writes =
        recorded("PUT|DELETE", SERVED).filter(call -> call.status() < 400).toList();
    for (Exchange call : writes) {
      fixture.server.play(call);
      ArmAnswer answer =
          (call.method().equals("PUT")
                  ? fixture
                      .calls()
                      .create(
                          LOGIN, ArmType.MANAGED_CLUSTER, call.path(), (ObjectNode) call.request())
                  : fixture.calls().delete(LOGIN, ArmType.MANAGED_CLUSTER, call.path()))
              .await()
              .atMost(PATIENCE);
      assertThat(answer.operation())
          .matches(call.type().contains("maintenance") ? "" : "https://.*/operations/.*");
    }

    assertThat(writes).hasSize(576);
    assertThat(documents(CLUSTERS + "/maintenanceconfigurations"))
        .hasSize(2)
        .allMatch(call -> outcome(observe(ArmType.MAINTENANCE, call, "")).equals("READY"));
  }

  @Test
  void anErrorKeepsItsCodeWithAndWithoutAWrapper() {
    Stream<String> failures =
        recorded(".*", ".+")
            .filter(call -> call.status() >= 400)
            .map(call -> catchThrowableOfType(CloudException.class, () -> read(call)).failure())
            .map(failure -> failure.category() + " " + failure.code());

    assertThat(count(failures))
        .isEqualTo(
            Map.of(
                "NOT_FOUND ResourceNotFound",
                191,
                "NOT_FOUND NotFound",
                2,
                "UNKNOWN_OUTCOME GetVnetError",
                1,
                "UNKNOWN_OUTCOME GatewayTimeout",
                1,
                "UNKNOWN_OUTCOME HTTP 503",
                1));
  }

  @Test
  void aClusterShowsItsPoolsAndAPoolItsMachines() {
    List<FoundAgentPool> pools =
        documents(CLUSTERS).stream()
            .map(Exchange::answer)
            .flatMap(cluster ->
                cluster
                    .at("/properties/agentPoolProfiles")
                    .valueStream()
                    .flatMap(pool ->
                        FoundAgentPool.in(cluster, "/" + pool.path("name").asText()).stream()))
            .toList();
    JsonNode machines =
        read(recorded("GET", ".*/machines").findFirst().orElseThrow()).path("value");

    assertThat(pools)
        .hasSize(630)
        .map(pool -> AgentPoolDocument.runningVersion(pool.profile()))
        .allMatch(version -> version.matches(RELEASE));
    assertThat(
            pools
                .getFirst()
                .with(machines.valueStream().map(ObjectNode.class::cast).toList())
                .members())
        .hasSameSizeAs(machines)
        .allSatisfy(member -> {
          assertThat(member.providerId())
              .matches(
                  "azure:///subscriptions/[-0]+/resourceGroups/mc_\\w+/providers/Microsoft.Compute/virtualMachineScaleSets/"
                      + member.name().replace("vmss00000", "vmss/virtualMachines/"));
          assertThat(member.addresses()).singleElement().asString().startsWith("10.224.");
        });
  }

  @Test
  void credentialsNameTheServerAndItsAuthority() {
    assertThat(recorded("POST", ".*credential").map(this::read).map(IssuedKubeconfig::read))
        .hasSize(37)
        .allSatisfy(issued -> {
          assertThat(issued.server()).matches("https://.*\\.azmk8s\\.io:443");
          assertThat(issued.authority())
              .asBase64Decoded()
              .asString()
              .startsWith("-----BEGIN CERTIFICATE");
        });
  }

  @Test
  void offersNameTheirVersions() {
    assertThat(documents(CLUSTERS + "/upgradeprofiles"))
        .hasSize(4)
        .map(call ->
            UpgradePath.findStep(
                "1.27.7", "1.29.0", ManagedClusterDriver.readOffers(read(call), "")))
        .containsOnly(Optional.of("1.28.3"));
    List<ObjectNode> regions =
        recorded("GET", "locations/kubernetesversions").map(this::read).toList();
    assertThat(regions)
        .hasSize(23)
        .allMatch(region -> AksOffers.readVersions(region, "KubernetesOfficial").size() >= 9);
    assertThat(AksOffers.readVersions(regions.getFirst(), "KubernetesOfficial"))
        .contains("1.25", "1.25.6");
    assertThat(AksOffers.readVersions(regions.getFirst(), "AKSLongTermSupport")).isEmpty();
  }
}
