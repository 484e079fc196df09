package io.clusterapi.provider.managed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.loop.credential.KubeconfigProxy;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.secret.SecretDriver;
import io.clusterapi.provider.secret.SecretStore;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A kubeconfig Secret of a managed cluster. It keeps the proxy that a user has added. */
public abstract class KubeconfigDriver extends SecretDriver {
  /** The key of a bare token. Each other value of the Secret is a kubeconfig. */
  protected static final String TOKEN_FILE = "token-file";

  private static final YAMLMapper YAML =
      YAMLMapper.builder().disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER).build();

  protected KubeconfigDriver(SecretStore secrets) {
    super(secrets);
  }

  /** The attributes that have {@link KubeconfigRenewal} renew the Secret at this time. */
  protected static Map<String, String> renewAt(Instant due) {
    return Map.of(KubeconfigRenewal.RENEW_AT, Long.toString(due.toEpochMilli()));
  }

  @Override
  protected Contents keepEdits(Optional<Secret> stored, Contents generated) {
    Map<String, String> values = new HashMap<>(generated.values());
    values.replaceAll(
        (key, text) -> key.equals(TOKEN_FILE) ? text : KubeconfigProxy.carryOver(stored, text));
    return new Contents(values, generated.attributes());
  }

  /**
   * @param authority the cluster's certificate authority, in Base64
   * @param credentials fills the user's entry
   */
  protected static String render(
      String cluster,
      String server,
      String authority,
      String user,
      Consumer<ObjectNode> credentials) {
    String context = user + "@" + cluster;
    ObjectNode config =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", "v1")
            .put("kind", "Config")
            .put("current-context", context);
    config
        .putArray("clusters")
        .addObject()
        .put("name", cluster)
        .putObject("cluster")
        .put("server", server)
        .put("certificate-authority-data", authority);
    config
        .putArray("contexts")
        .addObject()
        .put("name", context)
        .putObject("context")
        .put("cluster", cluster)
        .put("user", user);
    credentials.accept(config.putArray("users").addObject().put("name", user).putObject("user"));
    try {
      return YAML.writeValueAsString(config);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize a JSON tree", e);
    }
  }
}
