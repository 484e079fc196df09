package io.clusterapi.embedded;

import io.clusterapi.certificates.PrivateFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/**
 * A real Kafka broker (KRaft, broker and controller in one) in a JVM of its own.
 *
 * <p>The data folder is formatted when it is new and continued when it is not. The data survives a
 * kill. A power cut may lose the records of the last two seconds, unless the properties flush each
 * write.
 */
public final class EmbeddedKafka extends EmbeddedServer {
  private static final Duration START = Duration.ofSeconds(90);
  private static final Duration STOP = Duration.ofSeconds(30);

  private final ClassDataArchive trained;
  private final String draft;

  private EmbeddedKafka(ChildProcess process, ClassDataArchive trained, String draft) {
    super(process);
    this.trained = trained;
    this.draft = draft;
  }

  /**
   * Starts a broker and returns when it serves.
   *
   * <p>The first broker of a cache folder writes a class-data archive while it stops (once, 2 to 4
   * s); later ones start in less than half the time.
   *
   * @throws PortTakenException when the port of the settings is taken
   * @throws StartException when the broker does not come up; its last log lines are in the message
   */
  public static EmbeddedKafka start(KafkaSettings settings) {
    return onPort(settings.port(), "Kafka", settings.portSetting(), port -> start(settings, port));
  }

  private static EmbeddedKafka start(KafkaSettings settings, int port) {
    ClassDataArchive archive = archive(settings, KafkaProgram.unpacked(settings.cache()));
    if (!settings.endsWithThisJvm()) {
      // Completes the archive that an earlier broker wrote when another program stopped it.
      archive.finish(draft(settings));
    }
    boolean train = !archive.exists();
    ChildProcess process = ChildProcess.start(prepare(settings, port, train));
    process.awaitReady(() -> Files.exists(readyFile(settings)), START);
    return new EmbeddedKafka(process, train ? archive : null, draft(settings));
  }

  /** Writes the broker's files, and describes its process for a caller that starts it itself. */
  public static ChildSettings prepare(KafkaSettings settings) {
    return prepare(settings, settings.port(), false);
  }

  private static ChildSettings prepare(KafkaSettings settings, int port, boolean train) {
    Path program = KafkaProgram.unpacked(settings.cache());
    Path configuration = settings.folder().resolve("server.properties");
    write(configuration, properties(settings, port));
    delete(readyFile(settings));
    return new ChildSettings(
        "Kafka",
        command(
            settings,
            program,
            archive(settings, program),
            train,
            configuration,
            readyFile(settings)),
        Map.of(),
        settings.folder(),
        settings.logFile(),
        settings.recordFile(),
        port,
        StopSignal.TERM,
        STOP,
        settings.endsWithThisJvm());
  }

