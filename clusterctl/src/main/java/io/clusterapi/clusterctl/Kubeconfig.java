package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Address of the management API and the user's credentials: one context of a kubeconfig.
 *
 * @param certificateAuthority PEM; empty to trust the JDK's authorities
 * @param stored the token and the client certificate in the file
 * @param insecure whether the server's certificate is not checked
 * @param serverName the name in the server's certificate, for a server given by its address
 * @param proxy an HTTP proxy
 * @param plugin gives a credential when the file has no token
 */
public record Kubeconfig(
    Path file,
    String context,
    URI server,
    String namespace,
    Optional<String> certificateAuthority,
    Credential stored,
    boolean insecure,
    Optional<String> serverName,
    Optional<URI> proxy,
    Optional<Impersonation> impersonation,
    Optional<CredentialPlugin> plugin) {

  /**
   * Added to a context's name, it names the context with the same API's address for other hosts.
   */
  public static final String EXTERNAL_SUFFIX = "/external-url";

  /** The context with the address and the CA for other hosts; this one if the file has none. */
  public Kubeconfig forOtherHosts() {
    String external = context + EXTERNAL_SUFFIX;
    return Files.isRegularFile(file)
            && parse(file).value().path("contexts").findValuesAsText("name").contains(external)
        ? read(file, Optional.of(external))
        : this;
  }

  /** The credential to send at this time. */
  Credential credential(Instant now) {
    return plugin.isEmpty() || stored.token().isPresent()
        ? stored
        : stored.or(plugin.get().credential(now));
  }

  /** Omits key and token. */
  @Override
  public String toString() {
    return "Kubeconfig[" + file + ", context " + context + ", server " + server + "]";
  }

  /** The administrator's kubeconfig of {@code capi install}. Only root and the services read it. */
  public static final Path INSTALLED = Path.of("/var/lib/capi/admin.kubeconfig");

  /** An entry of a kubeconfig with its file, since paths in it are relative to that file. */
  private record Part(JsonNode value, Path file) {}

  /**
   * The kubeconfig files to use: the named one, else the existing ones of {@code $KUBECONFIG},
   * {@code ~/.kube/config}, the local stack's {@code .local/admin.kubeconfig}, or {@link
   * #INSTALLED}.
   */
  public static List<Path> find(
      Optional<Path> asked, Map<String, String> environment, Path workingDirectory) {
    if (asked.isPresent()) {
      return List.of(asked.get());
    }
    String named = environment.getOrDefault("KUBECONFIG", "");
    if (!named.isBlank()) {
      List<Path> files =
          Stream.of(named.split(File.pathSeparator))
              .filter(file -> !file.isBlank())
              .map(Path::of)
              .filter(Files::isRegularFile)
              .toList();
      if (!files.isEmpty()) {
        return files;
      }
      throw new Failure(
          "KUBECONFIG is set to " + named + ", but there is no such file.",
          "Correct or unset KUBECONFIG, or specify a file with --kubeconfig.");
    }
    Path own = Path.of(environment.getOrDefault("HOME", "."), ".kube", "config");
    if (Files.isRegularFile(own)) {
      return List.of(own);
    }
    Path local = workingDirectory.resolve(".local").resolve("admin.kubeconfig");
    if (Files.isRegularFile(local)) {
      return List.of(local);
    }
    if (Files.isReadable(INSTALLED)) {
      return List.of(INSTALLED);
    }
    throw new Failure(
        "No kubeconfig for the management API was found.",
        "Start the local stack with ./capi up, or specify a file with --kubeconfig.");
  }

  /** Reads one file, as {@link #read(List, Optional)} several. */
  public static Kubeconfig read(Path file, Optional<String> context) {
    return read(List.of(file), context);
  }

  /**
   * Reads and merges files like kubectl: the first current context wins, and of several entries
   * with the same name only the first is used.
   *
   * @param context name of the context; empty for the current one
   * @throws Failure when a file cannot be read or an entry is missing
   */
  public static Kubeconfig read(List<Path> files, Optional<String> context) {
    return merge(files.stream().map(Kubeconfig::parse).toList(), context);
  }

  private static Kubeconfig merge(List<Part> all, Optional<String> context) {
    String wanted =
        context.orElseGet(() ->
            all.stream()
                .map(part -> part.value().path("current-context").asText(""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(""));
    if (wanted.isEmpty()) {
      throw new Failure(
          "The kubeconfig " + names(all) + " has no current-context.",
          "Specify a context with --kubeconfig-context.");
    }
    Part entry = named(all, "contexts", "context", wanted);
    String clusterName = entry.value().path("cluster").asText("");
    String userName = entry.value().path("user").asText("");
    Part cluster = named(all, "clusters", "cluster", clusterName);
    Part user =
        userName.isEmpty()
            ? new Part(MissingNode.getInstance(), entry.file())
            : named(all, "users", "user", userName);
    if (user.value().hasNonNull("auth-provider") && token(user).isEmpty()) {
      throw new Failure(
          "The user "
              + userName
              + " in the kubeconfig "
              + user.file()
              + " has an auth-provider, which is not supported.",
          "Use a kubeconfig with a client certificate, a token or an exec plugin.");
    }
    String server = cluster.value().path("server").asText("");
    if (url(server).isEmpty()) {
      throw new Failure(
          "The cluster "
              + clusterName
              + " in the kubeconfig "
              + cluster.file()
              + " has the invalid server \""
              + server
              + "\"; a URL such as https://127.0.0.1:16443 is needed.",
          "Correct the file or specify another one with --kubeconfig.");
    }
    String namespace = entry.value().path("namespace").asText("");
    return new Kubeconfig(
        entry.file(),
        wanted,
        url(server).orElseThrow(),
        namespace.isEmpty() ? "default" : namespace,
        pem(cluster, "certificate-authority"),
        new Credential(token(user), pem(user, "client-certificate"), pem(user, "client-key")),
        cluster.value().path("insecure-skip-tls-verify").asBoolean(false),
        Optional.of(cluster.value().path("tls-server-name").asText(""))
            .filter(name -> !name.isEmpty()),
        proxy(cluster),
        Impersonation.of(user.value()),
        plugin(user, cluster));
  }

  private static Optional<URI> proxy(Part cluster) {
    String proxy = cluster.value().path("proxy-url").asText("");
    if (proxy.isEmpty()) {
      return Optional.empty();
    }
    // The message does not quote the address, which may hold a password.
    return Optional.of(
        url(proxy)
            .filter(url ->
                url.getScheme().equals("http") && url.getPort() > 0 && url.getUserInfo() == null)
            .orElseThrow(() ->
                new Failure(
                    "The proxy-url in the kubeconfig %s is not of the form http://HOST:PORT."
                        .formatted(cluster.file()),
                    "Set proxy-url to an HTTP proxy that needs no authentication, or connect through a"
                        + " tunnel instead of a proxy.")));
  }

  private static Optional<URI> url(String text) {
    try {
      return Optional.of(new URI(text.replaceFirst("/$", "")))
          .filter(url ->
              text.matches("https?://.*") && url.getHost() != null && url.getPort() <= 65535);
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }

  private static Optional<CredentialPlugin> plugin(Part user, Part cluster) {
    if (!user.value().hasNonNull("exec")) {
      return Optional.empty();
    }
    ObjectNode told = cluster.value().deepCopy();
    told.retain("server", "proxy-url", "tls-server-name", "insecure-skip-tls-verify");
    pem(cluster, "certificate-authority")
        .ifPresent(
            pem -> told.put("certificate-authority-data", pem.getBytes(StandardCharsets.UTF_8)));
    for (JsonNode extension : cluster.value().path("extensions")) {
      if (extension.path("name").asText().equals("client.authentication.k8s.io/exec")) {
        told.set("config", extension.get("extension"));
      }
    }
    return Optional.of(new CredentialPlugin(user.value().get("exec"), told, user.file()));
  }

  /**
   * Reads the kubeconfig in a cluster's Secret. Others can write that Secret, so it may not name
   * files or programs of this machine.
   */
  public static Kubeconfig ofSecret(JsonNode secret) {
    Path name = Path.of(secret.at("/metadata/name").asText());
    JsonNode content;
    try {
      content =
          new YAMLMapper().readTree(Base64.getDecoder().decode(secret.at("/data/value").asText()));
    } catch (IOException | IllegalArgumentException _) {
      throw new Failure("The Secret " + name + " contains no kubeconfig.", "");
    }
    for (String field :
        List.of("tokenFile", "client-key", "client-certificate", "certificate-authority")) {
      if (content.findValue(field) != null) {
        throw new Failure(
            "The kubeconfig in the Secret "
                + name
                + " refers to a file in "
                + field
                + ", which is not allowed.",
            "Embed the content of the referenced file in the kubeconfig.");
      }
    }
    if (content.findValue("exec") != null) {
      throw new Failure(
          "The kubeconfig in the Secret " + name + " uses an exec plugin, which is not allowed.",
          "Put a token or a client certificate into the kubeconfig.");
    }
    return merge(List.of(new Part(content, name)), Optional.empty());
  }

  /**
   * Reads what Kubernetes gives a Pod: the API server's address as environment variables, and a
   * folder with {@code token}, {@code ca.crt} and {@code namespace}.
   */
  public static Kubeconfig ofServiceAccount(Path folder, Map<String, String> environment) {
    String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
    String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
    if (host.isEmpty()) {
      throw new Failure(
          "KUBERNETES_SERVICE_HOST is not set, so clusterctl is not running in a Pod.",
          "Specify a file with --kubeconfig.");
    }
    Path token = folder.resolve("token");
    return new Kubeconfig(
        token,
        "service account",
        URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port),
        text(token, "namespace").strip(),
        Optional.of(text(token, "ca.crt")),
        Credential.ofToken(text(token, "token").strip()),
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Part parse(Path file) {
    try {
      return new Part(new YAMLMapper().readTree(TextFiles.read(file)), file);
    } catch (CharConversionException e) {
      throw new Failure("The kubeconfig " + file + " cannot be read: " + e.getMessage() + ".", "");
    } catch (IOException _) {
      String why = Files.isRegularFile(file) ? "it is not YAML" : "there is no such file";
      throw new Failure(
          "The kubeconfig " + file + " cannot be read: " + why + ".",
          "Specify another file with --kubeconfig.");
    }
  }

  private static Part named(List<Part> all, String list, String field, String name) {
    for (Part part : all) {
      for (JsonNode entry : part.value().path(list)) {
        if (entry.path("name").asText("").equals(name)) {
          return new Part(entry.path(field), part.file());
        }
      }
    }
    throw new Failure(
        "The kubeconfig "
            + names(all)
            + " has no entry named \""
            + name
            + "\" in its list of "
            + list
            + ".",
        "Correct the file, or specify another context with --kubeconfig-context.");
  }

  private static String names(List<Part> all) {
    return all.stream()
        .map(part -> part.file().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static Optional<String> token(Part user) {
    if (user.value().hasNonNull("token")) {
      return Optional.of(user.value().get("token").asText());
    }
    // kubectl renews this token in the file. Renewing it here would use up the refresh token.
    JsonNode oidc = user.value().at("/auth-provider/config/id-token");
    if (oidc.isTextual()) {
      return Optional.of(oidc.asText());
    }
    return user.value().hasNonNull("tokenFile")
        ? Optional.of(text(user.file(), user.value().get("tokenFile").asText()).strip())
        : Optional.empty();
  }

  private static Optional<String> pem(Part part, String field) {
    JsonNode node = part.value();
    if (node.hasNonNull(field + "-data")) {
      try {
        byte[] decoded = Base64.getMimeDecoder().decode(node.get(field + "-data").asText());
        return Optional.of(new String(decoded, StandardCharsets.UTF_8));
      } catch (IllegalArgumentException _) {
        throw new Failure(
            field + "-data in the kubeconfig " + part.file() + " is not valid base64.",
            "Correct the kubeconfig or create a new one.");
      }
    }
    return node.hasNonNull(field)
        ? Optional.of(text(part.file(), node.get(field).asText()))
        : Optional.empty();
  }

  /** Paths in a kubeconfig are relative to the file. */
  private static String text(Path kubeconfig, String path) {
    Path file = kubeconfig.toAbsolutePath().resolveSibling(path);
    try {
      return TextFiles.read(file);
    } catch (CharConversionException e) {
      throw new Failure(
          "The kubeconfig %s refers to %s, which cannot be read: %s."
              .formatted(kubeconfig, file, e.getMessage()),
          "");
    } catch (IOException _) {
      throw new Failure(
          "The kubeconfig " + kubeconfig + " refers to " + file + ", which cannot be read.",
          "Restore the file or create a new kubeconfig.");
    }
  }
}
