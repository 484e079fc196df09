package io.clusterapi.controlplane.pki;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PkiException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The administrator's kubeconfig of a workload cluster: user kubernetes-admin of group
 * system:masters, context {@code <cluster>-admin@<cluster>}, a client certificate of one year.
 */
public final class AdminKubeconfig {
  /** Renewed once less than this is left: half of the certificate's life, as upstream. */
  public static final Duration RENEW_BEFORE = CertificateAuthority.CLIENT_VALIDITY.dividedBy(2);

  // Strings stay quoted. kubectl would read a cluster named 1234567 or 12e4 as a number, and refuse
  // the file.
  private static final ObjectMapper YAML =
      new ObjectMapper(
          YAMLFactory.builder()
              .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
              .disable(YAMLGenerator.Feature.SPLIT_LINES)
              .build());

  private AdminKubeconfig() {}

  /** The URL of an API server; IPv6 addresses get their brackets. */
  public static String server(String host, int port) {
    boolean bareIpv6 = host.indexOf(':') >= 0 && !host.startsWith("[");
    return "https://" + (bareIpv6 ? "[" + host + "]" : host) + ":" + port;
  }

  /**
   * A new kubeconfig as YAML text. Contains a private key.
   *
   * @param server URL of the API server, see {@link #server}
   * @param serverName the name that its certificate must have; empty for the host of the URL
   */
  public static String create(
      String clusterName,
      String server,
      String serverName,
      Credentials clusterCa,
      KeyAlgorithm algorithm,
      KeySource keys,
      Instant now,
      SecureRandom random) {
    Credentials admin =
        CertificateAuthority.from(clusterCa)
            .issueClient(
                "kubernetes-admin", List.of("system:masters"), keys.next(algorithm), now, random);
    String user = clusterName + "-admin";
    String context = user + "@" + clusterName;
    ObjectNode config = JsonNodeFactory.instance.objectNode();
    config.put("apiVersion", "v1").put("kind", "Config");
    ObjectNode cluster =
        config
            .putArray("clusters")
            .addObject()
            .put("name", clusterName)
            .putObject("cluster")
            .put("certificate-authority-data", base64(authorities(clusterCa)))
            .put("server", server);
    if (!serverName.isEmpty()) {
      cluster.put("tls-server-name", serverName);
    }
    config
        .putArray("contexts")
        .addObject()
        .put("name", context)
        .putObject("context")
        .put("cluster", clusterName)
        .put("user", user);
    config.put("current-context", context);
    config.putObject("preferences");
    config
        .putArray("users")
        .addObject()
        .put("name", user)
        .putObject("user")
        .put("client-certificate-data", base64(admin.certificate()))
        .put("client-key-data", base64(admin.key()));
    try {
      return YAML.writeValueAsString(config);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("A kubeconfig built here cannot be written", e);
    }
  }

  /**
   * When to renew the kubeconfig: {@link #RENEW_BEFORE} before its first client certificate
   * expires. Empty if it has no client certificate, as when a user supplied a token.
   *
   * @throws PkiException when it cannot be read
   */
  public static Optional<Instant> renewAt(String kubeconfig) {
    Optional<Instant> earliest = Optional.empty();
    for (JsonNode user : read(kubeconfig).path("users")) {
      String data = user.path("user").path("client-certificate-data").asText("");
      if (!data.isEmpty()) {
        Instant end = Pem.certificate(unbase64(data)).getNotAfter().toInstant();
        earliest = Optional.of(earliest.filter(e -> e.isBefore(end)).orElse(end));
      }
    }
    return earliest.map(end -> end.minus(RENEW_BEFORE));
  }

  /** The API server's URL in a kubeconfig that {@link #create} has written. */
  public static String readServer(String kubeconfig) {
    return read(kubeconfig).at("/clusters/0/cluster/server").asText();
  }

  public static String readServerName(String kubeconfig) {
    return read(kubeconfig).at("/clusters/0/cluster/tls-server-name").asText();
  }

  /** Whether {@link #create} has written the kubeconfig with this signer and these authorities. */
  public static boolean follows(String kubeconfig, Credentials clusterCa) {
    return read(kubeconfig)
        .at("/clusters/0/cluster/certificate-authority-data")
        .asText()
        .equals(base64(authorities(clusterCa)));
  }

  /** All certificates of the authority's Secret, without any text between them. */
  public static String authorities(Credentials clusterCa) {
    return Pem.certificates(clusterCa.certificate()).stream()
        .map(Pem::encode)
        .collect(Collectors.joining());
  }

  private static JsonNode read(String kubeconfig) {
    JsonNode config;
    try {
      config = YAML.readTree(kubeconfig);
    } catch (JsonProcessingException _) {
      // Jackson's own message quotes the text around the fault, which may be a key.
      throw new PkiException("value: the kubeconfig in the Secret is not valid YAML");
    }
    if (config == null || !config.isObject()) {
      throw new PkiException("value: expected a kubeconfig (a YAML mapping)");
    }
    return config;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String unbase64(String text) {
    try {
      return new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw new PkiException(
          "value: client-certificate-data in the Secret's kubeconfig is not valid base64");
    }
  }
}
