package io.clusterapi.e2e.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.ChildProcess;
import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.StopSignal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Three PostgreSQL servers under Debian's Patroni, on the loopback interface. */
final class PatroniCluster implements AutoCloseable {
  static final String USER = "capi";

  private static final String CONFIGURATION =
      """
      scope: capi
      name: %s
      restapi: {listen: "127.0.0.1:%2$d", connect_address: "127.0.0.1:%2$d"}
      etcd3: {host: "127.0.0.1:%3$d"}
      watchdog: {mode: "off"}
      bootstrap:
        dcs:
          ttl: 20
          loop_wait: 2
          retry_timeout: 8
          synchronous_mode: true
          maximum_lag_on_failover: 1073741824
          postgresql:
            use_pg_rewind: true
            parameters: {wal_sender_timeout: 0, wal_receiver_timeout: 0, jit: "off"}
        initdb: [{encoding: UTF8}, no-locale, no-sync]
      postgresql:
        listen: "127.0.0.1:%4$d"
        connect_address: "127.0.0.1:%4$d"
        data_dir: "%5$s/data"
        pgpass: "%5$s/pgpass"
        basebackup: {checkpoint: fast}
        parameters: {unix_socket_directories: "", shared_buffers: 32MB}
        pg_hba: ["host all,replication all 127.0.0.1/32 trust"]
        authentication:
          superuser: {username: postgres, password: unused}
          replication: {username: replicator, password: unused}
      """;

  private record Member(ChildProcess patroni, int api, int port) {}

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Member> members = new CopyOnWriteArrayList<>();
  private final Path directory;
  private ChildProcess etcd;

  PatroniCluster(Path directory) {
    this.directory = directory;
  }

  /** Returns when a standby is synchronous, and a user without privileges owns a database. */
  void start() throws Exception {
    int clients = Ports.free();
    String url = "http://127.0.0.1:" + clients;
    etcd =
        run(
            Files.createDirectories(directory.resolve("etcd")),
            List.of(
                "capi-patroni-etcd",
                "--data-dir=data",
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=http://127.0.0.1:" + Ports.free()));
    // Patroni does not quote these in synchronous_standby_names, where "first" is a keyword.
    for (String name : List.of("pg1", "pg2", "pg3")) {
      add(name, clients);
    }
    awaitQuery("select count(*) = 2 from pg_stat_replication where state = 'streaming'");
    await("a synchronous standby that Patroni would promote")
        .atMost(Settings.patience())
        .until(() -> members.stream().anyMatch(member -> answers(member, "synchronous")));
    query("create user " + USER);
    query("create database capi owner " + USER);
  }

  private void add(String name, int etcdPort) throws IOException {
    Path home = Files.createDirectories(directory.resolve(name));
    int api = Ports.free();
    int port = Ports.free();
    Files.writeString(
        home.resolve("patroni.yaml"), CONFIGURATION.formatted(name, api, etcdPort, port, home));
    // PostgreSQL does not run as root.
    List<String> command = new ArrayList<>(EmbeddedPostgres.program("postgres", home));
    command.set(command.size() - 1, "capi-patroni");
    command.add("patroni.yaml");
    members.add(new Member(run(home, command), api, port));
  }

  /** The port of the server that Patroni's health check names, as a load balancer finds it. */
  Optional<Integer> findPrimary() {
    return findPrimaryMember().map(Member::port);
  }

  private Optional<Member> findPrimaryMember() {
    return members.stream().filter(member -> answers(member, "primary")).findFirst();
  }

  /** Kills the primary with its Patroni, as the loss of their host does, and waits for the next. */
  void losePrimary() {
    Member primary = findPrimaryMember().orElseThrow();
    members.remove(primary);
    kill(primary);
    awaitQuery("select not pg_is_in_recovery()");
  }

  void replicateAsynchronously() throws Exception {
    HttpRequest change =
        request(findPrimaryMember().orElseThrow(), "config")
            .method("PATCH", HttpRequest.BodyPublishers.ofString("{\"synchronous_mode\": false}"))
            .build();
    assertThat(http.send(change, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    awaitQuery("select current_setting('synchronous_standby_names') = ''");
  }

  /** Freezes the process that sends the log to the only standby, once that has caught up. */
  void interruptReplication() throws Exception {
    String position = query("select pg_current_wal_lsn()");
    awaitQuery("select bool_and(flush_lsn >= '%s') from pg_stat_replication".formatted(position));
    String sender = query("select pid from pg_stat_replication");
    assertThat(new ProcessBuilder("kill", "-STOP", sender).start().waitFor()).isZero();
  }

  private void awaitQuery(String condition) {
    await(condition)
        .atMost(Settings.patience())
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .until(() -> "t".equals(query(condition)));
  }

  /** The first column of the first row, on the primary. */
  private String query(String sql) throws SQLException {
    String url = "jdbc:postgresql://127.0.0.1:%d/postgres".formatted(findPrimary().orElseThrow());
    try (Connection connection = DriverManager.getConnection(url, "postgres", "");
        Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return "";
      }
      try (ResultSet row = statement.getResultSet()) {
        return row.next() ? row.getString(1) : "";
      }
    }
  }

  private boolean answers(Member member, String check) {
    try {
      return http.send(request(member, check).build(), HttpResponse.BodyHandlers.discarding())
              .statusCode()
          == 200;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static HttpRequest.Builder request(Member member, String path) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:%d/%s".formatted(member.api(), path)))
        .version(HttpClient.Version.HTTP_1_1)
        .timeout(Duration.ofSeconds(10));
  }

  /** Patroni detaches the server from itself, so its data directory names the process. */
  private static void kill(Member member) {
    member.patroni().kill();
    Path pidFile = member.patroni().logFile().resolveSibling("data/postmaster.pid");
    try {
      ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile).getFirst()))
          .ifPresent(server -> {
            List<ProcessHandle> children = server.descendants().toList();
            server.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
          });
    } catch (IOException _) {
      // There is no server to end.
    }
  }

  private static ChildProcess run(Path home, List<String> command) {
    return ChildProcess.start(
        new ChildSettings(
            home.getFileName().toString(),
            command,
            Map.of("LC_ALL", "C", "PATH", System.getenv("PATH")),
            home,
            home.resolve("output.log"),
            null,
            0,
            StopSignal.TERM,
            Duration.ofSeconds(3),
            true));
  }

  @Override
  public void close() {
    members.forEach(PatroniCluster::kill);
    if (etcd != null) {
      etcd.kill();
    }
  }
}
