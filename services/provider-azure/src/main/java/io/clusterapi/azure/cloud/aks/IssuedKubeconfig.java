package io.clusterapi.azure.cloud.aks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.azure.cloud.AzureFailures;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.driver.CloudFailure.Category;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * A kubeconfig as AKS hands it out.
 *
 * @param authority the certificate authority, in Base64
 */
public record IssuedKubeconfig(String text, String cluster, String server, String authority) {
  private static final YAMLMapper YAML = new YAMLMapper();

  /** Reads the answer of an action that lists credentials. */
  public static IssuedKubeconfig read(JsonNode answer) {
    try {
      String text =
          new String(
              Base64.getDecoder().decode(answer.at("/kubeconfigs/0/value").asText()),
              StandardCharsets.UTF_8);
      JsonNode first = YAML.readTree(text).at("/clusters/0");
      return new IssuedKubeconfig(
          text,
          first.path("name").asText(),
          first.requiredAt("/cluster/server").asText(),
          first.at("/cluster/certificate-authority-data").asText());
    } catch (JsonProcessingException | IllegalArgumentException _) {
      throw AzureFailures.exception(
          Category.NOT_YET,
          "",
          "AKS returned no readable kubeconfig; the provider will request it again");
    }
  }

  /** It changes when AKS rotates the cluster's certificates. */
  String digest() {
    return ChildNames.token(server, authority);
  }

  @Override
  public String toString() {
    return "a kubeconfig of " + server;
  }
}
