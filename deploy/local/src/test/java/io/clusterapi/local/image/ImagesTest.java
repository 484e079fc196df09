package io.clusterapi.local.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Images on a base that the test makes; no registry and no container engine take part. */
class ImagesTest {
  @TempDir private Path folder;
  private Path programs;

  @BeforeEach
  void putPrograms() throws IOException {
    programs = folder.resolve("capi-1.2.3");
    write("programs/machine-svc/quarkus-run.jar");
    write("programs/machine-svc/lib/main/org.example.library-1.jar");
    write("programs/machine-svc/lib/main/io.clusterapi.capi-schemas-1.2.3.jar");
    write("clusterctl/capi-clusterctl-1.2.3.jar");
    write("clusterctl/lib/picocli.jar");
  }

  @Test
  void aServiceRunsAsAnOrdinaryUserFromFilesItCannotChange() throws IOException {
    Path archive = Files.writeString(folder.resolve("machine-svc-1.jsa"), "classes");

    images("amd64").service("machine-svc", Optional.of(archive), images("amd64").files(folder));

    SavedImage image = SavedImage.read(folder.resolve("capi-machine-svc-1.2.3-amd64.tar"));
    assertThat(image.manifest().at("/RepoTags/0").asText())
        .isEqualTo("clusterapi/capi-machine-svc:1.2.3");
    assertThat(image.config().path("architecture").asText()).isEqualTo("amd64");
    JsonNode config = image.config().path("config");
    assertThat(config.path("User").asText()).isEqualTo("10001");
    assertThat(config.path("Cmd")).isEmpty();
    assertThat(texts(config.path("Entrypoint")))
        .startsWith("/opt/java/bin/java")
        .contains("-XX:+UseSerialGC", "-XX:SharedArchiveFile=/app/classes.jsa")
        .endsWith("-jar", "/app/quarkus-run.jar");
    assertThat(image.files())
        .containsKeys(
            "/opt/java/bin/java",
            "/app/classes.jsa",
            "/app/quarkus-run.jar",
            "/app/lib/main/org.example.library-1.jar");
    assertThat(image.files().entrySet())
        .filteredOn(file -> file.getKey().endsWith(".jar"))
        .allSatisfy(file -> {
          assertThat(file.getValue().getMode() & 0777).isEqualTo(0644);
          assertThat(file.getValue().getLongUserId()).isZero();
          assertThat(file.getValue().getModTime().toInstant()).isEqualTo(Images.DATE);
        });
    // A new version of ours leaves the layer with the libraries as it is.
    assertThat(image.manifest().path("Layers")).hasSize(4);
  }

  @Test
  void anImageIsForTheProcessorOfItsBase() throws IOException {
    images("arm64").clusterctl(images("arm64").files(folder));

    SavedImage image = SavedImage.read(folder.resolve("capi-clusterctl-1.2.3-arm64.tar"));
    assertThat(image.config().path("architecture").asText()).isEqualTo("arm64");
    assertThat(texts(image.config().at("/config/Entrypoint")))
        .noneMatch(option -> option.contains("SharedArchiveFile"))
        .endsWith("-jar", "/app/capi-clusterctl-1.2.3.jar");
    assertThat(image.files()).containsKey("/app/lib/picocli.jar");
  }

  @Test
  void onlyAJavaThatRunsHereWritesArchives() throws Exception {
    Path file = base("arm64", "#!/bin/sh\nexit 1\n");
    Path java = BaseImage.read(file).unpackJava(folder.resolve("unpacked"));
    assertThat(new ClassData(java, programs).obstacle())
        .contains("the base image's Java does not run on this machine");

    file = base("amd64", "#!/bin/sh\nexit 0\n");
    java = BaseImage.read(file).unpackJava(folder.resolve("unpacked"));
    assertThat(new ClassData(java, programs).obstacle()).isEmpty();
  }

  @Test
  void refusesABaseWithAnOlderJava() throws IOException {
    assertThat(BaseImage.read(baseWithJava("25.0.3")).java()).isEqualTo("opt/java");
    Path older = baseWithJava("21.0.7");
    assertThatThrownBy(() -> BaseImage.read(older))
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> assertThat(failure.text()).contains("has Java 21", "Java 25 or newer"));
  }

  private Path baseWithJava(String version) throws IOException {
    Map<String, String> files =
        Map.of("opt/java/bin/java", "", "opt/java/release", "JAVA_VERSION=\"" + version + "\"\n");
    return SavedImage.write(folder.resolve(version + ".tar"), "arm64", files);
  }

  @Test
  void refusesABaseWithoutJava() throws IOException {
    Path file = SavedImage.write(folder.resolve("base.tar"), "amd64", Map.of("bin/sh", "shell"));

    assertThatThrownBy(() -> BaseImage.read(file))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("no Java runtime");
    Files.writeString(file, "no tar");
    assertThatThrownBy(() -> BaseImage.read(file))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("cannot be read");
  }

  @Test
  void aCheckoutGivesClusterctlWithoutTheOtherFilesOfItsBuild() throws IOException {
    programs = folder.resolve("checkout");
    write("clusterctl/target/capi-clusterctl-1.2.3.jar");
    write("clusterctl/target/lib/picocli.jar");
    write("clusterctl/target/classes/Main.class");

    images("amd64").clusterctl(images("amd64").files(folder));

    assertThat(SavedImage.read(folder.resolve("capi-clusterctl-1.2.3-amd64.tar")).files())
        .containsKeys("/app/capi-clusterctl-1.2.3.jar", "/app/lib/picocli.jar")
        .doesNotContainKey("/app/classes/Main.class");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aCommandOfThisMachineComesWithItsLoaderAndLibraries() throws Exception {
    assertThat(new MachineFiles().addCommands("sh").toLayer("shell").build().getEntries())
        .extracting(entry -> entry.getExtractionPath().toString())
        .contains("/bin/sh")
        .anyMatch(path -> path.contains("/ld-"))
        .noneMatch(path -> path.contains("vdso"));
  }

  @Test
  void refusesAnUnknownNameAndAStandInOnAnotherBase() {
    assertThatThrownBy(() -> ImageBuild.Request.ofThisMachine(List.of("zebra")))
        .hasMessageContaining("--only contains \"zebra\"");
    assertThatThrownBy(
            () -> new ImageBuild.Request(List.of("kafka"), List.of("base"), List.of(), null, false))
        .hasMessageContaining("The kafka image is only for tests");
  }

  private Images images(String architecture) throws IOException {
    return new Images(
        programs,
        "1.2.3",
        BaseImage.read(base(architecture, "#!/bin/sh\n")),
        new Registry(folder.resolve("cache")));
  }

  private Path base(String architecture, String java) throws IOException {
    return SavedImage.write(
        folder.resolve("base-" + architecture + ".tar"),
        architecture,
        Map.of("opt/java/bin/java", java, "opt/java/lib/modules", "modules"));
  }

  private void write(String name) throws IOException {
    Path file = programs.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, name);
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(each -> texts.add(each.asText()));
    return texts;
  }
}
