package io.clusterapi.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real PostgreSQL server, run as a process of its own from the programs of a Maven artifact. */
public final class EmbeddedPostgres extends EmbeddedServer {
  /** That of the packaged programs. If they differ, every test that restarts a server fails. */
  private static final String MAJOR_VERSION = "18";

  private static final Duration START = Duration.ofSeconds(90);
  private static final Duration CHILDREN_END = Duration.ofSeconds(10);
  private static final Duration STOP = Duration.ofSeconds(30);
  private static final Map<String, String> ENVIRONMENT = Map.of("LC_ALL", "C", "TZ", "UTC");

  private final PostgresSettings settings;

  private EmbeddedPostgres(ChildProcess process, PostgresSettings settings) {
    super(process);
    this.settings = settings;
  }

  /**
   * Starts a server and returns when it takes connections. A new folder gets a new database; a used
   * one is continued, also after the earlier server was killed.
   *
   * @throws PortTakenException when the port of the settings is taken
   * @throws StartException when the server does not come up; its last log lines are in the message
   */
  public static EmbeddedPostgres start(PostgresSettings settings) {
    return start(settings, Unprivileged.choose());
  }

  /**
   * The command that runs a program of PostgreSQL, such as {@code initdb}, for a test that sets up
   * servers of its own. It gives the folder to the user that the program runs as.
   */
  public static List<String> program(String name, Path folder) {
    Unprivileged way = Unprivileged.choose();
    way.own(folder);
    List<String> command = new ArrayList<>(way.prefix());
    command.add(PostgresProgram.unpacked(CacheFolder.locate()).resolve("bin/" + name).toString());
    return command;
  }

  static EmbeddedPostgres start(PostgresSettings settings, Unprivileged way) {
    return onPort(
        settings.port(), "PostgreSQL", settings.portSetting(), port -> start(settings, way, port));
  }

  private static EmbeddedPostgres start(PostgresSettings settings, Unprivileged way, int port) {
    ChildSettings server = prepare(settings, way, port);
    long patience = System.nanoTime() + CHILDREN_END.toNanos();
    while (true) {
      try {
        ChildProcess process = ChildProcess.start(server);
        process.awaitReady(() -> saysReady(server.folder(), process.pid()), START);
        return new EmbeddedPostgres(process, settings);
      } catch (StartException e) {
        // The children of a killed server hold its shared memory for some milliseconds. A retry
        // takes longer than that. The server's log is the only sign of it.
        if (!e.getMessage().contains("pre-existing shared memory block")
            || System.nanoTime() > patience) {
          throw e;
        }
      }
    }
  }

  /** Creates or checks the data, and describes the process for a caller that starts it itself. */
  public static ChildSettings prepare(PostgresSettings settings) {
    return prepare(settings, Unprivileged.choose(), settings.port());
  }

  private static ChildSettings prepare(PostgresSettings settings, Unprivileged way, int port) {
    Path program = PostgresProgram.unpacked(settings.cache());
    Path data = settings.folder().resolve("data");
    if (Files.isDirectory(data)) {
      requireSameMajor(settings.folder());
      way.own(data);
      forgetEndedServer(data, settings);
    } else {
      create(program, data, settings, way);
    }
    return new ChildSettings(
        "PostgreSQL",
        command(program, data, settings, way, port),
        ENVIRONMENT,
        data,
        settings.logFile(),
        settings.recordFile(),
        port,
        StopSignal.INT,
        STOP,
        settings.endsWithThisJvm());
  }

  private static List<String> command(
      Path program, Path data, PostgresSettings settings, Unprivileged way, int port) {
    List<String> command = new ArrayList<>(way.prefix());
    command.addAll(List.of(program.resolve("bin/postgres").toString(), "-D", data.toString()));
    set(command, "port", Integer.toString(port));
    set(command, "listen_addresses", "127.0.0.1");
    set(command, "unix_socket_directories", "");
    set(command, "max_connections", Integer.toString(settings.maxConnections()));
    set(command, "shared_buffers", "64MB");
    set(command, "max_wal_size", "512MB");
    // A server without replicas needs only enough write-ahead log for its own recovery.
    set(command, "wal_level", "minimal");
    set(command, "max_wal_senders", "0");
    set(command, "max_logical_replication_workers", "0");
    set(command, "io_method", "sync");
    set(command, "jit", "off");
    set(command, "timezone", "UTC");
    set(command, "log_timezone", "UTC");
    set(command, "log_line_prefix", "%m [%p] ");
    if (settings.tls() != null) {
      tls(command, data, settings, way);
    }
    set(command, "fsync", settings.durable() ? "on" : "off");
    set(command, "synchronous_commit", settings.durable() ? "on" : "off");
    set(command, "full_page_writes", settings.durable() ? "on" : "off");
    return command;
  }

  /**
   * Copies the TLS files to a place where the server's user, and no other user, can read the key.
   */
  private static void tls(
      List<String> command, Path data, PostgresSettings settings, Unprivileged way) {
    DatabaseTls tls = settings.tls();
    Path certificate = data.resolve("server.crt");
    Path key = data.resolve("server.key");
    Path clientAuthority = data.resolve("clients.crt");
    Path access = data.resolve("tls_hba.conf");
    boolean byCertificate = tls.clientAuthority() != null;
    try {
      writePrivately(certificate, Files.readString(tls.certificate()));
      writePrivately(key, Files.readString(tls.key()));
      if (byCertificate) {
        writePrivately(clientAuthority, Files.readString(tls.clientAuthority()));
        set(command, "ssl_ca_file", clientAuthority.toString());
      }
      writePrivately(
          access,
          "hostssl all all 127.0.0.1/32 scram-sha-256%s%n"
              .formatted(byCertificate ? " clientcert=verify-full" : ""));
    } catch (IOException e) {
      throw new StartException("Cannot read the certificates of PostgreSQL: " + e.getMessage(), e);
    }
    way.own(data);
    set(command, "ssl", "on");
    set(command, "ssl_cert_file", certificate.toString());
    set(command, "ssl_key_file", key.toString());
    set(command, "hba_file", access.toString());
  }

