package io.clusterapi.azure.material;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.provider.contract.IdleKubeadm;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.azure.AzureSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends recorded requests to a simulator, whose operations end when the recorded ones did. */
final class Replay implements AutoCloseable {
  static final String OPERATION = "azure-asyncoperation";
  private static final String ZEROS = "00000000-0000-0000-0000-00000000000";
  private static final String SUBSCRIPTION = "/subscriptions/" + ZEROS + "1";
  private static final String VERSION = "?api-version=2024-09-01";
  private static final Duration STEP = Duration.ofHours(1);
  private static final Pattern GROUP =
      Pattern.compile("(?i)" + SUBSCRIPTION + "/resourceGroups/[^/]+");
  private static final Pattern SUBNET = Pattern.compile("SubnetID\": ?\"(([^\"]+)/subnets/[^\"]+)");

  /**
   * The simulator's own subscription, identity, region and size stand in for those that it lacks.
   */
  private static final Map<Pattern, String> STAND_INS =
      Map.of(
          Pattern.compile("/subscriptions/[-0-9a-f]{36}"),
          SUBSCRIPTION,
          Pattern.compile(
              "/resource[gG]roups/[^/]+/providers/Microsoft.ManagedIdentity/[^\"]+(?=\":)"),
          "/resourceGroups/capz-ci/providers/Microsoft.ManagedIdentity/userAssignedIdentities/cloud-provider-user-identity",
          Pattern.compile("westcentralus|eastus2euap|centraluseuap"),
          "westus3",
          Pattern.compile("[sS]tandard_(nc6s_v3|d2a_v4|nd96asr_v4)"),
          "Standard_D4s_v3",
          Pattern.compile("(ads|plds)_v5"),
          "ds_v5");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Simulator simulator;
  private final Set<String> groups = new HashSet<>();
  private final Set<String> networks = new HashSet<>();
  private final Map<String, String> operations = new HashMap<>();

  /** The newest patch of the recording's day, and the simulator's. */
  private final Map<String, String> newestPatches = new HashMap<>();

  private String token = "none";

  Replay(Path folder) throws IOException, InterruptedException {
    SimulatorSettings usual = SimulatorSettings.in(folder);
    simulator =
        Simulator.start(
            new SimulatorSettings(
                usual.host(),
                0,
                folder,
                usual.loadBalancerAddresses(),
                usual.aws(),
                new AzureSettings(STEP, STEP, Optional.empty()),
                usual.maas(),
                usual.vsphere()),
            (_, _, _, _, _, _) -> new IdleKubeadm());
    token =
        send(
                "POST",
                "/" + ZEROS + "2/oauth2/v2.0/token",
                "grant_type=client_credentials&scope=arm/.default&client_secret=simulated-password&client_id="
                    + ZEROS
                    + "3")
            .answer()
            .path("access_token")
            .asText();
  }

  Exchange localize(Exchange real) {
    if (real.status() == 201) {
      JsonNode created = real.answer().path("properties");
      String minor = created.path("kubernetesVersion").asText();
      if (minor.matches("1\\.\\d+")) {
        newestPatches.put(
            created.path("currentKubernetesVersion").toString(), '"' + minor + ".23\"");
      }
    }
    return new Exchange(
        real.method(),
        localize(real.path()),
        localize(real.requestText()),
        real.status(),
        real.headers(),
        localize(real.answerText()));
  }

  private String localize(String text) {
    String local = text;
    for (Map.Entry<Pattern, String> standIn : STAND_INS.entrySet()) {
      local = standIn.getKey().matcher(local).replaceAll(standIn.getValue());
    }
    for (Map.Entry<String, String> patch : newestPatches.entrySet()) {
      local = local.replace(patch.getKey(), patch.getValue());
    }
    return local;
  }

