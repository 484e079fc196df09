package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.cloud.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Changes of an EKS cluster's version and settings. */
public final class EksSettings {
  private static final List<String> MODES = List.of("CONFIG_MAP", "API_AND_CONFIG_MAP", "API");
  private static final List<String> LOGS =
      List.of("api", "audit", "authenticator", "controllerManager", "scheduler");
  private static final String SCALING = "controlPlaneScalingConfig";
  private static final Set<String> TIERS =
      Set.of("standard", "tier-xl", "tier-2xl", "tier-4xl", "tier-8xl");

  private final EksUpdates updates;

  public EksSettings(EksUpdates updates) {
    this.updates = updates;
  }

  public void addTo(Actions actions) {
    actions
        .write("UpdateClusterVersion", call -> update(call, "VersionUpdate", EksSettings::upgrade))
        .write("UpdateClusterConfig", call -> update(call, "ConfigUpdate", EksSettings::configure))
        .write(
            "AssociateEncryptionConfig",
            call -> update(call, "AssociateEncryptionConfig", EksSettings::encrypt));
  }

  private ObjectNode update(
      Call call, String type, BiFunction<JsonNode, JsonNode, ObjectNode> change) {
    Resource cluster = EksClusters.require(call);
    return updates.begin(call, cluster, type, () -> change.apply(cluster.shown(), call.json()));
  }

  private static ObjectNode upgrade(JsonNode cluster, JsonNode request) {
    String from = cluster.path("version").asText();
    String to = request.path("version").asText();
    if (from.equals(to)) {
      throw EksProtocol.invalid("Cluster is already at the desired version " + to);
    }
    if (Inventory.EKS_VERSIONS.indexOf(to) != Inventory.EKS_VERSIONS.indexOf(from) + 1) {
      throw EksProtocol.invalid(
          "Unsupported Kubernetes minor version update from " + from + " to " + to);
    }
    return object("version", to);
  }

  private static ObjectNode encrypt(JsonNode cluster, JsonNode request) {
    if (cluster.has("encryptionConfig")) {
      throw new AwsError(
          "InvalidRequestException", "Encryption is already enabled for the cluster");
    }
    return object("encryptionConfig", request.path("encryptionConfig"));
  }

  private static ObjectNode configure(JsonNode cluster, JsonNode request) {
    List<String> given =
        Stream.of("logging", "resourcesVpcConfig", "accessConfig", "upgradePolicy", SCALING)
            .filter(request::has)
            .toList();
    if (given.size() != 1) {
      throw EksProtocol.invalid("Only one type of update can be allowed.");
    }
    String field = given.getFirst();
    JsonNode before = cluster.path(field);
    JsonNode after =
        switch (field) {
          case "logging" -> withLogs(before, request);
          case "resourcesVpcConfig" -> withEndpointAccess(before.deepCopy(), request);
          case SCALING -> readScaling(request);
          default -> request.path(field);
        };
    if (after.equals(before)) {
      throw EksProtocol.invalid("No changes needed for the " + field + " provided");
    }
    if (field.equals("accessConfig")
        && MODES.indexOf(after.path("authenticationMode").asText())
            != MODES.indexOf(before.path("authenticationMode").asText()) + 1) {
      throw EksProtocol.invalid(
          "Unsupported authentication mode update from "
              + before.path("authenticationMode").asText()
              + " to "
              + after.path("authenticationMode").asText());
    }
    return object(field, after);
  }

  static ObjectNode readScaling(JsonNode request) {
    String tier = request.path(SCALING).path("tier").asText("standard");
    if (!TIERS.contains(tier)) {
      throw EksProtocol.invalid("Unsupported control plane scaling tier " + tier);
    }
    return object("tier", tier);
  }

  static ObjectNode withEndpointAccess(ObjectNode network, JsonNode request) {
    if (request.get("resourcesVpcConfig") instanceof ObjectNode given) {
      network.setAll(given);
    }
    if (!network.path("endpointPublicAccess").asBoolean()
        && !network.path("endpointPrivateAccess").asBoolean()) {
      throw EksProtocol.invalid("Private and public endpoint access cannot be false");
    }
    return network;
  }

  /** A log that the request does not name stays as it is. */
  static ObjectNode withLogs(JsonNode before, JsonNode request) {
    Set<String> enabled = new HashSet<>();
    Stream.concat(
            items(before.path("clusterLogging")), items(request.at("/logging/clusterLogging")))
        .forEach(setup -> {
          List<String> types = items(setup.path("types")).map(JsonNode::asText).toList();
          if (setup.path("enabled").asBoolean()) {
            enabled.addAll(types);
          } else {
            types.forEach(enabled::remove);
          }
        });
    return object(
        "clusterLogging",
        Stream.of(true, false)
            .map(on ->
                object(
                    "enabled",
                    on,
                    "types",
                    LOGS.stream().filter(log -> enabled.contains(log) == on).toList()))
            .filter(setup -> !setup.path("types").isEmpty())
            .toList());
  }
}
