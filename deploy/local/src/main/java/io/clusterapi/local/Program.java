package io.clusterapi.local;

import io.clusterapi.embedded.ClassDataArchive;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.embedded.StartException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A built program of the project: a jar whose manifest names its libraries.
 *
 * @param component the component that it implements
 * @param jar the jar to run
 * @param cache folder with its class-data archive
 */
record Program(Component component, Path jar, Path cache) {

  static Program of(Component component, Options options) {
    Path jar = ProgramFiles.jar(options.project(), component);
    return new Program(component, jar.toAbsolutePath(), options.cache());
  }

  void requireBuilt() {
    if (!Files.isRegularFile(jar)) {
      throw new StartException(
          "%s is not built: %s is missing. Build it with: ./capi build"
              .formatted(component.id(), jar));
    }
  }

  ClassDataArchive archive() {
    return ClassDataArchive.in(cache, component.id());
  }

  /** Whether it starts with the archive that the services share. */
  boolean sharesClasses() {
    return new SharedArchive(cache).findEdition(this).isPresent();
  }

  /** Whether there is an archive of the current program. */
  boolean isTrained() {
    try {
      return archive().exists()
          && Files.isRegularFile(fingerprintFile())
          && Files.readString(fingerprintFile()).equals(fingerprint());
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Options for the start: they use the archive, or write it when the program stops.
   *
   * @param draft name of the written archive until {@link #finishTraining} installs it
   */
  List<String> training(String draft) {
    if (isTrained()) {
      return archive().use();
    }
    try {
      Files.createDirectories(cache);
      Files.deleteIfExists(draftFingerprintFile(draft));
      List<String> options = new ArrayList<>(archive().train(draft));
      if (sharesClasses()) {
        options.addAll(new SharedArchive(cache).archive().use());
      }
      return options;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + draftFingerprintFile(draft), e);
    }
  }

  /**
   * Marks the archive as useful, since the program has started. After a failed start it would have
   * few classes.
   */
  void keepTraining(String draft) {
    if (isTrained()) {
      return;
    }
    try {
      Files.writeString(draftFingerprintFile(draft), fingerprint());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + draftFingerprintFile(draft), e);
    }
  }

  /**
   * Installs the archive that an earlier run of the program has written. Deletes archives of
   * earlier builds.
   */
  void finishTraining(String draft) {
    Path noted = draftFingerprintFile(draft);
    try {
      boolean ofThisBuild =
          Files.isRegularFile(noted)
              && Files.isRegularFile(jar)
              && Files.readString(noted).equals(fingerprint());
      if (!ofThisBuild || isTrained()) {
        archive().discard(draft);
        Files.deleteIfExists(noted);
      } else if (archive().finish(draft)) {
        Files.move(noted, fingerprintFile(), StandardCopyOption.REPLACE_EXISTING);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + fingerprintFile(), e);
    }
  }

  private Path draftFingerprintFile(String draft) {
    return Path.of(fingerprintFile() + ".draft-" + draft);
  }

  // Each Java has its own archive, which may be of another build.
  private Path fingerprintFile() {
    return Path.of(archive().file() + ".trained");
  }

  private String fingerprint() throws IOException {
    return fingerprintJars() + new SharedArchive(cache).findEdition(this).orElse("");
  }

  // The JVM compares time and size of every jar on the class path with those in the archive, and
  // ignores an archive that differs.
  String fingerprintJars() throws IOException {
    CRC32 crc = new CRC32();
    try (Stream<Path> files = Files.walk(jar.getParent())) {
      for (Path file : files.filter(path -> path.toString().endsWith(".jar")).sorted().toList()) {
        crc.update(
            "%s %d %s;"
                .formatted(file, Files.size(file), Files.getLastModifiedTime(file).toMillis())
                .getBytes(StandardCharsets.UTF_8));
      }
    }
    return Long.toHexString(crc.getValue());
  }

  List<String> command(Options options, List<String> properties) {
    List<String> command = new ArrayList<>();
    command.add(JavaCommand.program());
    command.addAll(JvmOptions.service(options.launcher().compiler()));
    command.addAll(JavaCommand.heap(options.heapMegabytes()));
    command.addAll(options.training() ? training(options.draft()) : archive().use());
    command.addAll(properties);
    if (sharesClasses()) {
      ProgramJar manifest = ProgramJar.read(jar);
      command.addAll(manifest.opens());
      command.add("-cp");
      command.add(new SharedArchive(cache).jar() + File.pathSeparator + jar);
      command.add(manifest.mainClass());
    } else {
      command.add("-jar");
      command.add(jar.toString());
    }
    return command;
  }
}
