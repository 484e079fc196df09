package io.clusterapi.loop;

import static io.clusterapi.embedded.test.Patience.await;

import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.test.EmbeddedStack;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The shared database, and a broker that a test may take away and bring back. Classes that name it
 * in {@code @WithTestResource} share one start of broker and service.
 */
public final class Broker implements QuarkusTestResourceLifecycleManager {

  /** Marks the field of a test that gets the {@link Handle}. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.FIELD)
  public @interface Injected {}

  /** The broker as tests may treat it. */
  public static final class Handle {
    private final Path folder;
    private EmbeddedKafka kafka;

    Handle(Path folder) {
      this.folder = folder;
      this.kafka = EmbeddedKafka.start(KafkaSettings.in(folder));
    }

    /** Ends the broker as a crash would. */
    public void goAway() {
      kafka.kill();
      kafka.onExit().join();
    }

    /** Starts it again, with its data, at the same address. */
    public void comeBack() {
      kafka =
          EmbeddedKafka.start(
              KafkaSettings.in(folder).withPort(kafka.port(), "the port it had before"));
    }

    /** Refuses a topic's records as too old. Like a missing right, that fails a send at once. */
    public void refuseRecords(String topic, Runnable meanwhile) throws Exception {
      try {
        limitAge(topic, 0);
        meanwhile.run();
      } finally {
        limitAge(topic, Long.MAX_VALUE);
      }
    }

    private void limitAge(String topic, long millis) throws Exception {
      ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      ConfigEntry limit =
          new ConfigEntry(
              TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Long.toString(millis));
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
        admin
            .incrementalAlterConfigs(
                Map.of(resource, List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
            .all()
            .get();
        await()
            .until(
                () -> admin.describeConfigs(List.of(resource)).all().get().get(resource),
                config -> config.get(limit.name()).value().equals(limit.value()));
      }
    }

    String address() {
      return kafka.bootstrapServers();
    }
  }

  private Path folder;
  private Handle handle;

  @Override
  public Map<String, String> start() {
    try {
      folder = Files.createTempDirectory("capi-broker-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    handle = new Handle(folder);
    // The shared broker is not needed: whoever asks for it is given this one.
    System.setProperty(io.clusterapi.embedded.test.SharedServers.KAFKA, handle.address());
    return new EmbeddedStack().start();
  }

  @Override
  public void inject(TestInjector injector) {
    injector.injectIntoFields(
        handle, new TestInjector.AnnotatedAndMatchesType(Injected.class, Handle.class));
  }

  @Override
  public void stop() {
    handle.kafka.kill();
    System.clearProperty(io.clusterapi.embedded.test.SharedServers.KAFKA);
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
