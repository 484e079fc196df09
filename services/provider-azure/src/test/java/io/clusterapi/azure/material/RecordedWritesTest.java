package io.clusterapi.azure.material;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.aks.FoundAgentPool;
import io.clusterapi.azure.cloud.aks.ManagedClusterDriver;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolDocument;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.azure.planning.aks.ArmDifferences;
import io.clusterapi.azure.planning.aks.ArmUpdate;
import io.clusterapi.azure.planning.aks.UpgradePath;
import io.clusterapi.simulator.cloud.Strictness;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A difference between a write and Azure's settled answer would make the provider write for ever.
 */
@Tag("ci")
class RecordedWritesTest {
  private static final String CLUSTERS = "managedclusters";
  private static final String PROFILES = "agentPoolProfiles";

  /** Admission refuses these fields. */
  private static final List<String> REFUSED =
      List.of("secret", "adminPassword", "effectiveOutboundIPs");

  /** The recordings were made with other API versions, which have these fields and values. */
  private static final String OTHER_VERSIONS =
      ".*'(bootstrapProfile|customCATrustCertificates|dockerBridgeCidr|effectiveNoProxy|enableLTS"
          + "|enableVnetIntegration|gpuProfile|maxUnavailable|messageOfTheDay|nginx|subnetId"
          + "|undrainableNodeBehavior)' is not defined.*|.*/(osSKU|outboundType|sku/name): .*enumeration.*";

  /** AKS shows these values in another case than its specification, and an update repeats them. */
  private static final String RESPELLED =
      ".*/(backendPoolType|loadBalancerSku|extendedLocation/type): .*enumeration.*";

  private record Write(String recording, String id, ObjectNode sent, ObjectNode found) {
    AgentPoolDocument asPool() {
      ObjectNode declared = sent.deepCopy().remove(List.of("name", "count", "orchestratorVersion"));
      int count = sent.path("count").asInt();
      return new AgentPoolDocument(
          found,
          new AgentPool(
              id,
              AgentPoolDocument.wrap(declared),
              count,
              false,
              sent.path("orchestratorVersion").asText(),
              List.of(),
              List.of()),
          count);
    }

    /** Pools and version have comparisons of their own. */
    ObjectNode declared() {
      ObjectNode body = sent.deepCopy();
      body.withObjectProperty("properties").remove(List.of(PROFILES, "kubernetesVersion"));
      return body;
    }

    @Override
    public String toString() {
      return recording + " " + ArmDifferences.between(found, sent);
    }
  }

  private static List<Write> writes(String type) {
    List<Write> all = new ArrayList<>();
    for (Recording recording : Recording.all()) {
      for (int i = 0; i < recording.exchanges().size(); i++) {
        Exchange call = recording.exchanges().get(i);
        if (call.method().equals("PUT") && call.type().equals(type)) {
          recording
              .findSettled(i)
              .ifPresent(found ->
                  all.add(
                      new Write(
                          recording.name(),
                          call.path(),
                          (ObjectNode) asDeclared(call.request()),
                          (ObjectNode) found)));
        }
      }
    }
    return all;
  }

  /** An embedded resource drops its empty texts. */
  private static JsonNode asDeclared(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object
          .remove(REFUSED)
          .properties()
          .removeIf(field -> "".equals(field.getValue().textValue()));
    }
    node.propertyStream()
        .filter(field -> !field.getKey().matches("tags|nodeLabels"))
        .forEach(field -> asDeclared(field.getValue()));
    if (node.isArray()) {
      node.forEach(RecordedWritesTest::asDeclared);
    }
    return node;
  }

  private static List<Write> pools() {
    return writes(CLUSTERS + "/agentpools").stream()
        .map(write ->
            new Write(
                write.recording,
                write.id,
                write.sent.withObjectProperty("properties"),
                write.found.withObjectProperty("properties")))
        .toList();
  }

  private static List<Write> inlinePools() {
    List<Write> all = new ArrayList<>();
    for (Write cluster : writes(CLUSTERS)) {
      for (JsonNode profile : cluster.sent.at("/properties/" + PROFILES)) {
        String id = cluster.id + "/agentPools/" + profile.path("name").asText();
        all.add(
            new Write(
                cluster.recording,
                id,
                (ObjectNode) profile,
                FoundAgentPool.in(cluster.found, id).orElseThrow().profile()));
      }
    }
    return all;
  }

  @Test
  void aSettledClusterHasTheWrittenValuesAndVersion() {
    List<Write> all = writes(CLUSTERS);

    assertThat(all)
        .hasSize(332)
        .noneMatch(write ->
            UpgradePath.isBehind(
                ManagedClusterDriver.read(write.found).get(AksParams.VERSION),
                write.sent.at("/properties/kubernetesVersion").asText()));
    assertThat(
            all.stream()
                .flatMap(write ->
                    ArmDifferences.between(write.found, write.declared()).stream()
                        .map(path -> write.recording + path)))
        .isEmpty();
  }

  /** A stop takes the nodes away, and a start brings them back. No manifest can stop a pool. */
  @Test
  void aSettledPoolHasTheWrittenValuesExceptTheCountAfterAStopOrStart() {
    assertThat(pools())
        .hasSize(78)
        .filteredOn(write -> write.asPool().differs())
        .hasSize(2)
        .allMatch(write -> write.toString().endsWith("stop_and_start.yaml [/count]"));
  }

  @Test
  void aPoolThatWasWrittenWithItsClusterHasTheWrittenValues() {
    assertThat(inlinePools()).hasSize(338).filteredOn(write -> write.asPool().differs()).isEmpty();
  }

  @Test
  void aScheduleHasTheWrittenValues() {
    assertThat(writes(CLUSTERS + "/maintenanceconfigurations"))
        .hasSize(5)
        .allMatch(write -> ArmDifferences.between(write.found, write.sent).isEmpty());
  }

  @Test
  void theComparisonsNoticeAChangedValue() {
    for (Write write : writes(CLUSTERS)) {
      write.sent.withObject("/properties/networkProfile").put("dnsServiceIP", "192.0.2.10");
      assertThat(ArmDifferences.between(write.found, write.declared()))
          .contains("/properties/networkProfile/dnsServiceIP");
    }
    for (Write write : pools()) {
      write.sent.withObjectProperty("upgradeSettings").put("maxSurge", "77%");
      assertThat(write.asPool().differs()).isTrue();
    }
  }

  @Test
  void anUpdateOfARealAnswerHasAllRequiredFieldsAndNoneThatIsReadOnly() {
    Set<String> problems = new TreeSet<>();
    writes(CLUSTERS)
        .forEach(write ->
            problems.addAll(
                judge(write.id, ArmUpdate.of(write.found, write.declared(), List.of()))));
    Stream.concat(pools().stream(), inlinePools().stream())
        .forEach(write -> problems.addAll(judge(write.id, write.asPool().next(List.of()))));
    assertThat(problems)
        .allMatch(problem -> problem.matches(OTHER_VERSIONS) || problem.matches(RESPELLED));
  }

  private static List<String> judge(String id, JsonNode body) {
    return Specification.get()
        .judge(
            new Strictness.Request(
                "PUT", id, "api-version=" + ArmType.MANAGED_CLUSTER.apiVersion(), body.toString()))
        .problems();
  }
}
