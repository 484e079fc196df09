package io.clusterapi.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The servers as containers of the images {@code apache/kafka} and {@code postgres} run them:
 * settings come from variables and arguments alone. Simulated clusters run these commands as
 * processes, and the stand-ins of those images run them in containers.
 */
public final class ServerImages {
  /** The stop signal that PostgreSQL's image declares. */
  public static final String POSTGRES_STOP_SIGNAL = "INT";

  // The heap is a variable of the container, too, so a shell has to put it into the command.
  private static final String JAVA =
      "program=$1; shift; exec \"$program\" ${KAFKA_HEAP_OPTS:--Xmx512m} \"$@\"";

  // A signal ends the shell's wait before the server has ended.
  private static final String INTERRUPT =
      """
      "$@" &
      trap 'kill -INT $!; again=1' TERM INT
      again=1
      while [ "$again" ]; do again=; wait $!; code=$?; done
      exit $code
      """;

  private ServerImages() {}

  /** Gives a command SIGINT in place of SIGTERM, for an image that cannot declare a stop signal. */
  public static List<String> stopByInterrupt(List<String> command) {
    return Stream.concat(Stream.of("/bin/sh", "-c", INTERRUPT, "sh"), command.stream()).toList();
  }

  /**
   * The entrypoint of {@code apache/kafka}: variables such as {@code KAFKA_NODE_ID} are the
   * broker's settings.
   */
  public static List<String> kafka(Path cache) {
    return kafka(JavaCommand.program(), KafkaProgram.classPath(unpackKafka(cache)));
  }

  /** The same, where Java and the jars of {@link #unpackKafka} are in other places. */
  public static List<String> kafka(String java, String classPath) {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", JAVA, "kafka", java));
    command.addAll(JavaCommand.LOCALE);
    command.addAll(
        List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.common.config=error",
            // Testcontainers waits for a line of this class.
            "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.server.BrokerLifecycleManager=info",
            "-cp",
            classPath,
            KafkaProgram.MAIN));
    return command;
  }

  /**
   * The entrypoint of {@code postgres}: a new {@code PGDATA} gets the user, database and password
   * of the variables {@code POSTGRES_*}; arguments are the server's. Scripts for new databases are
   * not run.
   */
  public static List<String> postgres(Path cache) {
    return postgres(unpackPostgres(cache).toString(), Unprivileged.choose().prefix());
  }

  /**
   * The same, where the files of {@link #unpackPostgres} are in another folder.
   *
   * @param asOrdinaryUser a command that runs its arguments as an ordinary user; empty for one
   */
  public static List<String> postgres(String folder, List<String> asOrdinaryUser) {
    try (InputStream script = ServerImages.class.getResourceAsStream("postgres-image.sh")) {
      return List.of(
          "/bin/sh",
          "-c",
          new String(script.readAllBytes(), StandardCharsets.UTF_8),
          "postgres",
          folder + "/bin",
          String.join(" ", asOrdinaryUser));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the folder with the broker's jars. */
  public static Path unpackKafka(Path cache) {
    return KafkaProgram.unpacked(cache);
  }

  /** Returns the folder with PostgreSQL's {@code bin}, {@code lib} and {@code share}. */
  public static Path unpackPostgres(Path cache) {
    return PostgresProgram.unpacked(cache);
  }
}
