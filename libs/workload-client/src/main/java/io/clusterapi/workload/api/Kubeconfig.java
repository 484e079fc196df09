package io.clusterapi.workload.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Reads an untrusted kubeconfig. Anyone who may create the Secret {@code <cluster>-kubeconfig}
 * decides its content. So fields that run a program (exec, auth-provider) or read our files (paths
 * of certificates and tokens) are refused; fabric8 would honour them.
 *
 * @param serverName the name that the certificate must have, if that is not the server's host
 */
record Kubeconfig(
    Login login, Optional<String> serverName, SSLContext tls, Optional<WorkloadProxy> proxy) {
  /**
   * What each request needs.
   *
   * @param server a URL that ends with a slash
   * @param token this and the following are null if the kubeconfig has none
   */
  record Login(String server, String token, String username, String password) {
    /** The value of the header Authorization. */
    Optional<String> authorization() {
      if (present(username) && present(password)) {
        return Optional.of(HttpClientUtils.basicCredentials(username, password));
      }
      return Optional.ofNullable(token).filter(Kubeconfig::present).map("Bearer "::concat);
    }

    /** The configuration of fabric8's client, which leaves TLS to us. */
    io.fabric8.kubernetes.client.Config config(WorkloadSettings settings) {
      return new ConfigBuilder(io.fabric8.kubernetes.client.Config.empty())
          .withMasterUrl(server)
          .withOauthToken(token)
          .withUsername(username)
          .withPassword(password)
          .withRequestTimeout(Math.toIntExact(settings.requestTimeout().toMillis()))
          // Callers decide when to retry. fabric8's ten silent retries would turn a 10 s limit into
          // minutes, and would delay every eviction that a PodDisruptionBudget refuses.
          .withRequestRetryBackoffLimit(0)
          .build();
    }

    @Override
    public String toString() {
      return server;
    }
  }

  /**
   * Every API server has this name. Another could choose the target of a proxy that routes by it.
   */
  private static final String SERVER_NAME = "kubernetes";

  /**
   * @throws WorkloadException saying which field is missing or not allowed, never its value
   */
  static Kubeconfig parse(String text, List<String> allowedProxies) {
    Config kubeconfig = read(text);
    Context context = currentContext(kubeconfig);
    Cluster cluster = cluster(kubeconfig, context.getCluster());
    AuthInfo user = user(kubeconfig, context.getUser());
    refuseUnsafeFields(cluster, user);
    return new Kubeconfig(
        new Login(url(cluster), user.getToken(), user.getUsername(), user.getPassword()),
        Optional.ofNullable(cluster.getTlsServerName()).filter(Kubeconfig::present),
        ClientTls.context(
            pem(cluster.getCertificateAuthorityData()),
            Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify()),
            pem(user.getClientCertificateData()),
            pem(user.getClientKeyData())),
        Optional.ofNullable(cluster.getProxyUrl())
            .filter(Kubeconfig::present)
            .map(proxy -> WorkloadProxy.require(proxy, url(cluster), allowedProxies)));
  }

  static String serverOf(String text) {
    Config kubeconfig = read(text);
    return url(cluster(kubeconfig, currentContext(kubeconfig).getCluster()));
  }

  /** A new kubeconfig with only the fields that {@link #parse} has checked. */
  static ObjectNode rewrite(String text, List<String> allowedProxies) {
    Kubeconfig checked = parse(text, allowedProxies);
    Config given = read(text);
    Context context = currentContext(given);
    Cluster cluster = cluster(given, context.getCluster());
    AuthInfo user = user(given, context.getUser());
    boolean insecure = Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify());
    String name = "workload";
    ObjectNode config =
        JsonNodeFactory.instance
            .objectNode()
            .put("apiVersion", "v1")
            .put("kind", "Config")
            .put("current-context", name);
    config
        .putArray("contexts")
        .addObject()
        .put("name", name)
        .putObject("context")
        .put("cluster", name)
        .put("user", name);
    config
        .putArray("clusters")
        .addObject()
        .put("name", name)
        .putObject("cluster")
        .put("server", checked.login().server())
        .put("tls-server-name", cluster.getTlsServerName())
        .put("insecure-skip-tls-verify", insecure)
        .put(
            "certificate-authority-data",
            insecure ? null : pemBytes(cluster.getCertificateAuthorityData()))
        .put(
            "proxy-url",
            checked
                .proxy()
                .map(_ -> cluster.getProxyUrl().replaceFirst("(?i)^socks5h", "socks5"))
                .orElse(null));
    config
        .putArray("users")
        .addObject()
        .put("name", name)
        .putObject("user")
        .put("token", user.getToken())
        .put("username", user.getUsername())
        .put("password", user.getPassword())
        .put("client-certificate-data", pemBytes(user.getClientCertificateData()))
        .put("client-key-data", pemBytes(user.getClientKeyData()));
    return config;
  }

  private static byte[] pemBytes(String data) {
    return present(data) ? pem(data).getBytes(StandardCharsets.US_ASCII) : null;
  }

  private static String url(Cluster cluster) {
    String server = cluster.getServer();
    String url = server.matches("(?i)https?://.*") ? server : "https://" + server;
    return url.endsWith("/") ? url : url + "/";
  }

  private static String pem(String data) {
    if (!present(data)) {
      return null;
    }
    return data.contains("-----BEGIN ")
        ? data
        : new String(Base64.getMimeDecoder().decode(data), StandardCharsets.US_ASCII);
  }

  private static Config read(String text) {
    Config config;
    try {
      config = Serialization.unmarshal(text, Config.class);
    } catch (RuntimeException _) {
      // The parser's message quotes its input, which holds a private key.
      throw refusal("the kubeconfig is not readable YAML");
    }
    if (config == null) {
      throw refusal("the kubeconfig is empty");
    }
    return config;
  }

  private static Context currentContext(Config config) {
    String name = config.getCurrentContext();
    if (name == null || name.isEmpty()) {
      throw refusal("current-context is missing in the kubeconfig");
    }
    return nullSafe(config.getContexts()).stream()
        .filter(c -> name.equals(c.getName()))
        .map(NamedContext::getContext)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(() ->
            refusal("current-context does not match any entry of contexts in the kubeconfig"));
  }

  private static Cluster cluster(Config config, String name) {
    Cluster cluster =
        nullSafe(config.getClusters()).stream()
            .filter(c -> Objects.equals(name, c.getName()))
            .map(NamedCluster::getCluster)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow(() ->
                refusal(
                    "the cluster of the current context is not listed under clusters in the kubeconfig"));
    if (cluster.getServer() == null || cluster.getServer().isEmpty()) {
      throw refusal("clusters[].cluster.server is missing in the kubeconfig");
    }
    return cluster;
  }

  private static AuthInfo user(Config config, String name) {
    return nullSafe(config.getUsers()).stream()
        .filter(u -> Objects.equals(name, u.getName()))
        .map(NamedAuthInfo::getUser)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(() ->
            refusal("the user of the current context is not listed under users in the kubeconfig"));
  }

  private static void refuseUnsafeFields(Cluster cluster, AuthInfo user) {
    refuseIf(user.getExec() != null, "user.exec", "user.token or client-certificate-data");
    refuseIf(user.getAuthProvider() != null, "user.auth-provider", "user.token");
    refuseIf(present(user.getTokenFile()), "user.tokenFile", "user.token");
    refuseIf(
        present(user.getClientCertificate()),
        "user.client-certificate",
        "user.client-certificate-data");
    refuseIf(present(user.getClientKey()), "user.client-key", "user.client-key-data");
    refuseIf(
        present(cluster.getCertificateAuthority()),
        "cluster.certificate-authority",
        "cluster.certificate-authority-data");
    refuseIf(
        present(cluster.getTlsServerName()) && !cluster.getTlsServerName().equals(SERVER_NAME),
        "this cluster.tls-server-name",
        "the name " + SERVER_NAME + ", or a server address that is in the certificate");
  }

  private static void refuseIf(boolean found, String field, String instead) {
    if (found) {
      throw refusal(field + " is not allowed in a workload cluster's kubeconfig; use " + instead);
    }
  }

  private static boolean present(String value) {
    return value != null && !value.isEmpty();
  }

  private static <T> List<T> nullSafe(List<T> list) {
    return list == null ? List.of() : list;
  }

  private static WorkloadException refusal(String message) {
    return new WorkloadException(Problem.OTHER, message);
  }
}
