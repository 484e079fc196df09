package io.clusterapi.loop.leadership;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.persistence.migration.Migration;
import io.vertx.core.Vertx;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that is held up beside a standby. The timeouts are those of a real database. */
@Tag("ci")
class OverloadTest {
  /** A permit runs out 5 s after the last confirmed question, so this is 7 s after it. */
  private static final Duration BEYOND_THE_USUAL_SILENCE = Duration.ofSeconds(2);

  private final Vertx vertx = Vertx.vertx();
  private EmbeddedPostgres postgres;
  private Database database;
  private HandReplica leader;
  private HandReplica standby;

  @BeforeEach
  void start(@TempDir Path folder) throws SQLException {
    postgres =
        EmbeddedPostgres.start(PostgresSettings.in(folder).with(next -> next.durable(false)));
    Map<String, String> settings =
        Map.of(
            "capi.postgres.url", postgres.reactiveUrl() + "?sslmode=disable",
            "capi.postgres.username", "capi",
            "capi.postgres.password", "capi",
            "capi.postgres.schema", "overload");
    database = new Database(key -> Optional.ofNullable(settings.get(key)));
    new Migration(database).run();
    Pool pool =
        Pool.newInstance(
            PgBuilder.pool()
                .connectingTo(
                    PgConnectOptions.fromUri(postgres.reactiveUrl())
                        .setUser("capi")
                        .setPassword("capi")
                        .addProperty("search_path", "overload"))
                .using(vertx)
                .build());
    leader = new HandReplica(database, pool, false);
    leader.locks.raise();
    leader.locks.takeOffice();
    until(() -> leader.ownership.isOpen(0));
    standby = new HandReplica(database, pool, false);
  }

  @AfterEach
  void stop() {
    standby.close();
    leader.close();
    vertx.close();
    postgres.kill();
  }

  @Test
  void anOverloadedLeaderKeepsItsLocksThroughALongPauseAndASlowAnswerWithoutActing()
      throws SQLException {
    leader.ownership.setServing(true);
    leader.pause();
    // Half of the permit.
    until(() -> leader.ownership.isCutOff(Duration.ofMillis(-2_500)));
    leader.resume();
    until(leader.leadership::isOverloaded);

    leader.pause();
    assertThatItOnlyWaits("a long pause");
    try (Connection other = database.jdbc().getConnection();
        Statement statement = other.createStatement()) {
      leader.resume();
      until(leader.leadership::isHeld);
      other.setAutoCommit(false);
      statement.execute("lock table overload.sharing");
      // Its next statement follows within 2 s, and then waits for more than 6 s.
      until(() -> leader.ownership.isCutOff(Duration.ofMillis(3_500)));
      assertThatItOnlyWaits("a slow answer");
    }

    until(leader.leadership::isHeld);
    assertThat(leader.ended).isFalse();
  }

  private void assertThatItOnlyWaits(String cause) {
    until(() -> leader.ownership.isCutOff(BEYOND_THE_USUAL_SILENCE));
    assertThat(leader.leadership.isHeld()).as("it may act after " + cause).isFalse();
    assertThat(leader.leadership.outage()).as("its outage after " + cause).isZero();
    assertThat(standby.hasLeaderLock()).as("the standby leads after " + cause).isFalse();
  }

  private static void until(Callable<Boolean> fact) {
    await().pollInterval(Duration.ofMillis(10)).until(fact);
  }
}
