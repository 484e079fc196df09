package io.clusterapi.model.infrastructure.azure.aks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.AzureFieldRules;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules between the fields of one embedded resource. */
public record SpecRules(EmbeddedResource resource, Problems problems) {
  private static final int LONGEST_WINDOWS_NAME = 6;

  /** A Cluster takes the Secrets with these names as its keys. */
  private static final Pattern KEY_SECRETS =
      Pattern.compile(".*-(ca|etcd|proxy|sa|apiserver-etcd-client)");

  public void check() {
    AzureFieldRules.tags(at("tags"), field("tags"), problems);
    switch (resource.kind()) {
      case MANAGED_CLUSTER -> {
        checkCluster();
        checkExports();
      }
      case AGENT_POOL -> {
        checkPool();
        checkScaling();
      }
      case MAINTENANCE_CONFIGURATION -> checkMaintenance();
      case SUBNET ->
          refuseIf(
              resource.policy() != EmbeddedResource.Policy.SKIP
                  && !has("addressPrefix")
                  && !has("addressPrefixes"),
              "addressPrefix",
              "a subnet needs addressPrefix or addressPrefixes");
      case RESOURCE_GROUP, VIRTUAL_NETWORK -> {}
    }
  }

  /** Checks the fields that change in one direction only. */
  void checkChange(JsonNode before) {
    for (String path : List.of("oidcIssuerProfile.enabled", "aadProfile.managed")) {
      refuseIf(
          Trees.at(before, path).asBoolean() && !at(path).asBoolean(),
          path,
          "AKS cannot disable this feature once it is enabled: set the field back to true");
    }
    for (String name : List.of("networkMode", "ipFamilies", "serviceCidrs")) {
      checkNetworkChange("networkProfile." + name, before);
    }
    // The object does not tell which version the pool runs, and a mistyped version needs a way
    // back.
    if (VersionRules.isLower(
        at("orchestratorVersion").asText(), before.path("orchestratorVersion").asText())) {
      problems.warn(
          field("orchestratorVersion")
              + ": you lowered this version, but AKS cannot downgrade a pool: the change works only if"
              + " the pool does not run a higher version yet");
    }
  }

  /** A manifest may omit what AKS has chosen, such as the IPv6 range, and declare it later. */
  private void checkNetworkChange(String path, JsonNode before) {
    Set<String> stored = values(Trees.at(before, path));
    Set<String> wanted = values(at(path));
    boolean mayBePartial = stored.isEmpty() || wanted.isEmpty() || path.endsWith("Cidrs");
    if (!mayBePartial || !(stored.containsAll(wanted) || wanted.containsAll(stored))) {
      refuseIf(
          !stored.equals(wanted),
          path,
          "AKS cannot change this setting on an existing cluster: restore the previous value or"
              + " omit the field. To use another value, create a new cluster");
    } else if (!stored.containsAll(wanted)) {
      problems.warn(
          field(path)
              + ": AKS cannot change this setting on an existing cluster, so make sure that the value"
              + " you added is the one that the cluster already uses");
    }
  }

