package io.clusterapi.embedded;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * How to run the broker.
 *
 * @param folder keeps its data between runs
 * @param logFile gets its output
 * @param recordFile remembers its process
 * @param cache keeps the unpacked program and its class-data archive
 * @param port the port to serve, 0 for any free one
 * @param portSetting the key with which a user chooses another port, empty when there is none
 * @param clients how clients reach the broker
 * @param security logins and ACLs on all listeners, instead of {@code clients}
 * @param properties the broker's properties that differ from those of a single broker
 * @param heapMegabytes the JVM's largest heap
 * @param compiler the JVM's highest compiler tier
 * @param endsWithThisJvm whether the broker ends when this JVM ends, however that happens
 */
@RecordBuilder
public record KafkaSettings(
    Path folder,
    Path logFile,
    Path recordFile,
    Path cache,
    int port,
    String portSetting,
    ClientListener clients,
    Optional<BrokerSecurity> security,
    Map<String, String> properties,
    int heapMegabytes,
    CompilerTier compiler,
    boolean endsWithThisJvm)
    implements KafkaSettingsBuilder.With {

  /** Data, log and record in one folder, any free port, ends with this JVM. */
  public static KafkaSettings in(Path folder) {
    Path absolute = folder.toAbsolutePath();
    return new KafkaSettings(
        absolute,
        absolute.resolve("kafka.log"),
        absolute.resolve("kafka.process"),
        CacheFolder.locate(),
        0,
        "",
        ClientListener.PLAINTEXT,
        Optional.empty(),
        Map.of(),
        256,
        CompilerTier.C1,
        true);
  }

  /** The same with a fixed port. */
  public KafkaSettings withPort(int port, String setting) {
    return with(next -> next.port(port).portSetting(setting));
  }

  /** The same with log and record elsewhere. */
  public KafkaSettings withFiles(Path logFile, Path recordFile) {
    return with(next -> next.logFile(logFile).recordFile(recordFile));
  }
}
