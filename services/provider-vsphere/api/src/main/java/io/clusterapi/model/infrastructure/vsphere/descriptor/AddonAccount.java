package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The vCenter user of a CSI driver's HelmChartProxy. The cloud controller manager only reads, which
 * any role allows.
 *
 * @param field where the chart gets the user
 */
public record AddonAccount(FieldRef field, String user) {
  private static final String RESOURCE_SET = "addons.cluster.x-k8s.io/resource-set";

  /** Finds the users that the charts take from Secrets among the same objects. */
  public static List<AddonAccount> findAll(List<? extends JsonNode> objects) {
    List<AddonAccount> accounts = new ArrayList<>();
    for (JsonNode chart : objects) {
      if (chart.at("/spec/chartName").asText().equals("vsphere-csi")) {
        // A later source overrides an earlier one.
        chart
            .at("/spec/valuesFrom")
            .valueStream()
            .flatMap(source -> readUsers(source, objects))
            .reduce((_, later) -> later)
            .map(user -> new AddonAccount(FieldRef.of(chart, "spec.valuesFrom"), user))
            .or(() -> findInResourceSet(chart, objects))
            .ifPresent(accounts::add);
      }
    }
    return accounts;
  }

  /** The driver's environment may come from a Secret that a ClusterResourceSet applies. */
  private static Optional<AddonAccount> findInResourceSet(
      JsonNode chart, List<? extends JsonNode> objects) {
    String values = chart.at("/spec/valuesTemplate").asText();
    return secrets(objects)
        .filter(secret -> secret.path("type").asText().equals(RESOURCE_SET))
        .flatMap(AddonAccount::readResources)
        .filter(applied -> values.contains(applied.at("/metadata/name").asText()))
        .map(applied -> read(applied, "VSPHERE_USER"))
        .filter(user -> !user.isEmpty())
        .findFirst()
        .map(user -> new AddonAccount(FieldRef.of(chart, "spec.valuesTemplate"), user));
  }

  private static Stream<JsonNode> readResources(JsonNode secret) {
    return Stream.of("data", "stringData")
        .flatMap(field -> secret.path(field).propertyStream())
        .flatMap(entry -> parseResources(read(secret, entry.getKey())));
  }

  private static Stream<JsonNode> parseResources(String text) {
    try {
      return Manifests.readAddOn(text, Limits.DEFAULT).stream().map(ManifestObject::tree);
    } catch (ManifestInvalid _) {
      // The ClusterResourceSet reports malformed resources.
      return Stream.empty();
    }
  }

  /** To vCenter, {@code DOMAIN\name} and {@code name@domain} are one user, in any case. */
  public static String normalize(String user) {
    return user.replaceFirst("^([^\\\\]+)\\\\+(.+)$", "$2@$1").toLowerCase(Locale.ROOT);
  }

  public boolean hasDomain() {
    return normalize(user).indexOf('@') > 0;
  }

  public boolean is(String other) {
    return normalize(user).equals(normalize(other));
  }

  /** Whether a Secret in the format of the provider's credentials has the same user. */
  boolean isInSecretOf(List<? extends JsonNode> objects) {
    return secrets(objects).anyMatch(secret -> is(read(secret, "username")));
  }

  private static Stream<String> readUsers(JsonNode source, List<? extends JsonNode> objects) {
    return secrets(objects)
        .filter(secret -> secret.at("/metadata/name").equals(source.path("secretName")))
        .flatMap(secret -> parseUsers(read(secret, source.path("key").asText("values.yaml"))));
  }

  private static Stream<String> parseUsers(String values) {
    try {
      return Manifests.value(values, Limits.DEFAULT).findValuesAsText("user").stream()
          .filter(user -> !user.isEmpty());
    } catch (ManifestInvalid _) {
      // The release reports malformed values.
      return Stream.empty();
    }
  }

  private static Stream<? extends JsonNode> secrets(List<? extends JsonNode> objects) {
    return objects.stream().filter(object -> object.path("kind").asText().equals("Secret"));
  }

  private static String read(JsonNode secret, String key) {
    try {
      byte[] data = Base64.getMimeDecoder().decode(secret.path("data").path(key).asText());
      return secret.path("stringData").path(key).asText(new String(data, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException _) {
      // The API rejects such a Secret.
      return "";
    }
  }

  /** Omits the user, which comes from a Secret. */
  @Override
  public String toString() {
    return "the account of " + field.name();
  }
}
