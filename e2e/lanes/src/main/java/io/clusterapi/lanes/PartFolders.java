package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs parts. Each has a folder with its log, its reports and its exit code, so that a later run
 * can resume.
 *
 * @param deadline stops each running part when it completes, and lets no other part start
 */
record PartFolders(Path root, Path folder, CompletableFuture<Void> deadline) {
  /** A test's JVM needs this time to end its servers. */
  private static final int SECONDS_TO_STOP = 20;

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

  Outcome run(Part part) throws IOException {
    Path own = folder.resolve(part.name());
    delete(own);
    Files.createDirectories(own);
    if (deadline.isDone()) {
      return new Outcome(part, Outcome.STOPPED, 0, List.of());
    }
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
    CompletableFuture.anyOf(process.onExit(), deadline).join();
    long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    if (process.isAlive()) {
      // Read first: a test whose servers are ended reports a failure.
      List<TestResult> tests = TestResult.readSoFar(own);
      stop(process);
      return new Outcome(part, Outcome.STOPPED, seconds, tests);
    }
    int exitCode = process.exitValue();
    Files.writeString(own.resolve("ended"), exitCode + " " + seconds + "\n");
    return new Outcome(part, exitCode, seconds, TestResult.read(own));
  }

  private static void stop(Process process) {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    all.forEach(ProcessHandle::destroy);
    CompletableFuture.allOf(
            all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, SECONDS_TO_STOP, TimeUnit.SECONDS)
        .join();
    all.forEach(ProcessHandle::destroyForcibly);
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