  private static void set(List<String> command, String key, String value) {
    command.add("-c");
    command.add(key + "=" + value);
  }

  // Creates the database in a draft folder and then renames it, so a killed start leaves no partial
  // database.
  private static void create(Path program, Path data, PostgresSettings settings, Unprivileged way) {
    Path draft = data.resolveSibling("data.new");
    Path password = data.resolveSibling("password.new");
    try {
      Files.createDirectories(settings.folder());
      CacheFolder.deleteTree(draft);
      Files.createDirectory(draft);
      way.own(draft);
      writePrivately(password, settings.password() + "\n");
      way.own(password);
      List<String> initdb = new ArrayList<>(way.prefix());
      initdb.addAll(
          List.of(
              program.resolve("bin/initdb").toString(),
              "--pgdata=" + draft,
              "--username=" + settings.username(),
              "--pwfile=" + password,
              "--auth=scram-sha-256",
              "--encoding=UTF8",
              // Names are compared byte by byte, as Kubernetes orders them.
              "--no-locale",
              "--no-instructions"));
      if (!settings.durable()) {
        initdb.add("--no-sync");
      }
      requireSuccess("initdb", Command.run(initdb, draft, ENVIRONMENT, ""), settings);
      Files.delete(password);
      List<String> single = new ArrayList<>(way.prefix());
      single.addAll(
          List.of(
              program.resolve("bin/postgres").toString(),
              "--single",
              "-D",
              draft.toString(),
              "-c",
              "exit_on_error=true"));
      if (!settings.durable()) {
        set(single, "fsync", "off");
      }
      single.add("postgres");
      String statement = "CREATE DATABASE \"%s\"\n".formatted(settings.database());
      requireSuccess(
          "creating the database", Command.run(single, draft, ENVIRONMENT, statement), settings);
      Files.move(draft, data, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new StartException(
          "Cannot create a database in %s: %s".formatted(settings.folder(), e.getMessage()), e);
    }
  }

  private static void writePrivately(Path file, String text) throws IOException {
    Files.deleteIfExists(file);
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, text);
  }

  private static void requireSuccess(
      String step, Command.Outcome outcome, PostgresSettings settings) {
    if (outcome.exitCode() != 0) {
      throw new StartException(
          "PostgreSQL: %s failed in %s (exit code %d). Output:%n%s"
              .formatted(step, settings.folder(), outcome.exitCode(), outcome.output()));
    }
  }

  /**
   * Checks that this build can open a server's data, if there is any. It changes nothing.
   *
   * @throws StartException if another major version wrote it
   */
  public static void requireSameMajor(Path folder) {
    String stored = read(folder.resolve("data/PG_VERSION")).strip();
    if (!stored.isEmpty() && !stored.equals(MAJOR_VERSION)) {
      throw new StartException(
          ("The data in %s was written by PostgreSQL %s; this is PostgreSQL %s, which cannot read it."
                  + " Take a backup with the release that wrote the data, and restore the backup into an"
                  + " empty database: see \"A new major version of PostgreSQL\" in docs/guide/upgrade-installation.md.")
              .formatted(folder, stored, MAJOR_VERSION));
    }
  }

  // Removes the postmaster.pid of a killed server. If another process has reused that ID,
  // PostgreSQL refuses to start. Our record also has the start time, so it can tell the processes
  // apart.
  private static void forgetEndedServer(Path data, PostgresSettings settings) {
    Path lock = data.resolve("postmaster.pid");
    String[] lines = read(lock).split("\n");
    if (lines.length > 0 && lines[0].strip().matches("\\d{1,18}")) {
      requireEnded(Long.parseLong(lines[0].strip()), settings);
    }
    // This includes a file that a power cut or a full disk has left without a process ID.
    try {
      Files.deleteIfExists(lock);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot remove the lock file of a stopped server, " + lock, e);
    }
  }

  private static void requireEnded(long pid, PostgresSettings settings) {
    boolean ours =
        ProcessRecord.read(settings.recordFile())
            .filter(earlier -> earlier.identity().pid() == pid)
            .flatMap(ProcessRecord::running)
            .isPresent();
    boolean somePostgres =
        ProcessHandle.of(pid)
            .filter(handle -> ProcessIdentity.of(handle).isPresent())
            .flatMap(handle -> handle.info().command())
            .filter(command -> command.contains("postgres"))
            .isPresent();
    if (ours || somePostgres) {
      throw new StartException(
          ("A PostgreSQL server, process %d, is already running on the data in %s. Stop it"
                  + " first: kill -INT %d")
              .formatted(pid, settings.folder(), pid));
    }
  }

  /** Line 1 of the server's own status file is its number, line 8 its state. */
  private static boolean saysReady(Path data, long pid) {
    String[] lines = read(data.resolve("postmaster.pid")).split("\n");
    return lines.length >= 8
        && lines[0].strip().equals(Long.toString(pid))
        && lines[7].strip().equals("ready");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (NoSuchFileException _) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  /** The address for the reactive client: {@code postgresql://host:port/database}. */
  public String reactiveUrl() {
    return "postgresql://127.0.0.1:%d/%s".formatted(port(), settings.database());
  }
}
