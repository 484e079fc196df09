package io.clusterapi.loop.leadership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.persistence.Migration;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Several processes of a service, each as its {@link Leadership}, with a real database. */
@ExtendWith(EmbeddedServers.class)
class LeadershipTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration AT_ONCE = Duration.ofMillis(300);

  private final String schema = "lead_" + UUID.randomUUID().toString().replace('-', '_');
  private final List<Leadership> all = new ArrayList<>();
  private final AtomicInteger ends = new AtomicInteger();
  private Database database;

  @BeforeEach
  void open(EmbeddedServers.Addresses addresses) {
    Map<String, String> settings =
        Map.of(
            "capi.postgres.url", addresses.reactiveUrl(),
            "capi.postgres.username", addresses.username(),
            "capi.postgres.password", addresses.password(),
            "capi.postgres.schema", schema);
    database = new Database(key -> Optional.ofNullable(settings.get(key)));
    new Migration(database).run();
  }

  @AfterEach
  void close() throws Exception {
    all.forEach(Leadership::release);
    run("drop schema " + schema + " cascade");
  }

  @Test
  void ofTwoThatStartTogetherOneLeadsAndStoresItsAddress() throws Exception {
    Leadership first = process(1);
    Leadership second = process(2);
    CompletableFuture<Boolean> leads = CompletableFuture.supplyAsync(() -> first.seek(AT_ONCE));
    boolean other = second.seek(AT_ONCE);
    assertThat(Stream.of(leads.join(), other)).containsExactlyInAnyOrder(true, false);

    Leadership leader = other ? second : first;
    leader.raise();
    try (Connection connection = database.jdbc().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select url from " + schema + ".leadership")) {
      row.next();
      assertThat(row.getString(1)).isEqualTo("http://127.0.0.%d:8080".formatted(other ? 2 : 1));
    }
  }

  @Test
  void theNextOneLeadsWhenTheFirstIsStopped() throws Exception {
    Leadership first = process(1);
    assertThat(first.seek(PATIENCE)).isTrue();
    first.raise();
    Leadership second = process(2);
    assertThat(second.seek(AT_ONCE)).isFalse();
    CompletableFuture<Void> taken = new CompletableFuture<>();
    second.onceTaken(() -> taken.complete(null));

    first.release();

    await().atMost(Duration.ofSeconds(2)).until(taken::isDone);
    second.raise();
    assertThat(second.term()).isGreaterThan(first.term());
  }

  @Test
  void aLostConnectionEndsNoTermWhileNobodyElseLeads() throws Exception {
    Leadership only = process(1);
    assertThat(only.seek(PATIENCE)).isTrue();
    only.raise();
    long term = only.term();
    cutTheLock();
    await().atMost(PATIENCE).until(() -> !only.isHeld());
    var acts = only.held().subscribeAsCompletionStage();
    await().atMost(PATIENCE).until(acts::isDone);
    assertThat(only.isHeld()).isTrue();
    assertThat(only.term()).isEqualTo(term);
    assertThat(ends).hasValue(0);
  }

  @Test
  void whoWasCutOffWhileAnotherOneTookOverEnds() throws Exception {
    Leadership first = process(1);
    assertThat(first.seek(PATIENCE)).isTrue();
    first.raise();
    // Another process takes the lock in the moment it is free.
    LockSession second = new LockSession(database);
    try {
      await()
          .atMost(PATIENCE)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(1))
          .until(
              () -> {
                cutTheLock();
                return second.ask();
              });
      assertThat(second.raise("http://127.0.0.2:8080")).isGreaterThan(first.term());
      await().atMost(PATIENCE).untilAsserted(() -> assertThat(ends).hasValue(1));
      assertThat(first.isHeld()).isFalse();
    } finally {
      second.close();
    }
  }

  @Test
  void aLeaderWhoseSessionStillStandsEndsWhenTheTermChanges() throws Exception {
    Leadership first = process(1);
    assertThat(first.seek(PATIENCE)).isTrue();
    first.raise();

    run("update " + schema + ".leadership set term = term + 1");

    await().atMost(PATIENCE).untilAsserted(() -> assertThat(ends).hasValue(1));
    assertThat(first.isHeld()).isFalse();
  }

  private Leadership process(int number) {
    OwnAddress address =
        new OwnAddress("127.0.0." + number, 8080, Optional.empty(), Optional.empty());
    Leadership process = new Leadership(database, address, ends::incrementAndGet);
    all.add(process);
    return process;
  }

  /** Ends the session that holds the lock, as a restart of the server would. */
  private void cutTheLock() throws Exception {
    run(
        "select pg_terminate_backend(pid) from pg_locks where locktype = 'advisory' and objsubid = 1 and granted"
            + " and (classid::bigint << 32 | objid::bigint) = hashtextextended('capi leader of "
            + schema
            + "', 0)");
  }

  private void run(String sql) throws Exception {
    try (Connection connection = database.jdbc().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
