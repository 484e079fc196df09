package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.ChildProcess;
import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.StopSignal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A host with PostgreSQL: network and mount namespaces of its own, on a bridge, with a small disk.
 */
final class DatabaseHost implements AutoCloseable {
  private final String address;
  private final Path folder;
  private final ChildProcess namespaces;
  private ChildProcess server;

  /**
   * @param address on the bridge's network
   */
  DatabaseHost(Path folder, String bridge, String address) throws Exception {
    this.address = address;
    this.folder = Files.createDirectories(folder);
    Files.createDirectories(disk());
    namespaces =
        start(
            "namespaces",
            List.of("unshare", "--net", "--mount", "sleep", "infinity"),
            StopSignal.TERM);
    // Until sleep runs, the namespaces may be those of this test.
    await()
        .atMost(Settings.patience())
        .until(() ->
            Files.readString(Path.of("/proc/" + namespaces.pid() + "/comm"))
                .strip()
                .equals("sleep"));
    String link = "db" + namespaces.pid();
    run("ip link add %s type veth peer name eth0 netns %d".formatted(link, namespaces.pid()));
    run("ip link set %s master %s up".formatted(link, bridge));
    runInside("ip address add " + address + "/24 dev eth0");
    runInside("ip link set eth0 up");
    run(inside(List.of("mount", "-t", "tmpfs", "-o", "size=200m", "disk", disk().toString())));
  }

  String address() {
    return address;
  }

  /** Creates an empty database that trusts every client of the bridge. */
  void initialize() throws Exception {
    List<String> initdb = EmbeddedPostgres.program("initdb", seenFromOutside(disk()));
    initdb.addAll(
        List.of(
            "--pgdata=" + data(),
            "--username=capi",
            "--auth=trust",
            "--encoding=UTF8",
            "--no-locale",
            "--wal-segsize=1"));
    run(inside(initdb));
    Files.writeString(
        seenFromOutside(data()).resolve("pg_hba.conf"),
        "host all,replication all samenet trust\n",
        StandardOpenOption.APPEND);
  }

  /** Copies the database of a host whose server has not run yet, and makes the copy its standby. */
  void copyFrom(DatabaseHost primary) throws Exception {
    run(
        List.of(
            "cp",
            "-a",
            primary.seenFromOutside(primary.data()).toString(),
            seenFromOutside(data()).toString()));
    Files.createFile(seenFromOutside(data()).resolve("standby.signal"));
  }

  /** Starts the server with these settings, and waits until it answers. */
  void startServer(String... settings) {
    List<String> command = EmbeddedPostgres.program("postgres", seenFromOutside(data()));
    command.addAll(List.of("-D", data().toString(), "-h", address, "-k", "", "--io_method=sync"));
    for (String setting : settings) {
      command.add("--" + setting);
    }
    server = start("postgres", inside(command), StopSignal.INT);
    await("PostgreSQL at " + address)
        .atMost(Settings.patience())
        .ignoreExceptions()
        .until(() -> query("select 1").equals("1"));
  }

  boolean serverRuns() {
    return server.isAlive();
  }

  /** The first column of the first row. */
  String query(String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:postgresql://" + address + "/postgres?socketTimeout=60", "capi", "");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getString(1);
    }
  }

  /** Drops every packet from and to this host. No connection is closed. */
  void dropPackets() throws Exception {
    runInside("iptables -A INPUT -j DROP");
    runInside("iptables -A OUTPUT -j DROP");
  }

  /** Takes all free space of the disk. */
  void fillDisk() throws Exception {
    long free =
        Long.parseLong(
            run(inside(List.of("df", "--output=avail", "-B1", disk().toString())))
                .replaceAll("\\D", ""));
    // The server takes some of the space meanwhile, so the last write may fail.
    new ProcessBuilder("head", "-c", Long.toString(2 * free), "/dev/zero")
        .redirectOutput(ballast().toFile())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  void freeDisk() throws IOException {
    Files.delete(ballast());
  }

  String log() throws IOException {
    return Files.readString(server.logFile());
  }

  /** Runs a command whose arguments have no spaces. */
  static void run(String command) throws Exception {
    run(List.of(command.split(" ")));
  }

  static String run(List<String> command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
    return output;
  }

  private void runInside(String command) throws Exception {
    run(inside(List.of(command.split(" "))));
  }

  private List<String> inside(List<String> command) {
    List<String> all =
        new ArrayList<>(
            List.of("nsenter", "--net", "--mount", "--target", Long.toString(namespaces.pid())));
    all.addAll(command);
    return all;
  }

  private ChildProcess start(String name, List<String> command, StopSignal signal) {
    return ChildProcess.start(
        new ChildSettings(
            name,
            command,
            Map.of("LC_ALL", "C"),
            folder,
            folder.resolve(name + ".log"),
            null,
            0,
            signal,
            Duration.ofSeconds(3),
            true));
  }

  private Path disk() {
    return folder.resolve("disk");
  }

  private Path data() {
    return disk().resolve("data");
  }

  private Path ballast() {
    return seenFromOutside(disk()).resolve("ballast");
  }

  private Path seenFromOutside(Path path) {
    return Path.of("/proc/" + namespaces.pid() + "/root" + path);
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
    namespaces.close();
  }
}
