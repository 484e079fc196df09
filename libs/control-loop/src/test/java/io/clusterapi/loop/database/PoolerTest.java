package io.clusterapi.loop.database;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.schemas.WrongSetting;
import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A service behind a real PgBouncer; left out where that program is not on the path. */
@ExtendWith(EmbeddedServers.class)
class PoolerTest {

  @TempDir private Path folder;

  private Process pooler;
  private int port;

  @BeforeEach
  void needsPgBouncer() {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(each -> Files.isExecutable(Path.of(each, "pgbouncer"))),
        "pgbouncer is not installed");
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (pooler != null) {
      pooler.destroy();
      pooler.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Test
  void sessionsOfTheirOwnAreAllAServiceNeeds(EmbeddedServers.Addresses server) throws Exception {
    start("session", server);
    Database database = database("pooled");
    new Migration(database).run();

    Vertx vertx = Vertx.vertx();
    try {
      Pool pool = new DatabasePool(database).create(new Input(vertx));
      for (int i = 0; i < 10; i++) {
        assertThat(
                pool.preparedQuery("select current_schema()")
                    .execute()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .iterator()
                    .next()
                    .getString(0))
            .isEqualTo("pooled");
      }
    } finally {
      vertx
          .close()
          .toCompletionStage()
          .toCompletableFuture()
          .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Test
  void sharedSessionsAreRefused(EmbeddedServers.Addresses server) throws Exception {
    start("transaction", server);

    assertThatThrownBy(() -> database("pooled").check())
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining("Set pool_mode=session");
  }

  private record Input(Vertx vertx) implements PgPoolCreator.Input {
    @Override
    public PoolOptions poolOptions() {
      return new PoolOptions().setMaxSize(3);
    }

    @Override
    public List<PgConnectOptions> pgConnectOptionsList() {
      return List.of(new PgConnectOptions().setCachePreparedStatements(true));
    }
  }

  private Database database(String schema) {
    Map<String, String> settings =
        Map.of(
            "capi.postgres.url",
            "postgresql://127.0.0.1:" + port + "/capi?sslmode=prefer",
            "capi.postgres.username",
            "capi",
            "capi.postgres.password",
            "capi",
            "capi.postgres.schema",
            schema);
    return new Database(key -> Optional.ofNullable(settings.get(key)));
  }

  private void start(String mode, EmbeddedServers.Addresses server) throws Exception {
    port = Ports.free();
    Path users = Files.writeString(folder.resolve("users"), "\"capi\" \"capi\"\n");
    Path settings =
        Files.writeString(
            folder.resolve("pgbouncer.ini"),
            """
            [databases]
            capi = host=%s port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = %s
            pool_mode = %s
            """
                .formatted(server.postgresHost(), server.postgresPort(), port, users, mode));
    boolean root = Files.getOwner(folder).getName().equals("root");
    if (root) {
      // It refuses to run as root; nobody has to be able to read its files.
      Files.writeString(settings, "user = nobody\n", StandardOpenOption.APPEND);
      for (Path path : List.of(folder, users, settings)) {
        path.toFile().setReadable(true, false);
        path.toFile().setExecutable(true, false);
      }
    }
    pooler =
        new ProcessBuilder("pgbouncer", settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("pgbouncer.log").toFile())
            .start();
    await().until(this::answers);
  }

  private boolean answers() {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }
}
