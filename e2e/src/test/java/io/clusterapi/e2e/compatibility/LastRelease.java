package io.clusterapi.e2e.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.e2e.documents.Manual;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** The recorded surface and material of the last release, in {@code e2e/last-release}. */
public final class LastRelease {
  public static final Path DIRECTORY = Settings.root().resolve("e2e/last-release").toAbsolutePath();
  public static final Path EXAMPLES = DIRECTORY.resolve("examples");
  public static final Path TUTORIAL = DIRECTORY.resolve("tutorial.md");
  public static final Path MANIFESTS = DIRECTORY.resolve("manifests");

  /** A manifest's first line has this prefix, and then the arguments that generated it. */
  static final String COMMAND = "# clusterctl ";

  private LastRelease() {}

  static ObjectNode surface() {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    Map<String, Object> areas = new TreeMap<>();
    for (Path file : files(DIRECTORY.resolve("surface"))) {
      areas.put(baseName(file), new Yaml(options).load(Manual.text(file)));
    }
    return new ObjectMapper().valueToTree(areas);
  }

  /** The Avro schemas with which the release wrote its records. */
  static List<Path> schemaFiles() {
    Path all = Settings.root().resolve("schemas/src/main/resources/META-INF/schemas/released");
    return Manual.text(DIRECTORY.resolve("schemas.txt")).lines().map(all::resolve).toList();
  }

  /** Each is also the name of its cluster and of its namespace. */
  static List<String> manifestNames() {
    return files(MANIFESTS).stream().map(LastRelease::baseName).toList();
  }

  static Bundle manifest(String name) {
    return parse(Manual.text(MANIFESTS.resolve(name + ".yaml")));
  }

  /** The arguments with which the release generated a manifest. */
  static String arguments(String name) {
    String text = Manual.text(MANIFESTS.resolve(name + ".yaml"));
    return text.substring(COMMAND.length(), text.indexOf('\n'));
  }

  /** What this build prints for the command and values of a released manifest. */
  static Bundle regenerate(String name) {
    return parse(generate(arguments(name)));
  }

  static String generate(String arguments) {
    Output output = run(arguments);
    assertThat(output.exitCode()).as("%s: %s", arguments, output.err()).isZero();
    return output.out();
  }

  record Output(int exitCode, String out, String err) {}

  /** Runs this build's clusterctl without an API, so a manifest includes its ClusterClass. */
  static Output run(String arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Terminal terminal =
        new Terminal(
            new PrintWriter(out),
            new PrintWriter(err),
            InputStream.nullInputStream(),
            false,
            Map.of("KUBECONFIG", DIRECTORY.resolve("no-kubeconfig").toString()),
            DIRECTORY,
            Clock.systemUTC());
    int exitCode = Clusterctl.run(terminal, arguments.split(" "));
    return new Output(exitCode, out.toString(), err.toString());
  }

  /** A checkout of the release with all its programs, which is built from Git history once. */
  public static Path build() {
    String output =
        Commands.run(new ProcessBuilder(DIRECTORY.resolveSibling("build-last-release").toString()));
    return Path.of(output.lines().toList().getLast());
  }

  static Bundle parse(String manifest) {
    return new Bundle(
        Manifests.read(manifest, Limits.DEFAULT).stream().map(ManifestObject::tree).toList());
  }

  /** The files at any depth of a directory, which need not exist. */
  static List<Path> files(Path directory) {
    try (Stream<Path> all = Files.exists(directory) ? Files.walk(directory) : Stream.empty()) {
      return all.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String baseName(Path file) {
    return file.getFileName().toString().replaceFirst("\\.\\w+$", "");
  }
}
