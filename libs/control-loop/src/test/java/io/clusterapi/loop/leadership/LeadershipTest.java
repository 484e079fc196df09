package io.clusterapi.loop.leadership;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.schemas.RecordKey;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A sole owner and its standbys, also beside a process of release 0.3, with a real database. */
@Tag("ci")
@ExtendWith(EmbeddedServers.class)
class LeadershipTest {
  private static final ClusterKey CLUSTER = new ClusterKey("default", "c");

  private final String schema = "lead_" + UUID.randomUUID().toString().replace('-', '_');
  private final String leaderLock = "hashtextextended('capi leader of " + schema + "', 0)";
  private final Vertx vertx = Vertx.vertx();
  private final List<HandReplica> all = new ArrayList<>();
  private Database database;
  private Pool pool;

  /** The lock's session of a process of release 0.3. The tests send that release's statements. */
  private Connection released;

  @BeforeEach
  void open(EmbeddedServers.Addresses addresses) throws SQLException {
    Map<String, String> settings =
        Map.of(
            "capi.postgres.url",
            addresses.reactiveUrl() + "?sslmode=disable",
            "capi.postgres.username",
            addresses.username(),
            "capi.postgres.password",
            addresses.password(),
            "capi.postgres.schema",
            schema,
            "capi.installation.server-address",
            schema);
    database = new Database(key -> Optional.ofNullable(settings.get(key)));
    new Migration(database).run();
    pool =
        Pool.newInstance(
            PgBuilder.pool()
                .connectingTo(
                    PgConnectOptions.fromUri(addresses.reactiveUrl())
                        .setUser(addresses.username())
                        .setPassword(addresses.password())
                        .addProperty("search_path", schema))
                .using(vertx)
                .build());
    released = database.jdbc().getConnection();
    try (Statement statement = released.createStatement()) {
      statement.execute(database.preparation());
    }
  }

  @AfterEach
  void close() throws SQLException {
    all.forEach(HandReplica::close);
    released.close();
    run("drop schema " + schema + " cascade");
    get(pool.close());
    vertx.close();
  }

  @Test
  void theLeaderOwnsAllInOneSessionAndItsStandbyOwnsNothing() throws Exception {
    HandReplica leader = lead(process());
    HandReplica standby = standBy();

    assertThat(leader.ownership.mayAct(CLUSTER)).isTrue();
    assertThat(leader.ownership.share()).isEqualTo(1);
    assertThat(
            count(
                holdersOf("partition_lock(0)")
                    + " and pid in (select pid from "
                    + holdersOf(leaderLock)
                    + ")"))
        .isOne();
    assertThat(standby.ownership.partitionTerm(CLUSTER)).isEqualTo(Ownership.ELSEWHERE);
    assertThat(standby.leadership.isHeld()).isFalse();
  }

  @Test
  void theOnlyProcessLeadsFromItsStartEvenIfConnectingOutlastsItsPatience() {
    assertThat(process().ledAtOnce).isTrue();
    assertThat(process().ledAtOnce).isFalse();
  }

  @Test
  void theStandbyLeadsWhenTheLeaderIsStopped() throws Exception {
    HandReplica first = lead(process());
    HandReplica second = standBy();

    first.close();

    lead(second);
    assertThat(second.leadership.term()).isGreaterThan(first.leadership.term());
    assertThat(second.ownership.mayAct(CLUSTER)).isTrue();
  }

  @Test
  void aProcessThatIsToldToStopDuringItsTakeoverLeavesTheLockToTheNext() throws Exception {
    run("update leadership set url = 'http://127.0.0.2:8080'");
    HandReplica first = process();
    until(first::hasLeaderLock);
    first.locks.raise();
    HandReplica second = standBy();
    assertThat(count("leadership where url is null")).as("no request goes to it yet").isOne();

    first.locks.beginToStop(null);

    lead(second);
    assertThat(first.ended).isFalse();
  }

  @Test
  void aLeaderThatIsToldToStopServesOn() throws Exception {
    HandReplica leader = lead(process());
    leader.ownership.setServing(true);

    leader.locks.beginToStop(null);

    assertThat(leader.ownership.isServing()).isTrue();
    assertThat(get(leader.states.accept(List.of(state("c"))))).hasSize(1);
  }

  @Test
  void aLostConnectionEndsNoTermWhileNobodyElseLeads() throws Exception {
    HandReplica only = lead(process());
    long partitionTerm = only.ownership.partitionTerm(CLUSTER);

    cutTheSession();

    until(() -> count(holdersOf("partition_lock(0)")) == 1);
    get(only.ownership.held());
    assertThat(count(holdersOf(leaderLock))).isOne();
    assertThat(only.ownership.partitionTerm(CLUSTER)).isEqualTo(partitionTerm);
    assertThat(only.ended).isFalse();
  }

