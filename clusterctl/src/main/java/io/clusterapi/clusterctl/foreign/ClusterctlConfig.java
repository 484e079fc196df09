package io.clusterapi.clusterctl.foreign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Upstream's {@code clusterctl.yaml}: the locations of providers, variables and image overrides.
 */
public final class ClusterctlConfig {
  /** One row of the list of providers. */
  public record Entry(String name, String type, String url) {}

  private final JsonNode content;
  private final Map<String, String> environment;
  private final Path folder;

  private ClusterctlConfig(JsonNode content, Map<String, String> environment, Path folder) {
    this.content = content;
    this.environment = environment;
    this.folder = folder;
  }

  /**
   * @param named the file of {@code --config}; without it, upstream's default files count
   * @param folder the folder to which paths are relative
   */
  public static ClusterctlConfig read(
      Optional<Path> named, Map<String, String> environment, Path folder) {
    JsonNode content =
        named
            .or(() -> listDefaultFiles(environment).filter(Files::isRegularFile).findFirst())
            .map(file -> parse(file.toString(), folder))
            .orElse(MissingNode.getInstance());
    return new ClusterctlConfig(content, environment, folder);
  }

  private static Stream<Path> listDefaultFiles(Map<String, String> environment) {
    Optional<Path> home = Optional.ofNullable(environment.get("HOME")).map(Path::of);
    Optional<Path> configuration =
        Optional.ofNullable(environment.get("XDG_CONFIG_HOME"))
            .map(Path::of)
            .or(() -> home.map(found -> found.resolve(".config")));
    return Stream.concat(
            configuration.map(found -> found.resolve("cluster-api")).stream(),
            home.map(found -> found.resolve(".cluster-api")).stream())
        .flatMap(found -> Stream.of("clusterctl.yaml", "clusterctl.yml").map(found::resolve));
  }

  private static JsonNode parse(String file, Path folder) {
    String text = InputText.read("--config", folder, file, InputStream.nullInputStream());
    try {
      return Manifests.value(text, Limits.DEFAULT);
    } catch (ManifestInvalid e) {
      throw new Failure(file + ", " + e.getMessage() + ".", "Correct the file.");
    }
  }

  Path folder() {
    return folder;
  }

  /** The well-known providers and those of the file, which replace entries of the same name. */
  public List<Entry> providers() {
    Map<String, Entry> entries = new LinkedHashMap<>();
    listWellKnown().forEach(entry -> entries.put(entry.type() + entry.name(), entry));
    for (JsonNode row : content.path("providers")) {
      Entry entry =
          new Entry(row.path("name").asText(), row.path("type").asText(), row.path("url").asText());
      entries.put(entry.type() + entry.name(), entry);
    }
    return List.copyOf(entries.values());
  }

  private static List<Entry> listWellKnown() {
    List<Entry> entries = new ArrayList<>();
    try (InputStream file = ClusterctlConfig.class.getResourceAsStream("/foreign-providers.txt")) {
      for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (!line.startsWith("#")) {
          String[] words = line.split(" +", 3);
          ProviderType type = ProviderType.valueOf(words[0]);
          entries.add(
              new Entry(
                  words[1],
                  type.title(),
                  "https://github.com/%s/releases/latest/%s"
                      .formatted(words[2], type.componentsFile())));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return entries;
  }

  Optional<String> findLocation(ProviderRequest request) {
    return providers().stream()
        .filter(entry -> entry.name().equals(request.name()))
        .filter(entry -> entry.type().equals(request.type().title()))
        .map(Entry::url)
        .findFirst();
  }

  /** The environment wins over the file, whose keys count in any case. */
  Optional<String> findVariable(String name) {
    return Optional.ofNullable(environment.get(name))
        .or(() ->
            content.properties().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name))
                .filter(field -> field.getValue().isValueNode())
                .map(field -> field.getValue().asText(""))
                .findFirst());
  }

  /** Applies the section {@code images}: first {@code all}, then the provider, then one image. */
  String overrideImage(String provider, String image) {
    int slash = image.lastIndexOf('/');
    String repository = image.substring(0, slash + 1);
    String name = image.substring(slash + 1).replaceFirst("[:@].*", "");
    String tag = image.substring(slash + 1 + name.length());
    for (String key : List.of("all", provider, provider + "/" + name)) {
      JsonNode override = content.path("images").path(key);
      if (override.hasNonNull("repository")) {
        repository = override.get("repository").asText().replaceFirst("/*$", "/");
      }
      name = override.path("name").asText(name);
      if (override.hasNonNull("tag")) {
        tag = ":" + override.get("tag").asText();
      }
    }
    return repository + name + tag;
  }
}
