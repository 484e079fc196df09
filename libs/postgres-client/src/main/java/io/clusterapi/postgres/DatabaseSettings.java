package io.clusterapi.postgres;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * How to reach the database: {@code capi.postgres.*}, where nothing is said there the parameters of
 * the URL, and PostgreSQL's own names for both. Pool and migrations are made from it.
 *
 * @param password read anew for each connection, so that a file may change
 * @param ca PEM file of the authority of the server's certificate; null for those the JDK trusts
 * @param certificate PEM file of the client certificate, null for none
 * @param key PEM file of its key
 * @param schema where the tables are
 * @param callTimeout how long a call may go without an answer
 * @param session other parameters of the URL: what the server is told about each session
 */
public record DatabaseSettings(
    DatabaseAddress address,
    String username,
    Supplier<String> password,
    TlsMode mode,
    Path ca,
    Path certificate,
    Path key,
    String schema,
    Duration callTimeout,
    Map<String, String> session) {
  private static final String PREFIX = "capi.postgres.";

  /** A server that is there accepts a connection at once. A new attempt may find another server. */
  public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /** Seconds of silence before the first TCP keepalive. */
  public static final int KEEPALIVE_AFTER = 10;

  /** Seconds between keepalives. */
  public static final int KEEPALIVE_EVERY = 2;

  /** Unanswered keepalives that end a connection. */
  public static final int KEEPALIVES = 3;

  /** Fails on a server that takes no writes. A standby grants advisory locks of its own. */
  public static final String REQUIRE_PRIMARY =
      "do $$ begin if current_setting('transaction_read_only')::boolean then raise exception"
          + " 'it is a standby or read-only' using errcode = '"
          + SqlStates.READ_ONLY
          + "'; end if; end $$";

  /**
   * @param settings the value of a key, empty when it is not set
   * @throws WrongSetting when a setting cannot work
   */
  public static DatabaseSettings of(
      Function<String, Optional<String>> settings, Duration callTimeout) {
    Function<String, Optional<String>> set =
        key -> settings.apply(key).map(String::strip).filter(value -> !value.isEmpty());
    DatabaseAddress address = DatabaseAddress.parse(set.apply(PREFIX + "url").orElse(""));
    Map<String, String> parameters = new TreeMap<>(address.parameters());
    Path ca = file(set, PREFIX + "tls.ca", parameters.remove("sslrootcert"));
    Path certificate = file(set, PREFIX + "tls.certificate", parameters.remove("sslcert"));
    Path key = file(set, PREFIX + "tls.key", parameters.remove("sslkey"));
    if ((certificate == null) != (key == null)) {
      throw new WrongSetting(
          "capi.postgres.tls.certificate and capi.postgres.tls.key must be set together:"
              + " set both, or neither to use no client certificate.");
    }
    String inUrl = parameters.remove("sslmode");
    TlsMode mode =
        set.apply(PREFIX + "tls.mode")
            .map(name -> TlsMode.of(name, "capi.postgres.tls.mode"))
            .or(() ->
                Optional.ofNullable(inUrl)
                    .map(name -> TlsMode.of(name, "sslmode of capi.postgres.url")))
            .orElse(TlsMode.VERIFY_FULL);
    if (mode == TlsMode.DISABLE && (ca != null || certificate != null)) {
      throw new WrongSetting(
          "capi.postgres.tls.mode is disable, which does not use the files of"
              + " capi.postgres.tls.*: set it to verify-full, or remove those settings.");
    }
    for (String schema : new String[] {"search_path", "currentSchema"}) {
      if (parameters.containsKey(schema)) {
        throw new WrongSetting(
            "capi.postgres.url must not have the parameter %s; set the schema with capi.postgres.schema."
                .formatted(schema));
      }
    }
    String username =
        set.apply(PREFIX + "username").orElse(address.user() == null ? "postgres" : address.user());
    return new DatabaseSettings(
        address,
        username,
        password(set, address),
        // As libpq does: who names an authority wants it asked.
        mode == TlsMode.REQUIRE && ca != null ? TlsMode.VERIFY_CA : mode,
        ca,
        certificate,
        key,
        set.apply(PREFIX + "schema").orElse("public"),
        callTimeout,
        Map.copyOf(parameters));
  }

  private static Supplier<String> password(
      Function<String, Optional<String>> set, DatabaseAddress address) {
    Optional<String> password = set.apply(PREFIX + "password");
    Path file = file(set, PREFIX + "password-file", null);
    if (file == null) {
      String fixed = password.orElse(address.password() == null ? "postgres" : address.password());
      return () -> fixed;
    }
    if (password.isPresent()) {
      throw new WrongSetting(
          "capi.postgres.password-file and capi.postgres.password are both set: keep one.");
    }
    return () -> read(file, PREFIX + "password-file");
  }

  private static Path file(Function<String, Optional<String>> set, String key, String inUrl) {
    Path file = set.apply(key).or(() -> Optional.ofNullable(inUrl)).map(Path::of).orElse(null);
    if (file != null) {
      read(file, key);
    }
    return file;
  }

  private static String read(Path file, String key) {
    try {
      return TextFiles.read(file).strip();
    } catch (IOException e) {
      throw new WrongSetting("%s: cannot read %s (%s).".formatted(key, file, PlainWords.of(e)), e);
    }
  }

  /** The statements that begin a session. Not start-up parameters: PgBouncer refuses those. */
  public String preparation() {
    StringBuilder sql = new StringBuilder("set search_path to " + identifier(schema));
    // The server must not keep the locks of a process that is gone, or queue statements for it.
    Map<String, String> all = new LinkedHashMap<>();
    all.put("idle_in_transaction_session_timeout", callTimeout.toMillis() + "ms");
    all.put("lock_timeout", callTimeout.toMillis() + "ms");
    all.put("tcp_keepalives_idle", Integer.toString(KEEPALIVE_AFTER));
    all.put("tcp_keepalives_interval", Integer.toString(KEEPALIVE_EVERY));
    all.put("tcp_keepalives_count", Integer.toString(KEEPALIVES));
    all.putAll(session);
    all.forEach((name, value) ->
        sql.append("; set ")
            .append(identifier(name))
            .append(" to '")
            .append(value.replace("'", "''"))
            .append('\''));
    return sql + "; " + REQUIRE_PRIMARY;
  }

  private static String identifier(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** Leaves the password out. */
  @Override
  public String toString() {
    return "%s as %s, %s".formatted(address, username, mode.text());
  }
}
