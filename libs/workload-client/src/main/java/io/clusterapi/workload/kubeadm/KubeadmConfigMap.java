package io.clusterapi.workload.kubeadm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.BoundedRead;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The ConfigMap kube-system/kubeadm-config. It holds the ClusterConfiguration that {@code kubeadm
 * join} reads, and it exists once the control plane is initialized.
 */
public final class KubeadmConfigMap {
  private static final String NAME = "kubeadm-config";
  private static final String KEY = "ClusterConfiguration";
  private static final long MAX_BYTES = 8 << 20;

  /** Many links read at once, and a tenant chooses the size. A larger ConfigMap is unreadable. */
  private static final int MAX_PEEKED_BYTES = 128 << 10;

  private static final int CONFLICT_ATTEMPTS = 5;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final ObjectMapper YAML =
      new ObjectMapper(
          YAMLFactory.builder()
              .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
              .disable(YAMLGenerator.Feature.SPLIT_LINES)
              .build());

  private final ApiConnection connection;

  public KubeadmConfigMap(ApiConnection connection) {
    this.connection = connection;
  }

  /** The ClusterConfiguration; empty before initialization, and a missing node if unreadable. */
  public Optional<JsonNode> peek() {
    Buffer answer = Buffer.buffer();
    // A link asks this, and would keep fabric8's client for its whole life.
    try {
      connection.read(
          new BoundedRead(
              "/api/v1/namespaces/kube-system/configmaps/" + NAME,
              MAX_BYTES,
              connection.settings().requestTimeout(),
              piece -> {
                if (answer.length() <= MAX_PEEKED_BYTES) {
                  answer.appendBuffer(piece);
                }
              }));
      if (answer.length() > MAX_PEEKED_BYTES) {
        return Optional.of(MissingNode.getInstance());
      }
      JsonNode configMap = JSON.readTree(answer.toString());
      return Optional.of(YAML.readTree(configMap.path("data").path(KEY).asText()));
    } catch (JsonProcessingException _) {
      return Optional.of(MissingNode.getInstance());
    } catch (WorkloadException e) {
      if (e.problem() == WorkloadException.Problem.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The ClusterConfiguration; empty before initialization. */
  public Optional<ObjectNode> clusterConfiguration() {
    return Optional.ofNullable(read()).map(this::parse);
  }

  /**
   * Changes the ClusterConfiguration. Nothing is written when the change alters nothing.
   *
   * @param change gets a copy that it may modify; runs again after a conflict
   * @return whether something was written
   * @throws WorkloadException NOT_FOUND before initialization
   */
  public boolean update(UnaryOperator<ObjectNode> change) {
    for (int attempt = 1; ; attempt++) {
      ConfigMap current = read();
      if (current == null) {
        throw new WorkloadException(
            Problem.NOT_FOUND,
            "ConfigMap kube-system/kubeadm-config does not exist in "
                + connection.cluster()
                + ": the control plane is not initialized");
      }
      ObjectNode before = parse(current);
      ObjectNode after = change.apply(before.deepCopy());
      if (after.equals(before)) {
        return false;
      }
      try {
        write(current, after);
        return true;
      } catch (WorkloadException e) {
        if (e.problem() != Problem.CONFLICT || attempt == CONFLICT_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private void write(ConfigMap current, ObjectNode configuration) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("resourceVersion", current.getMetadata().getResourceVersion());
    try {
      patch.putObject("data").put(KEY, YAML.writeValueAsString(configuration));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("A JSON tree cannot be written as YAML", e);
    }
    connection.call(
        "patch ConfigMap kube-system/kubeadm-config",
        () ->
            connection
                .client()
                .configMaps()
                .inNamespace("kube-system")
                .withName(NAME)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
  }

  private ConfigMap read() {
    return connection.call(
        "get ConfigMap kube-system/kubeadm-config",
        () -> connection.client().configMaps().inNamespace("kube-system").withName(NAME).get());
  }

  private ObjectNode parse(ConfigMap configMap) {
    String text = configMap.getData() == null ? null : configMap.getData().get(KEY);
    if (text != null && text.isBlank()) {
      // Upstream's in-memory provider leaves it empty.
      return JsonNodeFactory.instance.objectNode();
    }
    try {
      JsonNode tree = text == null ? null : YAML.readTree(text);
      if (tree instanceof ObjectNode object) {
        return object;
      }
    } catch (JsonProcessingException _) {
      throw unreadable("is not readable YAML");
    }
    throw unreadable("is missing or is not a YAML mapping");
  }

  private WorkloadException unreadable(String problem) {
    return new WorkloadException(
        Problem.OTHER,
        "ConfigMap kube-system/kubeadm-config of "
            + connection.cluster()
            + ": key ClusterConfiguration "
            + problem);
  }
}
