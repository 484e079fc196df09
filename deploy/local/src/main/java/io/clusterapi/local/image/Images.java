package io.clusterapi.local.image;

import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.frontend.CredentialRetrieverFactory;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.JvmOptions;
import io.clusterapi.local.ProgramFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds an image for each program. It runs as an ordinary user and writes only to {@code /tmp}.
 *
 * @param programs a built checkout, or an unpacked package
 * @param version the images' tag
 * @param base the base image
 * @param registry runs Jib
 */
record Images(Path programs, String version, BaseImage base, Registry registry) {
  /** The fixed date of the jars in images, so that equal content gives an equal layer. */
  static final Instant DATE = FileEntriesLayer.DEFAULT_MODIFICATION_TIME;

  private static final String USER = "10001";
  private static final String FOLDER = "/app";

  /** The destination of the images. */
  interface Target {
    Containerizer of(String name) throws InvalidImageReferenceException;
  }

  /** Files that {@code docker load} reads, named after image, version and processor. */
  Target files(Path folder) {
    return name ->
        Containerizer.to(
            TarImage.at(
                    folder.resolve(
                        "capi-%s-%s-%s.tar".formatted(name, version, base.architecture())))
                .named(reference("", name, version)));
  }

  /**
   * A registry.
   *
   * @param tag of the images
   */
  Target pushed(String address, String tag) {
    return name -> {
      ImageReference reference = ImageReference.parse(reference(address + "/", name, tag));
      RegistryImage image = RegistryImage.named(reference);
      CredentialRetrieverFactory credentials =
          CredentialRetrieverFactory.forImage(reference, _ -> {});
      image.addCredentialRetriever(credentials.dockerConfig());
      image.addCredentialRetriever(credentials.wellKnownCredentialHelpers());
      return Containerizer.to(image);
    };
  }

  private static String reference(String registry, String name, String tag) {
    return "%sclusterapi/capi-%s:%s".formatted(registry, name, tag);
  }

  /** The image of a service. */
  void service(String name, Optional<Path> archive, Target target) throws IOException {
    List<String> command = new ArrayList<>(JvmOptions.SERVICE);
    // A Pod keeps this directory when its container restarts.
    command.addAll(JvmOptions.crashLog("/tmp/" + name + ".jvm"));
    // The rest is for classes, buffers and threads.
    command.add("-XX:MaxRAMPercentage=50");
    command.add("-XX:InitialRAMPercentage=6");
    Path jar = ProgramFiles.jar(programs, Component.named(name).orElseThrow());
    write(name, jar, jar.getParent(), command, archive, target);
  }

  /** The image of the command line, which also prepares installations. */
  void clusterctl(Target target) throws IOException {
    Path jar =
        ProgramFiles.clusterctl(programs).resolveSibling("capi-clusterctl-" + version + ".jar");
    List<String> command =
        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");
    write("clusterctl", jar, jar.resolveSibling("lib"), command, Optional.empty(), target);
  }

  /**
   * @param libraries the folder with the program's other files
   */
  private void write(
      String name,
      Path jar,
      Path libraries,
      List<String> options,
      Optional<Path> archive,
      Target target)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add("/" + base.java() + "/bin/java");
    command.addAll(options);
    Predicate<Path> ours =
        file ->
            !file.getParent().getFileName().toString().matches("lib|main|boot")
                || file.getFileName().toString().contains("io.clusterapi.")
                || file.getFileName().toString().startsWith("capi-");
    JibContainerBuilder image =
        Jib.from(TarImage.at(base.file()))
            .addFileEntriesLayer(layer("libraries", jar, libraries, ours.negate()))
            .addFileEntriesLayer(layer("program", jar, libraries, ours));
    if (archive.isPresent()) {
      String file = FOLDER + "/classes.jsa";
      image.addFileEntriesLayer(
          FileEntriesLayer.builder()
              .setName("class data")
              .addEntry(archive.get(), AbsoluteUnixPath.get(file))
              .build());
      command.add("-XX:SharedArchiveFile=" + file);
      command.add("-Xlog:cds=off");
    }
    command.addAll(List.of("-jar", FOLDER + "/" + jar.getFileName()));
    image
        .setEntrypoint(command)
        .setProgramArguments(List.of())
        .setUser(USER)
        .setWorkingDirectory(AbsoluteUnixPath.get("/tmp"))
        .addLabel("org.opencontainers.image.title", "capi-" + name)
        .addLabel("org.opencontainers.image.version", version)
        .addLabel("org.opencontainers.image.licenses", "Apache-2.0");
    try {
      registry.run(image, target.of(name));
    } catch (InvalidImageReferenceException e) {
      throw new Failure(
          "Invalid registry address: " + e.getInvalidReference() + ".",
          "Use an address such as registry.example.org/team.");
    }
  }

  private static FileEntriesLayer layer(
      String name, Path jar, Path libraries, Predicate<Path> chosen) throws IOException {
    FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
    try (Stream<Path> others = Files.walk(libraries)) {
      Stream<Path> files = Stream.concat(Stream.of(jar), others).distinct();
      for (Path file : files.filter(Files::isRegularFile).filter(chosen).sorted().toList()) {
        if (!file.toString().endsWith(".jsa")) {
          layer.addEntry(
              file,
              AbsoluteUnixPath.get(FOLDER + "/" + jar.getParent().relativize(file)),
              FilePermissions.fromOctalString("644"),
              DATE);
        }
      }
    }
    return layer.build();
  }
}
