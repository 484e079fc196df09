package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.e2e.documents.Manual;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.schemas.ReleasedSchemas;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.avro.SchemaNormalization;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Replaces the files of {@link LastRelease} with those of this tree. */
final class ReleaseRecorder {
  private ReleaseRecorder() {}

  static void record(String revision) throws Exception {
    String commit = git("rev-parse", "--verify", revision + "^{commit}");
    for (Path file : LastRelease.files(LastRelease.DIRECTORY)) {
      Files.delete(file);
    }
    write("commit.txt", commit);
    write("tutorial.md", Manual.text(Manual.ROOT.resolve("docs/guide/tutorial.md")));
    for (String example : git("ls-files", "examples").lines().toList()) {
      write(example, Manual.text(Manual.ROOT.resolve(example)));
    }
    write(
        "schemas.txt",
        Topics.recordClasses()
            .map(ReleasedSchemas::schemaOf)
            .distinct()
            .map(schema ->
                "%s-%016x.avsc\n"
                    .formatted(schema.getName(), SchemaNormalization.parsingFingerprint64(schema)))
            .sorted()
            .collect(Collectors.joining()));
    for (ProviderDescriptor provider : ProviderCatalog.all()) {
      for (String flavor : provider.flavors()) {
        writeManifest(provider.name(), flavor);
      }
    }
    DumperOptions options = new DumperOptions();
    options.setWidth(160);
    for (var area : PublicSurface.read(ApiSurface.fields()).properties()) {
      Object tree = new ObjectMapper().convertValue(area.getValue(), Object.class);
      write(
          "surface/" + area.getKey() + ".yaml",
          new Yaml(options).dump(share(tree, new HashMap<>())));
    }
  }

  private static void writeManifest(String provider, String flavor) throws IOException {
    String name = provider + "-" + (flavor.isEmpty() ? "default" : flavor);
    String values = "examples/" + provider + ".env";
    String arguments =
        "generate cluster %s -n %s -i %s --worker-machine-count 1".formatted(name, name, provider)
            + (flavor.isEmpty() ? "" : " --flavor " + flavor)
            + (Files.exists(Manual.ROOT.resolve(values)) ? " --env " + values : "");
    write(
        "manifests/" + name + ".yaml",
        LastRelease.COMMAND + arguments + "\n" + LastRelease.generate(arguments));
  }

  /** Equal subtrees become one instance, which YAML writes once and then refers to by an alias. */
  private static Object share(Object node, Map<Object, Object> seen) {
    if (!(node instanceof Map<?, ?> map)) {
      return node;
    }
    Map<Object, Object> sorted = new TreeMap<>();
    map.forEach((key, value) -> sorted.put(key, share(value, seen)));
    return sorted.toString().length() < 120 ? sorted : seen.computeIfAbsent(sorted, first -> first);
  }

  private static String git(String... arguments) {
    ProcessBuilder git = new ProcessBuilder("git").directory(Manual.ROOT.toFile());
    git.command().addAll(List.of(arguments));
    return Commands.run(git);
  }

  private static void write(String name, String text) throws IOException {
    Path file = LastRelease.DIRECTORY.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
