package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs parts. Each has a folder with its log, its reports and its exit code, so that a later run
 * can resume.
 */
record PartFolders(Path root, Path folder) {

  Path log(Part part) {
    return folder.resolve(part.name()).resolve("log");
  }

  /** The outcome of the part's last run, if that run came to its end. */
  Optional<Outcome> earlier(Part part) throws IOException {
    Path own = folder.resolve(part.name());
    if (!Files.exists(own.resolve("ended"))) {
      return Optional.empty();
    }
    String[] ended = Files.readString(own.resolve("ended")).strip().split(" ");
    return Optional.of(
        new Outcome(
            part, Integer.parseInt(ended[0]), Long.parseLong(ended[1]), TestResult.read(own)));
  }

  Outcome run(Part part) throws IOException, InterruptedException {
    Path own = folder.resolve(part.name());
    delete(own);
    Files.createDirectories(own);
    ProcessBuilder builder =
        new ProcessBuilder(part.command())
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log(part).toFile());
    // The root pom.xml reads both.
    builder.environment().put("CAPI_TEST_REPORTS", own.toString());
    builder.environment().put("CAPI_TEST_PART", part.name());
    long began = System.nanoTime();
    Process process = builder.start();
    process.getOutputStream().close();
    int exitCode = process.waitFor();
    long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    Files.writeString(own.resolve("ended"), exitCode + " " + seconds + "\n");
    return new Outcome(part, exitCode, seconds, TestResult.read(own));
  }

  static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
