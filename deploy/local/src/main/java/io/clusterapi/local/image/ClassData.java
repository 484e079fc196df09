package io.clusterapi.local.image;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Class-data archives for an image. Only the JVM that wrote one reads it, so the Java runtime of
 * the base image has to run here, which one for another processor or another C library does not.
 *
 * @param java folder of that runtime
 * @param programs an unpacked package
 */
record ClassData(Path java, Path programs) {
  /** Why this runtime cannot write archives for its image; empty when it can. */
  Optional<String> obstacle() throws IOException, InterruptedException {
    Path said = Files.createTempFile("java", ".version");
    Optional<String> foreign = Optional.of("the base image's Java does not run on this machine");
    try {
      return run(said, List.of(java.resolve("bin/java").toString(), "-version")) == 0
          ? Optional.empty()
          : foreign;
    } catch (IOException _) {
      return foreign;
    } finally {
      Files.delete(said);
    }
  }

  /** Runs {@code capi build} in the package to write its archives. The output goes to the log. */
  boolean write(Path log) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(programs.resolve("capi").toString(), "build", "--separate"));
    return run(log, command) == 0;
  }

  /** The archive of a program. */
  Optional<Path> archive(String program) throws IOException {
    Path cache = programs.resolve(".local/cache");
    if (!Files.isDirectory(cache)) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.list(cache)) {
      return files
          .filter(file -> file.getFileName().toString().matches(program + "-[0-9a-f]+\\.jsa"))
          .findFirst();
    }
  }

  private int run(Path log, List<String> command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .redirectInput(new File("/dev/null"));
    builder.environment().put("JAVA_HOME", java.toString());
    return builder.start().waitFor();
  }
}
