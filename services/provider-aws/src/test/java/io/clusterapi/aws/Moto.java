package io.clusterapi.aws;

import static io.clusterapi.embedded.test.Patience.await;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process of moto, an imitation of AWS by other authors, on a free port of the loopback address.
 */
final class Moto implements AutoCloseable {
  private static final Pattern ADDRESS =
      Pattern.compile("Running on (http://127\\.0\\.0\\.1:\\d+)\\s");

  private final Process process;
  private final Path log;

  Moto(Path program, Path folder) throws IOException {
    log = folder.resolve("moto.log");
    ProcessBuilder builder =
        new ProcessBuilder(program.toString(), "--host", "127.0.0.1", "--port", "0")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // It gets no credentials, proxies or settings of the user.
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME",
                folder.toString(),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "MOTO_EC2_LOAD_DEFAULT_AMIS",
                "false",
                "S3_IGNORE_SUBDOMAIN_BUCKETNAME",
                "true"));
    process = builder.start();
  }

  /** The program that the property {@code capi.test.moto} names, else moto_server on the PATH. */
  static Optional<Path> findProgram() {
    return Optional.ofNullable(System.getProperty("capi.test.moto"))
        .map(Path::of)
        .or(() ->
            Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "moto_server"))
                .filter(Files::isExecutable)
                .findFirst());
  }

  URI awaitAddress() {
    Matcher found =
        await()
            .failFast("moto_server has ended", () -> !process.isAlive())
            .until(() -> ADDRESS.matcher(Files.readString(log)), Matcher::find);
    return URI.create(found.group(1));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
