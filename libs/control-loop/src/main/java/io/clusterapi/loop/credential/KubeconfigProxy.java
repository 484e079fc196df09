package io.clusterapi.loop.credential;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;

/** Keeps the proxy that a user has added to a generated kubeconfig, which has one cluster. */
public final class KubeconfigProxy {
  private static final String CLUSTER = "/clusters/0/cluster";
  private static final String FIELD = "proxy-url";
  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .disable(YAMLGenerator.Feature.SPLIT_LINES)
          .build();

  private KubeconfigProxy() {}

  /** The new kubeconfig with the proxy of the stored kubeconfig; the same text if there is none. */
  public static String carryOver(Optional<Secret> stored, String kubeconfig) {
    return stored
        .map(Secret::getData)
        .map(data -> data.get("value"))
        .flatMap(KubeconfigProxy::find)
        .map(proxy -> withProxy(kubeconfig, proxy))
        .orElse(kubeconfig);
  }

  private static Optional<String> find(String base64) {
    try {
      return Optional.ofNullable(
          YAML.readTree(Base64.getDecoder().decode(base64)).at(CLUSTER).path(FIELD).textValue());
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static String withProxy(String kubeconfig, String proxy) {
    try {
      JsonNode config = YAML.readTree(kubeconfig);
      config.withObject(CLUSTER).put(FIELD, proxy);
      return YAML.writeValueAsString(config);
    } catch (JsonProcessingException _) {
      throw new IllegalStateException("A generated kubeconfig is not YAML");
    }
  }
}
