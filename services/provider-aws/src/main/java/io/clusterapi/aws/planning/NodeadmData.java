package io.clusterapi.aws.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigSpec;
import io.clusterapi.planning.ChildNames;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders the user data of an EKS node: MIME with parts for nodeadm and for cloud-init. */
public final class NodeadmData {
  /** The reason of data whose spec refers to a Secret or key that does not exist. */
  public static final String SECRET_MISSING = "WaitingForSecret";

  private static final YAMLMapper YAML =
      YAMLMapper.builder().disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER).build();

  /** cloud-init's names for the fields of a KubeadmConfig, where they differ. */
  private static final Map<String, String> NAMES =
      Map.of(
          "homeDir",
          "homedir",
          "primaryGroup",
          "primary_group",
          "lockPassword",
          "lock_passwd",
          "sshAuthorizedKeys",
          "ssh_authorized_keys",
          "tableType",
          "table_type",
          "extraOpts",
          "extra_opts");

  private NodeadmData() {}

  /** The references to Secrets in a spec, each with {@code name} and {@code key}. */
  public static List<JsonNode> findSecrets(NodeadmConfigSpec declared) {
    JsonNode spec = Mapper.valueToTree(declared);
    return Stream.concat(
            spec.path("files").findValues("contentFrom").stream(),
            spec.path("users").findValues("passwdFrom").stream())
        .map(from -> from.path("secret"))
        .distinct()
        .toList();
  }

  /**
   * @param secrets the value of each reference that {@link #findSecrets} returns
   */
  public static String render(EksParams.Nodeadm node, Map<JsonNode, byte[]> secrets) {
    JsonNode spec = Mapper.valueToTree(node.spec());
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("application/node.eks.aws", yaml(nodeConfig(node, spec)));
    if (!spec.path("preNodeadmCommands").isEmpty()) {
      parts.put(
          "text/x-shellscript",
          "#!/bin/bash\nset -euo pipefail\n"
              + String.join("\n", node.spec().preNodeadmCommands)
              + "\n");
    }
    ObjectNode cloudConfig = cloudConfig(spec, secrets);
    if (!cloudConfig.isEmpty()) {
      parts.put("text/cloud-config", "#cloud-config\n" + yaml(cloudConfig));
    }
    // No part can contain a hash of all parts.
    String boundary = "nodeadm-" + ChildNames.suffix(20, parts.toString(), "");
    StringBuilder text =
        new StringBuilder(
            "MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=\"" + boundary + "\"\n");
    parts.forEach((type, body) ->
        text.append("\n--%s\nContent-Type: %s\n\n%s".formatted(boundary, type, body)));
    return text + "\n--" + boundary + "--\n";
  }

  private static ObjectNode nodeConfig(EksParams.Nodeadm node, JsonNode spec) {
    ObjectNode config =
        YAML.createObjectNode()
            .put("apiVersion", "node.eks.aws/v1alpha1")
            .put("kind", "NodeConfig");
    ObjectNode settings = config.putObject("spec");
    settings
        .putObject("cluster")
        .put("name", node.cluster())
        .put("apiServerEndpoint", node.endpoint())
        .put("certificateAuthority", node.authority())
        .put("cidr", node.serviceRange());
    Stream.of("kubelet", "containerd", "featureGates")
        .filter(spec::has)
        .forEach(field -> settings.set(field, spec.get(field)));
    return config;
  }

  private static ObjectNode cloudConfig(JsonNode spec, Map<JsonNode, byte[]> secrets) {
    ObjectNode config = YAML.createObjectNode();
    for (JsonNode declared : spec.path("files")) {
      ObjectNode file = rename(declared);
      Optional.ofNullable(file.remove("contentFrom"))
          .map(from -> secrets.get(from.path("secret")))
          .ifPresent(bytes -> fill(file, bytes));
      config.withArray("write_files").add(file);
    }
    for (JsonNode declared : spec.path("users")) {
      ObjectNode user = rename(declared);
      Optional.ofNullable(user.remove("passwdFrom"))
          .ifPresent(from ->
              user.put(
                  "passwd",
                  new String(secrets.get(from.path("secret")), StandardCharsets.UTF_8).strip()));
      config.withArray("users").add(user);
    }
    for (JsonNode declared : spec.at("/diskSetup/partitions")) {
      config
          .withObject("/disk_setup")
          .set(declared.path("device").asText(), rename(declared).without("device"));
    }
    spec.at("/diskSetup/filesystems")
        .forEach(filesystem -> config.withArray("fs_setup").add(rename(filesystem)));
    Stream.of("ntp", "mounts")
        .filter(spec::has)
        .forEach(field -> config.set(field, spec.get(field)));
    return config;
  }

  /** A Secret may hold any bytes, unless the file says that they are base64 already. */
  private static void fill(ObjectNode file, byte[] bytes) {
    String encoding = file.path("encoding").asText();
    if (encoding.endsWith("base64")) {
      file.put("content", new String(bytes, StandardCharsets.UTF_8));
    } else {
      file.put("content", Base64.getEncoder().encodeToString(bytes))
          .put("encoding", encoding.isEmpty() ? "base64" : "gzip+base64");
    }
  }

  private static ObjectNode rename(JsonNode declared) {
    ObjectNode renamed = YAML.createObjectNode();
    declared
        .properties()
        .forEach(field ->
            renamed.set(NAMES.getOrDefault(field.getKey(), field.getKey()), field.getValue()));
    return renamed;
  }

  /** Writes a tree as YAML with quoted texts. */
  public static String yaml(JsonNode tree) {
    try {
      return YAML.writeValueAsString(tree);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("could not serialize a JSON tree", e);
    }
  }
}
