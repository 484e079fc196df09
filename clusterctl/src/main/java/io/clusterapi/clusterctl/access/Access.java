package io.clusterapi.clusterctl.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.model.Mapper;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/**
 * A granted credential with its private key, which only this machine has.
 *
 * @param grant the status of the AccessGrant
 * @param key as PEM
 */
public record Access(JsonNode grant, String key) {
  private static final String EXEC_VERSION = "client.authentication.k8s.io/v1";
  private static final String UNPROBED = "unprobed";

  // Strings stay quoted: kubectl would read a cluster named 1234 as a number.
  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .disable(YAMLGenerator.Feature.SPLIT_LINES)
          .build();

  public Instant end() {
    return Instant.parse(grant.path("expiresAt").asText());
  }

  public String certificate() {
    return grant.path("certificate").asText();
  }

  /** The cluster's authorities when the credential was granted, as PEM. The signer is the first. */
  public String authorities() {
    return grant.path("authorities").asText();
  }

  /** Whether a kubeconfig with these authorities accepts the servers that the signer certifies. */
  public boolean isSignerAmong(String trusted) {
    try {
      return Pem.certificates(trusted).contains(Pem.certificate(authorities()));
    } catch (PemException _) {
      return false;
    }
  }

  /** Whether {@link AccessProbe} can tell that this credential is out of date. */
  public boolean isProbed() {
    return !grant.has(UNPROBED);
  }

  /**
   * The successor of a refused credential. If the authorities are the same, the refusal had another
   * cause, and must not cost a grant for each command.
   */
  public Access after(Access refused) {
    return authorities().equals(refused.authorities())
        ? new Access(grant.<ObjectNode>deepCopy().put(UNPROBED, true), key)
        : this;
  }

  /** The answer of a credential plug-in. */
  public ObjectNode toExecCredential() {
    ObjectNode credential =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", EXEC_VERSION)
            .put("kind", "ExecCredential");
    credential
        .putObject("status")
        .put("expirationTimestamp", end().toString())
        .put("clientCertificateData", certificate())
        .put("clientKeyData", key);
    return credential;
  }

  /**
   * A kubeconfig that holds no secret, and runs a plug-in for each credential.
   *
   * @param command the program and its arguments
   * @param managementFiles the plug-in's KUBECONFIG
   */
  public ObjectNode toConfig(String name, List<String> command, String managementFiles) {
    ObjectNode config =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", "v1")
            .put("kind", "Config")
            .put("current-context", name);
    ObjectNode cluster =
        config
            .putArray("clusters")
            .addObject()
            .put("name", name)
            .putObject("cluster")
            .put("server", grant.path("server").asText())
            .put(
                "certificate-authority-data",
                Base64.getEncoder().encodeToString(authorities().getBytes(UTF_8)));
    if (grant.hasNonNull("serverName")) {
      cluster.set("tls-server-name", grant.path("serverName"));
    }
    config
        .putArray("contexts")
        .addObject()
        .put("name", name)
        .putObject("context")
        .put("cluster", name)
        .put("user", name);
    ObjectNode exec =
        config
            .putArray("users")
            .addObject()
            .put("name", name)
            .putObject("user")
            .putObject("exec")
            .put("apiVersion", EXEC_VERSION)
            .put("command", command.getFirst())
            .put("interactiveMode", "IfAvailable")
            .put("provideClusterInfo", true);
    command.stream().skip(1).forEach(exec.putArray("args")::add);
    exec.putArray("env").addObject().put("name", "KUBECONFIG").put("value", managementFiles);
    return config;
  }

  /** {@link #toConfig} as YAML. */
  public String toKubeconfig(String name, List<String> command, String managementFiles) {
    try {
      return YAML.writeValueAsString(toConfig(name, command, managementFiles));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize a JSON tree", e);
    }
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return "Access[" + grant.path("serialNumber").asText() + "]";
  }
}
