package io.clusterapi.loop;

import io.clusterapi.embedded.ClientListener;
import io.clusterapi.embedded.DatabaseTls;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.embedded.test.EmbeddedStack;
import io.clusterapi.embedded.test.TestAuthority;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A broker and a database as companies run them: both speak TLS only, and both want a certificate
 * of their clients.
 */
public final class SecureServers implements QuarkusTestResourceLifecycleManager {
  private Path folder;
  private EmbeddedKafka kafka;
  private EmbeddedPostgres postgres;

  @Override
  public Map<String, String> start() {
    try {
      folder = Files.createTempDirectory("capi-secure-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    TestAuthority authority = TestAuthority.in(folder, "authority");
    TestAuthority.Identity server = authority.issue("server", "localhost", "127.0.0.1");
    // The common name is the database user.
    TestAuthority.Identity client = authority.issue("capi");
    kafka =
        EmbeddedKafka.start(
            KafkaSettings.in(folder.resolve("kafka"))
                .with(next ->
                    next.clients(
                        ClientListener.tls(
                            server.certificate(), server.key(), authority.certificate()))));
    postgres =
        EmbeddedPostgres.start(
            PostgresSettings.in(folder.resolve("postgres"))
                .with(next ->
                    next.durable(false)
                        .tls(
                            new DatabaseTls(
                                server.certificate(), server.key(), authority.certificate()))));
    Map<String, String> settings = new HashMap<>(EmbeddedStack.secrets());
    settings.put("capi.kafka.bootstrap-servers", kafka.bootstrapServers());
    settings.put("capi.postgres.url", postgres.reactiveUrl() + "?sslmode=verify-full");
    settings.put("capi.postgres.username", "capi");
    settings.put("capi.postgres.password", "capi");
    for (String part : new String[] {"kafka", "postgres"}) {
      settings.put("capi." + part + ".tls.ca", authority.certificate().toString());
      settings.put("capi." + part + ".tls.certificate", client.certificate().toString());
      settings.put("capi." + part + ".tls.key", client.key().toString());
    }
    return settings;
  }

  @Override
  public void stop() {
    kafka.kill();
    postgres.kill();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