  private static Set<String> values(JsonNode node) {
    return (node.isValueNode() ? Stream.of(node) : node.valueStream())
        .map(value -> value.asText().toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  private void checkCluster() {
    refuseIf(
        has("dnsPrefix") == has("fqdnSubdomain"),
        "dnsPrefix",
        "set exactly one of dnsPrefix and fqdnSubdomain");
    String identities = "identity.userAssignedIdentities";
    refuseIf(
        at(identities).size() != (is("identity.type", "UserAssigned") ? 1 : 0),
        identities,
        "must list exactly one identity if identity.type is UserAssigned, and none if it is"
            + " SystemAssigned");
    refuseIf(
        is("disableLocalAccounts", "true") && !is("aadProfile.managed", "true"),
        "disableLocalAccounts",
        "disabling local accounts requires Entra ID authentication, or nobody could log in: also"
            + " set aadProfile.managed to true");
    String ranges = "apiServerAccessProfile.authorizedIPRanges";
    refuseIf(
        has(ranges) && is("apiServerAccessProfile.enablePrivateCluster", "true"),
        ranges,
        "a private cluster has no public address: remove the authorized IP ranges");
  }

  private void checkExports() {
    List<EmbeddedResource.SecretKey> exports =
        Stream.of(resource.adminCredentials(), resource.userCredentials())
            .flatMap(Optional::stream)
            .toList();
    for (EmbeddedResource.SecretKey export : exports) {
      if (KEY_SECRETS.matcher(export.name()).matches()
          || export.name().equals(resource.credentialSecret())) {
        problems.invalid(
            export.field() + ".name",
            export.name(),
            "this Secret name is reserved for certificates or credentials: choose another name");
      }
    }
    String admin = "operatorSpec.secrets.adminCredentials";
    String user = "operatorSpec.secrets.userCredentials";
    refuseIf(
        has(user) && at(user).equals(at(admin)),
        user,
        "adminCredentials already uses this Secret and key: choose another name");
    refuseIf(
        has(admin) && is("disableLocalAccounts", "true"),
        admin,
        "AKS issues no admin kubeconfig when disableLocalAccounts is true: use userCredentials");
  }

  private void checkPool() {
    boolean windows = is("osType", "Windows");
    if (windows && resource.azureName().length() > LONGEST_WINDOWS_NAME) {
      problems.invalid(
          resource.azureNameField(),
          resource.azureName(),
          "the name of a Windows pool must have at most %d characters: set a shorter spec.azureName"
              .formatted(LONGEST_WINDOWS_NAME));
    }
    refuseIf(
        has("osSKU") && windows != at("osSKU").asText().startsWith("Windows"),
        "osSKU",
        "must be a SKU of the operating system in osType, which is Linux by default");
    if (is("mode", "System")) {
      refuseIf(
          windows, "osType", "a System pool must run Linux: for a Windows pool, set mode to User");
      refuseIf(
          is("scaleSetPriority", "Spot"),
          "scaleSetPriority",
          "a System pool cannot have Spot nodes: for a Spot pool, set mode to User");
      for (String size : List.of("count", "minCount")) {
        refuseIf(is(size, "0"), size, "a System pool needs at least 1 node");
      }
    }
    at("nodeLabels")
        .forEachEntry((key, value) ->
            Names.qualifiedName(key)
                .or(() -> Names.labelValue(value.asText()))
                .ifPresent(
                    why -> problems.invalid(field("nodeLabels"), key + "=" + value.asText(), why)));
  }

  private void checkScaling() {
    boolean automatic = is("enableAutoScaling", "true");
    for (String bound : List.of("minCount", "maxCount")) {
      refuseIf(
          has(bound) != automatic,
          bound,
          automatic
              ? "enableAutoScaling requires both minCount and maxCount"
              : "can only be set when enableAutoScaling is true: enable autoscaling, or remove this field");
    }
    refuseIf(
        has("maxCount") && at("minCount").asInt() > at("maxCount").asInt(),
        "minCount",
        "must not be more than maxCount");
  }

  private void checkMaintenance() {
    String window = "maintenanceWindow";
    refuseIf(
        !has(window) && resource.azureName().startsWith("aksManaged"),
        window,
        "an upgrade schedule requires a maintenance window");
    refuseIf(
        has(window) && at(window + ".schedule").size() != 1,
        window + ".schedule",
        "set exactly one of daily, weekly, absoluteMonthly and relativeMonthly");
  }

  private void refuseIf(boolean wrong, String path, String advice) {
    if (wrong) {
      problems.add(
          has(path)
              ? FieldError.invalid(field(path), at(path), advice)
              : FieldError.required(field(path), advice));
    }
  }

  private boolean has(String path) {
    return at(path).isValueNode() || !at(path).isEmpty();
  }

  private boolean is(String path, String text) {
    return at(path).asText().equals(text);
  }

  private JsonNode at(String path) {
    return Trees.at(resource.spec(), path);
  }

  private String field(String path) {
    return resource.field("spec." + path);
  }
}