  @Test
  void aLeaderWhoseSessionStillStandsEndsWhenTheTermChanges() throws Exception {
    HandReplica first = lead(process());

    run("update leadership set term = term + 1");

    until(first.ended::get);
    assertThat(first.leadership.isHeld()).isFalse();
  }

  @Test
  void aSoleOwnerWritesNoEntriesForOtherReplicas() throws Exception {
    HandReplica leader = lead(process());

    assertThat(get(leader.states.accept(List.of(state(""), state("c"))))).hasSize(2);

    assertThat(count("journal")).isZero();
  }

  @Test
  void aReleasedLeaderWritesNothingAfterThisBuildTookOver() throws Exception {
    long term = leadAsReleased();
    HandReplica next = standBy();
    assertThat(next.ownership.mayAct(CLUSTER)).isFalse();

    cutTheSession();
    lead(next);

    // Each write of that release selects from this row.
    assertThat(count("leadership where term = " + term)).isZero();
  }

  @Test
  void aSoleOwnerWritesNothingOnceAReleasedLeaderHasRaisedTheTerm() throws Exception {
    HandReplica former = lead(process());
    former.pause();
    cutTheSession();

    leadAsReleased();

    assertThat(former.ownership.mayAct(CLUSTER)).as("what it still believes").isTrue();
    assertThatThrownBy(() -> get(former.commits.followAll()))
        .isInstanceOf(Leadership.Superseded.class);
    assertThatThrownBy(() -> get(former.states.accept(List.of(state("c")))))
        .isInstanceOf(Leadership.Superseded.class);
    assertThat(former.leadership.isHeld()).isFalse();
    assertThat(askAsReleased("select drop_partitions()::int")).as("it may begin").isOne();
  }

  @Test
  void activeReplicasOfTheReleaseFindNoEpochAndNoPartitionBesideASoleOwner() throws Exception {
    run("update sharing set epoch = 7");

    lead(process());

    assertThat(askAsReleased("select epoch from sharing")).isZero();
    assertThat(askAsReleased("select claim_partition(7, 3, 6)")).isZero();
    assertThat(askAsReleased("select drop_partitions()::int")).isZero();
  }

  @Test
  void theProcessesOfARemovedServerEndAndNeverLeadAgain() throws SQLException {
    HandReplica leader = lead(process());
    HandReplica standby = standBy();
    run("create schema if not exists capi_installation");
    run("create table if not exists capi_installation.removed_server (address text primary key)");

    run("insert into capi_installation.removed_server values ('%s')".formatted(schema));

    HandReplica restarted = process();
    assertThat(restarted.ended).isTrue();
    assertThat(restarted.ledAtOnce).isFalse();
    until(() -> leader.ended.get() && standby.ended.get());
    assertThat(leader.leadership.isHeld()).isFalse();
    until(() -> count(locksOf(leaderLock)) == 0);
  }

  private HandReplica process() {
    HandReplica process = new HandReplica(database, pool, false);
    all.add(process);
    return process;
  }

  private HandReplica standBy() {
    HandReplica process = process();
    until(() -> count(locksOf(leaderLock) + " and not granted") == 1);
    return process;
  }

  private static HandReplica lead(HandReplica process) throws SQLException {
    until(process::hasLeaderLock);
    process.locks.raise();
    process.locks.takeOffice();
    until(() -> process.ownership.isOpen(0));
    return process;
  }

  private long leadAsReleased() throws SQLException {
    assertThat(askAsReleased("select pg_try_advisory_lock(" + leaderLock + ")::int")).isOne();
    return askAsReleased("update leadership set term = term + 1 returning term");
  }

  private long askAsReleased(String query) throws SQLException {
    try (Statement statement = released.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }

  /** Ends the leader's session, as the server does after its silence. */
  private void cutTheSession() {
    run("select pg_terminate_backend(pid, 10000) from " + holdersOf(leaderLock));
  }

  private static String holdersOf(String lock) {
    return locksOf(lock) + " and granted";
  }

  private static String locksOf(String lock) {
    return "pg_locks where locktype = 'advisory' and objsubid = 1"
        + " and (classid::bigint << 32 | objid::bigint) = "
        + lock;
  }

  private static ReceivedState state(String cluster) {
    RecordKey key = new RecordKey("default", cluster, "Cluster", "name");
    return new ReceivedState("topic", key, 7, new byte[] {1, 2}, null, true);
  }

  private long count(String rows) {
    return get(pool.query("select count(*) from " + rows).execute()).iterator().next().getLong(0);
  }

  private void run(String sql) {
    get(pool.query(sql).execute());
  }

  private static void until(Callable<Boolean> fact) {
    await().pollInterval(Duration.ofMillis(10)).until(fact);
  }

  private static <T> T get(Uni<T> answer) {
    return answer.await().atMost(PATIENCE);
  }
}