  /** Whether the broker of that directory was last started with {@link BrokerSecurity}. */
  public static boolean requiresLogin(Path folder) {
    Path file = folder.resolve("server.properties");
    try {
      return Files.exists(file)
          && Files.readAllLines(file).stream().anyMatch(line -> line.startsWith("super.users="));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  private static Path readyFile(KafkaSettings settings) {
    return settings.folder().resolve("ready");
  }

  // A broker that outlives this JVM is stopped by another one, which must find its draft.
  private static String draft(KafkaSettings settings) {
    return settings.endsWithThisJvm() ? Long.toString(ProcessHandle.current().pid()) : "detached";
  }

  private static ClassDataArchive archive(KafkaSettings settings, Path program) {
    return ClassDataArchive.in(
        settings.cache(), program.getFileName() + "-" + settings.heapMegabytes());
  }

  /**
   * Makes the class-data archive of the cache folder when it is missing, by running a broker once
   * on a folder that is deleted afterwards.
   *
   * @return whether an archive was made
   */
  public static boolean train(Path cache) {
    try {
      Files.createDirectories(cache);
      Path folder = Files.createTempDirectory(cache, "training-");
      try {
        KafkaSettings settings = KafkaSettings.in(folder).withCache(cache);
        if (archive(settings, KafkaProgram.unpacked(cache)).exists()) {
          return false;
        }
        start(settings).close();
        return true;
      } finally {
        CacheFolder.deleteTree(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write into " + cache, e);
    }
  }

  private static List<String> command(
      KafkaSettings settings,
      Path program,
      ClassDataArchive archive,
      boolean train,
      Path configuration,
      Path ready) {
    List<String> command = new ArrayList<>();
    command.add(JavaCommand.program());
    command.addAll(JavaCommand.LOCALE);
    command.addAll(JavaCommand.heap(settings.heapMegabytes()));
    command.addAll(JavaCommand.RETURN_MEMORY);
    command.addAll(JavaCommand.FEW_PAGE_FAULTS);
    command.addAll(JavaCommand.FEW_WAKES);
    command.add(JavaCommand.COMPACT_HEADERS);
    command.addAll(
        List.of(
            "-XX:+UseSerialGC",
            settings.compiler().option(),
            // Reserves room for the broker's classes, which saves two full collections.
            "-XX:MetaspaceSize=96m",
            "-XX:-UsePerfData",
            "-Xshare:auto"));
    command.addAll(train ? archive.train(draft(settings)) : archive.use());
    command.addAll(
        List.of(
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSS",
            // Hides the expected warnings, such as that a listener is not encrypted.
            "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.common.config=error",
            "-Djava.awt.headless=true",
            "-cp",
            KafkaProgram.classPath(program),
            KafkaProgram.MAIN,
            configuration.toString(),
            ready.toString()));
    return command;
  }

  private static Properties properties(KafkaSettings settings, int port) {
    Set<Integer> ports = new LinkedHashSet<>(Set.of(port));
    settings
        .security()
        .flatMap(BrokerSecurity::external)
        .ifPresent(listener -> ports.add(listener.port()));
    int given = ports.size();
    while (ports.size() < given + 2) {
      ports.add(Ports.free());
    }
    Iterator<Integer> own = ports.stream().skip(given).iterator();
    int controller = own.next();
    String clients = "CLIENTS://127.0.0.1:" + port;
    // If clients must authenticate, the broker gets a separate internal listener.
    boolean shared = settings.clients().equals(ClientListener.PLAINTEXT);
    String advertised = shared ? clients : clients + ",INTERNAL://127.0.0.1:" + own.next();
    Map<String, String> keys =
        Map.ofEntries(
            Map.entry("process.roles", "broker,controller"),
            Map.entry("node.id", "1"),
            // A voter of the configuration instead of one recorded in the metadata log: the port
            // may differ from run to run.
            Map.entry("controller.quorum.voters", "1@127.0.0.1:" + controller),
            Map.entry("listeners", advertised + ",CONTROLLER://127.0.0.1:" + controller),
            Map.entry("advertised.listeners", advertised),
            Map.entry(
                "listener.security.protocol.map",
                "CLIENTS:%s,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT"
                    .formatted(settings.clients().protocol())),
            Map.entry("controller.listener.names", "CONTROLLER"),
            Map.entry("inter.broker.listener.name", shared ? "CLIENTS" : "INTERNAL"),
            Map.entry("log.dirs", settings.folder().resolve("data").toString()),
            Map.entry("num.partitions", "3"),
            Map.entry("create.topic.policy.class.name", KafkaProgram.MAIN),
            // No replica has a copy. A flush of each record would delay every step of a cluster.
            Map.entry("log.flush.interval.ms", "1000"),
            Map.entry("log.flush.scheduler.interval.ms", "1000"),
            Map.entry("offsets.topic.replication.factor", "1"),
            Map.entry("offsets.topic.num.partitions", "3"),
            Map.entry("transaction.state.log.replication.factor", "1"),
            Map.entry("transaction.state.log.min.isr", "1"),
            Map.entry("transaction.state.log.num.partitions", "3"),
            Map.entry("share.coordinator.state.topic.replication.factor", "1"),
            Map.entry("share.coordinator.state.topic.min.isr", "1"),
            Map.entry("share.coordinator.state.topic.num.partitions", "3"),
            // The local services join at the same time, so the default wait of 3 s for members is
            // useless.
            Map.entry("group.initial.rebalance.delay.ms", "0"),
            // Otherwise the controller writes an empty record twice a second, for the lag of other
            // controllers to be seen; there are none.
            Map.entry("metadata.max.idle.interval.ms", "0"),
            Map.entry("num.network.threads", "2"),
            Map.entry("num.io.threads", "2"),
            Map.entry("background.threads", "2"),
            Map.entry("num.recovery.threads.per.data.dir", "1"),
            // The default takes 128 MB of the heap.
            Map.entry("log.cleaner.dedupe.buffer.size", "8388608"));
    Properties properties = new Properties();
    properties.putAll(keys);
    settings.security().ifPresent(security -> security.applyTo(properties));
    properties.putAll(settings.properties());
    properties.putAll(settings.clients().properties());
    settings
        .clients()
        .scramUsers()
        .forEach((name, password) -> properties.put("format.scram." + name, password));
    return properties;
  }

  private static void write(Path file, Properties properties) {
    try {
      Files.createDirectories(file.getParent());
      StringWriter text = new StringWriter();
      properties.store(text, "Written at each start of the broker");
      PrivateFiles.write(file, text.toString());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot delete " + file, e);
    }
  }

  /** The value of {@code bootstrap.servers} for clients. */
  public String bootstrapServers() {
    return "127.0.0.1:" + port();
  }

  /** Whether this broker still has to write the class-data archive when it stops. */
  public boolean isTraining() {
    return trained != null;
  }

  @Override
  public void close() {
    super.close();
    if (trained != null) {
      trained.finish(draft);
    }
  }
}
