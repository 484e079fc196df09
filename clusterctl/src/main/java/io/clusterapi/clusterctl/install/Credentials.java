package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the user hands to {@code init} for Secrets. A Secret that exists stays as it is.
 *
 * @param forClouds whether the providers get their credentials from the environment
 * @param authorities PEM texts, by {@code kafka} and {@code postgres}
 */
public record Credentials(
    Map<String, String> environment, boolean forClouds, Map<String, String> authorities) {
  /** For each provider, the key of its Secret by variable. Azure's clusters name an identity. */
  private static final Map<String, Map<String, String>> KEYS =
      Map.of(
          "aws",
              Map.of(
                  "AWS_ACCESS_KEY_ID",
                  "AWS_ACCESS_KEY_ID",
                  "AWS_SECRET_ACCESS_KEY",
                  "AWS_SECRET_ACCESS_KEY"),
          "vsphere",
              Map.of(
                  "VSPHERE_USERNAME",
                  "capi.vsphere.username",
                  "VSPHERE_PASSWORD",
                  "capi.vsphere.password"),
          "maas",
              Map.of("MAAS_ENDPOINT", "capi.maas.endpoint", "MAAS_API_KEY", "capi.maas.api-key"));

  private static final String SESSION = "AWS_SESSION_TOKEN";

  /** The environment variables with a provider's credentials. */
  public static List<String> variables(String provider) {
    return KEYS.getOrDefault(provider, Map.of()).keySet().stream().sorted().toList();
  }

  static ObjectId secretOf(String provider) {
    return ObjectId.own("v1", "Secret", "provider-" + provider + "-credentials");
  }

  /** The chosen providers that take a Secret and have none. */
  static List<String> lacking(Host host, Choices choices) {
    return choices.providers().stream()
        .filter(provider -> KEYS.containsKey(provider) && host.get(secretOf(provider)).isEmpty())
        .toList();
  }

  /** The Secrets to create. Refuses when a value for one is missing. */
  List<ObjectNode> missingSecrets(Host host, Choices choices) {
    List<ObjectNode> secrets = new ArrayList<>();
    for (String server : choices.externalServers()) {
      ObjectId id = ObjectId.own("v1", "Secret", "capi-" + server);
      if (host.get(id).isEmpty()) {
        if (!authorities.containsKey(server)) {
          throw Text.failure(
              "%s needs the authority of the server's certificate.".formatted(id),
              "Name its PEM file with --%s-ca.".formatted(server));
        }
        secrets.add(
            secret(
                id,
                Map.of(
                    "ca.crt",
                    authorities.get(server),
                    "password",
                    value(id, Choices.passwordVariable(server)))));
      }
    }
    if (forClouds) {
      lacking(host, choices).forEach(provider -> secrets.add(ofCloud(provider)));
    }
    return secrets;
  }

  private ObjectNode ofCloud(String provider) {
    ObjectId id = secretOf(provider);
    if (provider.equals("aws") && !environment.getOrDefault(SESSION, "").isEmpty()) {
      throw Text.failure(
          SESSION + " is set: these credentials expire, and the provider would stop working.",
          "Use an access key that lasts, or give the service account provider-aws a role.");
    }
    Map<String, String> data = new TreeMap<>();
    variables(provider)
        .forEach(variable -> data.put(KEYS.get(provider).get(variable), value(id, variable)));
    return secret(id, data);
  }

  private String value(ObjectId secret, String variable) {
    String value = environment.getOrDefault(variable, "");
    if (value.isEmpty()) {
      throw Text.failure(
          "%s needs the variable %s, which is not set.".formatted(secret, variable),
          "Export it and run the command again.");
    }
    return value;
  }

  private static ObjectNode secret(ObjectId id, Map<String, String> data) {
    ObjectNode secret = id.manifest();
    data.forEach(
        (key, value) ->
            secret
                .withObjectProperty("data")
                .put(
                    key,
                    Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
    return secret;
  }

  @Override
  public String toString() {
    return "Credentials";
  }
}
