package io.clusterapi.loop.database;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.test.Background;
import io.clusterapi.embedded.test.EmbeddedServers;
import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A real database that is not there yet, falls silent, or takes no writes. */
@ExtendWith(EmbeddedServers.class)
class OutageTest {
  private static final String PREFER = "?sslmode=prefer";
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

  private final Vertx vertx = Vertx.vertx();
  private final PoolOptions poolOptions = new PoolOptions().setMaxSize(3);
  private EmbeddedServers.Addresses server;
  private Wire wire;
  private Duration callTimeout = CALL_TIMEOUT;

  private record Input(
      Vertx vertx, PoolOptions poolOptions, List<PgConnectOptions> pgConnectOptionsList)
      implements PgPoolCreator.Input {}

  @BeforeEach
  void open(EmbeddedServers.Addresses addresses) throws IOException {
    server = addresses;
    wire = new Wire(0, server.postgresHost(), server.postgresPort());
  }

  @AfterEach
  void close() throws IOException {
    wire.close();
    vertx.close();
  }

  @Test
  void aStartWaitsUntilTheServerIsThere() throws Exception {
    int port = Ports.free();
    Database database = database(port, PREFER);
    assertThatThrownBy(database::check)
        .isInstanceOf(Database.Away.class)
        .hasMessageContaining("does not answer");
    AtomicInteger tries = new AtomicInteger();

    CompletableFuture<Void> start =
        Background.run(() ->
            database.retryWhileAway(() -> {
              tries.incrementAndGet();
              database.check();
            }));
    await().until(() -> tries.get() > 1);
    assertThat(start).isNotDone();

    wire.close();
    wire = new Wire(port, server.postgresHost(), server.postgresPort());
    assertThat(start).succeedsWithin(PATIENCE);
  }

  @Test
  void aCallToASilentServerFailsAndTheNextOneGetsANewConnection() throws Exception {
    callTimeout = SHORT_TIMEOUT;
    Pool pool = pool(PREFER);
    String slow = "select pg_sleep(0.2)";
    await()
        .pollInSameThread()
        .ignoreExceptions()
        .until(() -> {
          get(Future.all(call(pool, slow), call(pool, slow), call(pool, slow)));
          return pool.size() == 3;
        });

    wire.fallSilent();
    wire.answerNewConnections();

    assertFailsByOutage(call(pool, "select 1"));
    await().until(() -> pool.size() == 0);
    get(call(pool, "select 1"));
  }

  @Test
  void aLoginAtASilentServerFails() {
    callTimeout = SHORT_TIMEOUT;
    wire.fallSilent();

    List<Future<?>> calls =
        List.of(call(pool("?sslmode=disable"), "select 1"), call(pool(PREFER), "select 1"));

    assertThatThrownBy(database(wire.port(), "?sslmode=disable")::check)
        .isInstanceOf(Database.Away.class);
    calls.forEach(OutageTest::assertFailsByOutage);
  }

  @Test
  void byDefaultThePoolDoesNotLogInWithoutTls() {
    assertThatThrownBy(() -> get(call(pool(""), "select 1"))).hasStackTraceContaining("SSL");
  }

  @Test
  void aConnectionAtRestOutlivesTheDeadline() throws Exception {
    callTimeout = SHORT_TIMEOUT;
    Pool pool = pool(PREFER);
    await().pollInSameThread().ignoreExceptions().until(() -> get(call(pool, "select 1")) != null);
    assertThatThrownBy(() -> get(call(pool, "select wrong"))).hasMessageContaining("42703");

    await().during(Duration.ofSeconds(3)).until(() -> pool.size() == 1);
  }

  @Test
  void aServerThatTakesNoWritesIsNotUsed() {
    String readOnly = PREFER + "&transaction_read_only=on";

    assertThatThrownBy(database(wire.port(), readOnly)::check)
        .isInstanceOf(Database.Away.class)
        .hasMessageEndingWith("it is a standby or read-only");
    assertFailsByOutage(call(pool(readOnly), "select 1"));
  }

  @Test
  void aConnectionThatBecomesReadOnlyIsClosed() throws Exception {
    Pool pool = pool(PREFER);
    await()
        .pollInSameThread()
        .ignoreExceptions()
        .until(() -> get(call(pool, "set default_transaction_read_only to on")) != null);

    assertFailsByOutage(call(pool, "create table never (a int)"));

    await().until(() -> pool.size() == 0);
  }

  @Test
  void aCallThatFoundNoServerLeavesNoTimerThatFailsItAgain() throws Exception {
    List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    vertx.exceptionHandler(uncaught::add);
    poolOptions.setConnectionTimeout((int) SHORT_TIMEOUT.toSeconds());
    Pool pool = pool(PREFER);
    wire.close();

    assertFailsByOutage(call(pool, "select 1"));

    get(vertx.timer(SHORT_TIMEOUT.toSeconds() + 1, TimeUnit.SECONDS));
    assertThat(uncaught).isEmpty();
    vertx.runOnContext(_ -> {
      throw new IllegalStateException("any other failure is still reported");
    });
    await().until(() -> uncaught.size() == 1);
  }

  private static void assertFailsByOutage(Future<?> call) {
    assertThatThrownBy(() -> get(call))
        .isInstanceOf(ExecutionException.class)
        .matches(Outage::caused);
  }

  private static Future<?> call(Pool pool, String statement) {
    return pool.preparedQuery(statement).execute();
  }

  private static Object get(Future<?> call) throws Exception {
    return call.toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private Pool pool(String parameters) {
    return new DatabasePool(database(wire.port(), parameters))
        .create(
            new Input(
                vertx,
                poolOptions,
                List.of(new PgConnectOptions().setCachePreparedStatements(true))));
  }

  private Database database(int port, String parameters) {
    Map<String, String> settings =
        Map.of(
            "capi.postgres.url",
            "postgresql://127.0.0.1:" + port + "/capi" + parameters,
            "capi.postgres.username",
            server.username(),
            "capi.postgres.password",
            server.password(),
            "capi.postgres.call-timeout",
            callTimeout.toSeconds() + "S");
    return new Database(key -> Optional.ofNullable(settings.get(key)));
  }
}