  /** The simulator's answer; empty for a poll of an operation that no replayed request began. */
  Optional<Exchange> answer(Exchange real) throws IOException, InterruptedException {
    furnish(real);
    boolean running =
        real.answer().path("status").asText().equals("InProgress")
            || real.answer().findValuesAsText("provisioningState").stream()
                .anyMatch(state -> state.endsWith("ing"));
    if (!real.method().equals("GET") || !running) {
      settle();
    }
    String path =
        real.type().equals("locations/operations") ? operations.get(real.path()) : real.path();
    if (path == null) {
      return Optional.empty();
    }
    Exchange ours = send(real.method(), path, pinChoices(real));
    if (real.headers().containsKey(OPERATION) && ours.headers().containsKey(OPERATION)) {
      operations.put(localize(operationOf(real)), operationOf(ours));
    }
    return Optional.of(ours);
  }

  private static String operationOf(Exchange exchange) {
    return URI.create(exchange.headers().get(OPERATION)).getPath();
  }

  /**
   * A new cluster asks for the version, size and plug-in that were the defaults on the recording's
   * day.
   */
  private static String pinChoices(Exchange real) {
    if (real.status() != 201 || !real.type().equals("managedclusters")) {
      return real.requestText();
    }
    JsonNode request = real.request();
    JsonNode chosen = real.answer().path("properties");
    ObjectNode properties = request.withObject("/properties");
    if (properties.path("kubernetesVersion").asText().isEmpty()) {
      properties.set("kubernetesVersion", chosen.get("kubernetesVersion"));
    }
    if (chosen.at("/networkProfile/networkPlugin").asText().equals("kubenet")) {
      properties.withObjectProperty("networkProfile").put("networkPlugin", "kubenet");
    }
    if (properties.at("/agentPoolProfiles/0/vmSize").asText().isEmpty()) {
      properties
          .withObject("/agentPoolProfiles/0")
          .set("vmSize", chosen.at("/agentPoolProfiles/0/vmSize"));
    }
    return request.toString();
  }

  /** Creates the group and the subnets that a request names. */
  private void furnish(Exchange real) throws IOException, InterruptedException {
    createGroup(real.path());
    for (Matcher subnet = SUBNET.matcher(real.requestText()); subnet.find(); ) {
      createGroup(subnet.group(2));
      create(
          networks,
          subnet.group(2),
          "{\"location\":\"westus2\",\"properties\":{\"addressSpace\":{\"addressPrefixes\":[\"100.0.0.0/8\"]}}}");
      create(
          networks,
          subnet.group(1),
          "{\"properties\":{\"addressPrefix\":\"100.%d.0.0/16\"}}".formatted(networks.size()));
    }
  }

  private void createGroup(String path) throws IOException, InterruptedException {
    Matcher group = GROUP.matcher(path);
    if (group.find()) {
      create(groups, group.group(), "{\"location\":\"westus2\"}");
    }
  }

  private void create(Set<String> made, String path, String body)
      throws IOException, InterruptedException {
    if (made.add(path.toLowerCase(Locale.ROOT))) {
      assertThat(send("PUT", path, body).status()).as(path).isLessThan(300);
      settle();
    }
  }

  private void settle() {
    for (int step = 0; step < 10; step++) {
      simulator.skip(STEP);
    }
  }

  /** Empties the cloud for the next recording. */
  void clear() throws IOException, InterruptedException {
    for (String group : groups) {
      send("DELETE", group, "");
    }
    settle();
    groups.clear();
    networks.clear();
    operations.clear();
    newestPatches.clear();
    assertThat(simulator.ledger().live()).isEmpty();
  }

  private Exchange send(String method, String path, String body)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(URI.create(simulator.uri() + path + VERSION))
                .header("Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    Map<String, String> headers = new HashMap<>();
    answer
        .headers()
        .map()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    return new Exchange(method, path, body, answer.statusCode(), headers, answer.body());
  }

  @Override
  public void close() {
    simulator.close();
  }
}
