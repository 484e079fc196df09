package io.clusterapi.clusterctl.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.PrivateFiles;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A login on this computer: a context in a kubeconfig, and a private directory with the session's
 * token and the certificates for workload clusters that it has obtained.
 */
public record SavedLogin(KubeconfigFile kubeconfig, String context, Path directory) {
  private static final String TOKEN = "token";
  private static final String DIRECTORY_PREFIX = "login-";

  public static String contextFor(URI server) {
    return "capi/" + server.getAuthority();
  }

  /** The place for a login to a server. Each kubeconfig has its own, and may have another user. */
  public static SavedLogin of(KubeconfigFile kubeconfig, URI server, Path home) {
    String context = contextFor(server);
    UUID id = UUID.nameUUIDFromBytes((kubeconfig.path() + "\n" + context).getBytes(UTF_8));
    return find(kubeconfig, context)
        .orElseGet(() ->
            new SavedLogin(
                kubeconfig,
                context,
                home.toAbsolutePath().resolve(".kube/clusterctl/" + DIRECTORY_PREFIX + id)));
  }

  /** Empty if the context is not that of a login. */
  public static Optional<SavedLogin> find(KubeconfigFile kubeconfig, String context) {
    return Optional.ofNullable(kubeconfig.find("user", context).path("tokenFile").textValue())
        .filter(file -> file.matches("/.*/" + DIRECTORY_PREFIX + "[-0-9a-f]{36}/" + TOKEN))
        .map(file -> new SavedLogin(kubeconfig, context, Path.of(file).getParent()));
  }

  public URI server() {
    return URI.create(kubeconfig.find("cluster", context).path("server").asText());
  }

  /** The CA as PEM; empty if the computer's own authorities verify the server. */
  public Optional<String> authority() {
    JsonNode data = kubeconfig.find("cluster", context).path("certificate-authority-data");
    return Optional.ofNullable(data.textValue())
        .map(text -> new String(Base64.getMimeDecoder().decode(text), UTF_8));
  }

  public Optional<String> namespace() {
    return Optional.ofNullable(kubeconfig.find("context", context).path("namespace").textValue());
  }

  public Optional<String> token() {
    try {
      return Optional.of(Files.readString(directory.resolve(TOKEN)).strip())
          .filter(token -> !token.isEmpty());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Certificates of the last login are discarded, since it may have been another user's. */
  public void save(URI server, Optional<String> authority, String namespace, String token) {
    try {
      deleteFiles();
      PrivateFiles.write(directory.resolve(TOKEN), token);
    } catch (IOException e) {
      throw refuseDirectory(e);
    }
    ObjectNode config = Mapper.json().createObjectNode().put("current-context", context);
    ObjectNode cluster = addEntry(config, "cluster").put("server", server.toString());
    authority.ifPresent(pem ->
        cluster.put(
            "certificate-authority-data", Base64.getEncoder().encodeToString(pem.getBytes(UTF_8))));
    addEntry(config, "user").put("tokenFile", directory.resolve(TOKEN).toString());
    addEntry(config, "context")
        .put("cluster", context)
        .put("user", context)
        .put("namespace", namespace);
    kubeconfig.use(config, context);
  }

  public void delete() {
    try {
      deleteFiles();
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      throw refuseDirectory(e);
    }
    kubeconfig.removeAllOf(context);
  }

  private ObjectNode addEntry(ObjectNode config, String part) {
    return config.putArray(part + "s").addObject().put("name", context).putObject(part);
  }

  private void deleteFiles() throws IOException {
    if (Files.isDirectory(directory)) {
      List<Path> files;
      try (Stream<Path> listed = Files.list(directory)) {
        files = listed.toList();
      }
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    }
  }

  private Failure refuseDirectory(IOException cause) {
    return new Failure(
        "The directory %s cannot be changed: %s.".formatted(directory, PlainWords.of(cause)),
        "Check the directory's permissions, and run the command again.");
  }
}
