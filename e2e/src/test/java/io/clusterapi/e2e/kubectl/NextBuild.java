package io.clusterapi.e2e.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.feature.Features;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A build after this one, made by changing a few of its sources. Their classes and files go before
 * the programs' own. It has one more feature level, and adds:
 *
 * <ul>
 *   <li>the field {@code spec.note} of MachineDeployments,
 *   <li>the kind MachineNote,
 *   <li>a field in states, commands and the history's records, which it writes at any level,
 *   <li>a migration with a table, and with a column in each table that services read most.
 * </ul>
 */
final class NextBuild {

  static final int LEVEL = Features.BUILT_IN.newestLevel() + 1;

  /** The repository of its images. */
  static final String REPOSITORY = "next";

  private static final String MODEL = "libs/resource-model/src/main/java/io/clusterapi/model/";
  private static final String CRDS = "deploy/kubernetes/crds/";
  private static final List<String> RECORDS =
      List.of(
          "ClusterDesired",
          "ClusterObserved",
          "MachineDesired",
          "MachineObserved",
          "NodeObserved",
          "InfraMachineObserved",
          "ControlPlaneObserved",
          "CreateMachine",
          "PrepareBootstrap",
          "ProvisionMachine",
          "ObjectChanged");

  private static final String WITH_NOTE =
      """
      private static org.apache.avro.Schema withNote(org.apache.avro.Schema old) {
        var fields = new java.util.ArrayList<org.apache.avro.Schema.Field>();
        old.getFields().forEach(f -> fields.add(new org.apache.avro.Schema.Field(f, f.schema())));
        var text = org.apache.avro.Schema.create(org.apache.avro.Schema.Type.STRING);
        fields.add(new org.apache.avro.Schema.Field("note", text, "", ""));
        return org.apache.avro.Schema.createRecord(old.getName(), "", old.getNamespace(), false, fields);
      }
      """;

  private final Path folder;
  private final Path classes;
  private final List<String> sources = new ArrayList<>();

  private NextBuild(Path folder) {
    this.folder = folder;
    this.classes = folder.resolve("classes");
  }

  static NextBuild make(Path folder) throws IOException {
    NextBuild build = new NextBuild(folder);
    build.addField();
    build.addKind();
    build.addLevel();
    build.addEventFields();
    build.addMigration();
    build.compile();
    return build;
  }

  /** Adds an image of this build for each image of a service. */
  ObjectNode addImages(ObjectNode images) {
    for (var image : List.copyOf(images.properties())) {
      if (image.getKey().startsWith("*clusterapi/")) {
        ObjectNode next = image.getValue().deepCopy();
        ArrayNode command = next.withArray("entrypoint");
        command.add(wrap(removeProgram(command)).toString());
        images.set(image.getKey().replace("*", "*" + REPOSITORY + "/"), next);
      }
    }
    return images;
  }

  /** Cuts a command off after {@code -jar}. The shared classes would hide those of this build. */
  private static Path removeProgram(ArrayNode command) {
    String last = command.remove(command.size() - 1).asText();
    if (last.endsWith(".jar")) {
      return Path.of(last);
    }
    String classPath = command.remove(command.size() - 1).asText();
    command.set(command.size() - 1, "-jar");
    return Path.of(classPath.substring(classPath.indexOf(File.pathSeparator) + 1));
  }

