package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The vCenter user of a CSI driver's HelmChartProxy. The cloud controller manager only reads, which
 * any role allows.
 *
 * @param field where the chart gets the user
 */
public record AddonAccount(FieldRef field, String user) {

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
            .ifPresent(user ->
                accounts.add(new AddonAccount(FieldRef.of(chart, "spec.valuesFrom"), user)));
      }
    }
    return accounts;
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
