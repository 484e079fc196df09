package io.clusterapi.azure.cloud.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureFailures;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.azure.planning.aks.ArmDifferences;
import io.clusterapi.azure.planning.aks.UpgradePath;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An AKS cluster. Only its creation sends pools, and its version only rises. */
public final class ManagedClusterDriver extends EmbeddedDriver {
  private static final String REQUESTED = "kubernetesVersion";

  private final NodeResourceGroup nodeGroup;

  ManagedClusterDriver(ArmCalls calls, Absences absences) {
    super(calls, ArmType.MANAGED_CLUSTER);
    this.nodeGroup = new NodeResourceGroup(calls, absences);
  }

  @Override
  public int intervalsPerObservation() {
    return 5;
  }

  /** AKS upgrades clusters by itself. */
  @Override
  public Set<String> incidentalAttributes() {
    return Set.of(AksParams.STATE, AksParams.OPERATION, AksParams.VERSION);
  }

  @Override
  protected ObjectNode creation(AksParams.Resource wanted) {
    ObjectNode body = ArmDifferences.apply(wanted.body(), wanted.creation(), List.of());
    if (wanted.version() != null) {
      body.withObjectProperty("properties").put(REQUESTED, wanted.version());
    }
    return body;
  }

  @Override
  protected boolean isBehind(AksParams.Resource wanted, ObjectNode found) {
    return UpgradePath.isBehind(running(found), wanted.version());
  }

  @Override
  protected Uni<ObjectNode> complete(
      PartTry attempt, ObjectNode found, ObjectNode body, boolean differs) {
    AksParams.Resource wanted = attempt.parameters(AksParams.Resource.class);
    ObjectNode properties = body.withObjectProperty("properties");
    String running = running(found);
    properties.put(REQUESTED, UpgradePath.keep(properties.path(REQUESTED).asText(), running));
    // A failed step is repeated before the next begins.
    if (!isBehind(wanted, found) || !state(found).equals(SUCCEEDED)) {
      return Uni.createFrom().item(body);
    }
    return calls
        .get(attempt.account(), type, wanted.id() + "/upgradeProfiles/default")
        .map(profile -> {
          List<String> offered = readOffers(profile, wanted.version());
          Optional<String> step = UpgradePath.findStep(running, wanted.version(), offered);
          if (step.isEmpty() && !differs) {
            throw AzureFailures.exception(
                Category.INVALID,
                "",
                ("spec.version is %s, but the cluster runs %s, and for that version AKS offers %s: choose"
                        + " a version that AKS offers as an upgrade")
                    .formatted(
                        wanted.version(),
                        running,
                        offered.isEmpty() ? "no upgrade" : "only " + String.join(", ", offered)));
          }
          step.ifPresent(version -> properties.put(REQUESTED, version));
          return body;
        });
  }

  /** The versions of an upgrade profile. A preview counts only if it is the declared version. */
  public static List<String> readOffers(JsonNode profile, String declared) {
    return profile
        .at("/properties/controlPlaneProfile/upgrades")
        .valueStream()
        .filter(offer ->
            !offer.path("isPreview").asBoolean() || offer.path(REQUESTED).asText().equals(declared))
        .map(offer -> offer.path(REQUESTED).asText())
        .toList();
  }

  @Override
  protected Map<String, String> attributes(ObjectNode found) {
    return read(found);
  }

  /** The attributes of a cluster's part. */
  public static Map<String, String> read(ObjectNode found) {
    JsonNode properties = found.path("properties");
    Map<String, String> all = new HashMap<>();
    String privateName = properties.path("privateFQDN").asText("");
    all.put(
        AksParams.HOST, privateName.isEmpty() ? properties.path("fqdn").asText("") : privateName);
    all.put(AksParams.ISSUER, properties.at("/oidcIssuerProfile/issuerURL").asText(""));
    all.put(
        AksParams.STOPPED,
        Boolean.toString(properties.at("/powerState/code").asText().equals("Stopped")));
    all.put(AksParams.LOCAL_ACCOUNTS, Boolean.toString(hasLocalAccounts(found)));
    all.put(AksParams.ENTRA, Boolean.toString(properties.at("/aadProfile/managed").asBoolean()));
    // AKS shows a version before it runs.
    if (state(found).equals(SUCCEEDED)) {
      all.put(AksParams.VERSION, running(found));
    }
    return all;
  }

  @Override
  protected Uni<Boolean> holdsOthers(PartTry attempt, String id, ObjectNode found) {
    return nodeGroup.requireConsent(attempt, nodeGroupOf(id, found)).replaceWith(false);
  }

  @Override
  protected Uni<Collateral> contents(PartTry attempt, String id, ObjectNode found) {
    return nodeGroup.describe(attempt, nodeGroupOf(id, found));
  }

  private static String nodeGroupOf(String id, ObjectNode found) {
    return id.replaceFirst("(?i)(/resourceGroups/).*", "$1")
        + found.at("/properties/nodeResourceGroup").asText();
  }

  static boolean hasLocalAccounts(ObjectNode found) {
    return !found.at("/properties/disableLocalAccounts").asBoolean();
  }

  private static String running(ObjectNode found) {
    return found.at("/properties/currentKubernetesVersion").asText("");
  }
}
