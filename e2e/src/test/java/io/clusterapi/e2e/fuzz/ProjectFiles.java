package io.clusterapi.e2e.fuzz;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files of the project from which the targets derive their seeds. */
final class ProjectFiles {
  private ProjectFiles() {}

  static String read(String path) {
    return read(Settings.root().resolve(path));
  }

  /** The YAML documents of the examples and the tests, including malformed ones. */
  static Stream<String> documents() {
    return Stream.of(
            "libs/provider-catalog/src/test/resources",
            "examples",
            "deploy/kubernetes/components",
            "e2e/src/test/resources")
        .flatMap(ProjectFiles::yamlFiles)
        .flatMap(file -> Stream.of(read(file).split("(?m)^---\n")));
  }

  static Stream<ObjectNode> objects() {
    return documents().flatMap(ProjectFiles::objectsOf);
  }

  static boolean hasKind(JsonNode object, String kind) {
    return object.path("kind").asText().equals(kind);
  }

  private static Stream<ObjectNode> objectsOf(String document) {
    try {
      return Manifests.read(document, Limits.DEFAULT).stream().map(ManifestObject::tree);
    } catch (ManifestInvalid _) {
      return Stream.empty();
    }
  }

  private static Stream<Path> yamlFiles(String directory) {
    try (Stream<Path> files = Files.walk(Settings.root().resolve(directory))) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