  /** A jar that runs a program with the changes of this build. */
  Path wrap(Path program) {
    try (JarFile original = new JarFile(program.toFile())) {
      Manifest manifest = new Manifest(original.getManifest());
      manifest
          .getMainAttributes()
          .put(Attributes.Name.CLASS_PATH, classes.toUri() + " " + program.toUri());
      Path jar = Files.createTempFile(folder, "program", ".jar");
      new JarOutputStream(Files.newOutputStream(jar), manifest).close();
      return jar;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addField() throws IOException {
    addSource(
        "MachineDeploymentSpec",
        change(
            // Only the generator of the definitions has these annotations.
            read(MODEL + "core/MachineDeploymentSpec.java")
                .replaceAll("import io.fabric8.generator.*|@Required|@Size\\(.*", ""),
            "public class MachineDeploymentSpec \\{",
            "$0 public String note;"));
    String file = "machinedeployments.cluster.x-k8s.io.yaml";
    YAMLMapper yaml = new YAMLMapper();
    ObjectNode definition = (ObjectNode) yaml.readTree(read(CRDS + file));
    for (var version : definition.at("/spec/versions")) {
      if (version.at("/schema/openAPIV3Schema/properties/spec/properties")
          instanceof ObjectNode fields) {
        fields.putObject("note").put("type", "string");
      }
    }
    write(classes.resolve("crds/" + file), yaml.writeValueAsString(definition));
  }

  private void addKind() throws IOException {
    addSource(
        "MachineNote",
        rename(read(MODEL + "core/MachineDrainRule.java"))
            .replace("MachineNoteSpec", "MachineDrainRuleSpec"));
    write(
        classes.resolve("crds/machinenotes.cluster.x-k8s.io.yaml"),
        rename(read(CRDS + "machinedrainrules.cluster.x-k8s.io.yaml")));
    addSource(
        "Kinds",
        change(
            read(MODEL + "Kinds.java"),
            "entry\\(MachineDrainRule.class",
            "entry(io.clusterapi.model.core.MachineNote.class, Groups.CLUSTER, Owner.MACHINE)"
                + ".plural(\"machinenotes\").columns(AGE).build(), $0"));
  }

  private void addLevel() throws IOException {
    String added =
        "Feature.field(%d, \"MachineDeployment\", \"spec.note\"), Feature.kind(%d, \"MachineNote\")"
            .formatted(LEVEL, LEVEL);
    addSource(
        "Features",
        change(
            read(MODEL + "feature/Features.java"),
            "(OF_CORE =\\s+)(List.of\\([^;]*);",
            "$1Stream.concat(Stream.of("
                + added
                + "), $2.stream().map(Feature.class::cast)).toList();"));
  }

  private void addEventFields() throws IOException {
    for (String record : RECORDS) {
      String source =
          read("schemas/target/generated-sources/avro/io/clusterapi/events/" + record + ".java");
      source = change(source, "(SCHEMA\\$ = )(.*);\n", "$1withNote($2);\n" + WITH_NOTE);
      // The first switch is that of get, and the second that of put.
      source = change(source, "default: throw new IndexOutOf.*", "default: return \"next\";");
      addSource(record, change(source, "default: throw new IndexOutOf.*", "default: break;"));
    }
    write(
        classes.resolve("release/events.avdl"), read("schemas/src/main/avro/events.avdl") + "note");
  }

  private void addMigration() throws IOException {
    String name = "V900__notes.sql";
    String migration =
        """
        create table note (id text primary key);
        alter table resource add column note text;
        alter table journal add column note text;
        alter table view add column note text;
        update compatibility set oldest_build = %d;
        """
            .formatted(DataFormat.builtIn().oldestBuild());
    write(classes.resolve("db/capi/" + name), migration);
    // clusterctl lists only the first folder of this name.
    write(classes.resolve("release/migrations/" + name), migration);
    try (Stream<Path> older =
        Files.list(Settings.root().resolve("libs/control-loop/src/main/resources/db/capi"))) {
      for (Path file : older.toList()) {
        Files.copy(file, classes.resolve("release/migrations").resolve(file.getFileName()));
      }
    }
  }

  private void compile() {
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-parameters", "-nowarn", "-encoding", "UTF-8"));
    arguments.addAll(List.of("-d", classes.toString(), "-cp", classPath));
    arguments.addAll(sources);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, output, output, arguments.toArray(String[]::new));
    assertThat(code).as("%s", output.toString(StandardCharsets.UTF_8)).isZero();
  }

  private void addSource(String type, String text) throws IOException {
    Path file = folder.resolve("sources/" + type + ".java");
    write(file, text);
    sources.add(file.toString());
  }

  private static String rename(String text) {
    return text.replace("MachineDrainRule", "MachineNote")
        .replace("machinedrainrule", "machinenote");
  }

  private static String change(String text, String pattern, String replacement) {
    String changed = Pattern.compile(pattern).matcher(text).replaceFirst(replacement);
    assertThat(changed.equals(text)).as("the source no longer has %s", pattern).isFalse();
    return changed;
  }

  private static String read(String file) throws IOException {
    return Files.readString(Settings.root().resolve(file));
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
