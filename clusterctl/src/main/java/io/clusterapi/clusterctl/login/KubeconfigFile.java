package io.clusterapi.clusterctl.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.certificates.PrivateFiles;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A kubeconfig in which clusterctl keeps contexts of its own. Such a context has a cluster and a
 * user of the same name, and an extension that names the context of its management plane. All other
 * entries stay as they are.
 */
public record KubeconfigFile(Path path) {
  private static final String EXTENSION = "clusterctl";
  private static final String MANAGEMENT = "management-context";
  private static final String CURRENT = "current-context";
  private static final List<String> PARTS = List.of("cluster", "user", "context");

  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .disable(YAMLGenerator.Feature.SPLIT_LINES)
          .build();

  /** The named file, else the first of {@code $KUBECONFIG} that exists, else ~/.kube/config. */
  public static KubeconfigFile choose(Optional<Path> asked, Map<String, String> environment) {
    List<Path> named =
        Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator))
            .filter(file -> !file.isBlank())
            .map(Path::of)
            .toList();
    return new KubeconfigFile(
        asked
            .or(() -> named.stream().filter(Files::exists).findFirst())
            .or(() -> named.stream().findFirst())
            .orElseGet(() -> home(environment).resolve(".kube/config"))
            .toAbsolutePath()
            .normalize());
  }

  public static Path home(Map<String, String> environment) {
    return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
  }

  /**
   * The management plane's context behind one of clusterctl's contexts.
   *
   * @param context empty for the current context
   */
  public Optional<String> findManagementContext(Optional<String> context) {
    JsonNode config = read();
    return managementOf(find(config, "context", context.orElse(config.path(CURRENT).asText())));
  }

  /**
   * @param part {@code cluster}, {@code user} or {@code context}
   */
  JsonNode find(String part, String name) {
    return find(read(), part, name);
  }

  /** Fails if somebody else's entries have this name. */
  public void checkReplaceable(String name) {
    checkReplaceable(readForChange(), name);
  }

  private void checkReplaceable(ObjectNode config, String name) {
    boolean taken = PARTS.stream().anyMatch(part -> !find(config, part, name).isMissingNode());
    if (taken && managementOf(find(config, "context", name)).isEmpty()) {
      throw new Failure(
          "The kubeconfig %s has an entry \"%s\" that clusterctl did not write."
              .formatted(path, name),
          "Remove or rename the conflicting kubeconfig entry, or specify another file with --kubeconfig.");
    }
  }

  /**
   * Adds the only context of another kubeconfig, and makes it the current one.
   *
   * @param single has one cluster, one user and one context, all of the same name
   */
  public void use(JsonNode single, String managementContext) {
    String name = single.path(CURRENT).asText();
    ObjectNode added = single.deepCopy();
    ((ObjectNode) added.at("/contexts/0/context"))
        .putArray("extensions")
        .addObject()
        .put("name", EXTENSION)
        .putObject("extension")
        .put(MANAGEMENT, managementContext);
    change(config -> {
      checkReplaceable(config, name);
      remove(config, name);
      PARTS.forEach(part -> listOf(config, part).add(added.at("/" + part + "s/0")));
      config.put(CURRENT, name);
    });
  }

  /** Removes a management plane's context, and those of its workload clusters. */
  void removeAllOf(String managementContext) {
    change(config ->
        config
            .path("contexts")
            .valueStream()
            .filter(
                entry -> managementOf(entry.path("context")).equals(Optional.of(managementContext)))
            .map(entry -> entry.path("name").asText())
            .toList()
            .forEach(name -> remove(config, name)));
  }

  private static void remove(ObjectNode config, String name) {
    PARTS.forEach(
        part -> listOf(config, part).removeIf(entry -> entry.path("name").asText().equals(name)));
    if (config.path(CURRENT).asText().equals(name)) {
      config.put(CURRENT, "");
    }
  }

  private static ArrayNode listOf(ObjectNode config, String part) {
    return config.get(part + "s") instanceof ArrayNode list ? list : config.putArray(part + "s");
  }

  private static JsonNode find(JsonNode config, String part, String name) {
    return config
        .path(part + "s")
        .valueStream()
        .filter(entry -> entry.path("name").asText().equals(name))
        .findFirst()
        .map(entry -> entry.path(part))
        .orElse(MissingNode.getInstance());
  }

  private static Optional<String> managementOf(JsonNode context) {
    return Optional.ofNullable(find(context, "extension", EXTENSION).path(MANAGEMENT).textValue());
  }

  /** Takes the lock file that kubectl takes, and replaces the file in one step. */
  private void change(Consumer<ObjectNode> edit) {
    Path lock = path.resolveSibling(path.getFileName() + ".lock");
    try {
      Files.createDirectories(path.getParent());
      Files.createFile(lock);
      try {
        ObjectNode config = readForChange();
        edit.accept(config);
        PrivateFiles.write(
            Files.exists(path) ? path.toRealPath() : path, YAML.writeValueAsString(config));
      } finally {
        Files.deleteIfExists(lock);
      }
    } catch (FileAlreadyExistsException _) {
      throw new Failure(
          "Another program is changing the kubeconfig " + path + ".",
          "If no other program is changing the kubeconfig, delete the leftover lock file "
              + lock
              + ". Then run the command again.");
    } catch (IOException e) {
      throw new Failure(
          "The kubeconfig %s cannot be written: %s.".formatted(path, PlainWords.of(e)),
          "Specify another file with --kubeconfig.");
    }
  }

  private JsonNode read() {
    try {
      return Files.exists(path) ? YAML.readTree(TextFiles.read(path)) : MissingNode.getInstance();
    } catch (CharConversionException e) {
      throw new Failure(
          "The kubeconfig %s cannot be read: %s.".formatted(path, e.getMessage()), "");
    } catch (IOException _) {
      throw refuseFile();
    }
  }

  /** A file that is no kubeconfig is never replaced, and neither is /dev/null. */
  private ObjectNode readForChange() {
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw refuseFile();
    }
    JsonNode found = read();
    if (found.isMissingNode() || found.isNull()) {
      return YAML.createObjectNode().put("apiVersion", "v1").put("kind", "Config");
    }
    if (!(found instanceof ObjectNode config)
        || !config.path("kind").asText("Config").equals("Config")
        || PARTS.stream().map(part -> config.path(part + "s")).anyMatch(JsonNode::isObject)) {
      throw refuseFile();
    }
    return config;
  }

  private Failure refuseFile() {
    return new Failure(
        "The file " + path + " cannot be read as a kubeconfig.",
        "Correct the kubeconfig file, or specify another file with --kubeconfig.");
  }
}
