package io.clusterapi.local;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.postgres.DatabaseSettings;
import io.clusterapi.postgres.JdbcConnector;
import io.clusterapi.postgres.TlsMode;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.text.TextFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The user's own PostgreSQL and Kafka, as the services reach them. */
public record ExternalServers(Options options) {
  public static final String POSTGRES_URL = "capi.postgres.url";
  public static final String BROKERS = "capi.kafka.bootstrap-servers";
  private static final String USERNAME = "capi.postgres.username";
  private static final String PASSWORD = "capi.postgres.password";
  private static final String PASSWORD_FILE = "capi.postgres.password-file";
  private static final String TLS_MODE = "capi.postgres.tls.mode";
  private static final Pattern LOOPBACK_DATABASE =
      Pattern.compile("[a-z:]+//(?:[^/]*@)?(?:127\\.0\\.0\\.1|localhost)(?::(\\d+))?/.*");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^:}]+)(?::([^}]*))?}");
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

  /** The options without the embedded servers that the settings replace. */
  Options withoutReplacedServers() {
    Set<Component> kept = new TreeSet<>(options.components());
    if (!usesEmbeddedDatabase()) {
      kept.remove(Component.POSTGRES);
    }
    String embedded = "(127\\.0\\.0\\.1|localhost):" + options.ports().get(Component.KAFKA);
    if (brokers().filter(servers -> !servers.matches(embedded)).isPresent()) {
      kept.remove(Component.KAFKA);
    }
    return options.withComponents(kept);
  }

  private boolean usesEmbeddedDatabase() {
    return inFile(POSTGRES_URL).map(this::leadsToEmbeddedDatabase).orElse(true);
  }

  /** A local address without a login is a pooler in front of the embedded server. */
  private boolean leadsToEmbeddedDatabase(String url) {
    Matcher local = LOOPBACK_DATABASE.matcher(url);
    return local.matches()
        && (options.ports().get(Component.POSTGRES).toString().equals(local.group(1))
            || (local.group(1) != null
                && !local.group(1).equals("5432")
                && !hasOwnUser()
                && !hasOwnPassword()));
  }

  public boolean hasPostgres() {
    return !options.components().contains(Component.POSTGRES) && inFile(POSTGRES_URL).isPresent();
  }

  public boolean hasKafka() {
    return !options.components().contains(Component.KAFKA) && brokers().isPresent();
  }

  /** Whether the state directory has the data of both servers. */
  public boolean isAllEmbedded() {
    return !hasPostgres() && !hasKafka();
  }

  /** The launcher's user and password, as far as the user has set none. */
  Map<String, String> defaultLogin() {
    Map<String, String> login = new TreeMap<>();
    if (!hasPostgres() || !hasOwnUser()) {
      login.put(USERNAME, "capi");
    }
    Path generated = options.state().postgresPassword();
    boolean own = hasPostgres() ? hasOwnPassword() : inFile(PASSWORD_FILE).isPresent();
    if (!own && Files.exists(generated)) {
      login.put(PASSWORD, ManagementPki.secret(generated));
    }
    return login;
  }

  /** The embedded server is on loopback and has no TLS. A pooler in front of it may have TLS. */
  Map<String, String> defaultTlsMode() {
    boolean chosen =
        find(TLS_MODE).or(() -> find("capi.postgres.tls.ca")).isPresent()
            || inFile(POSTGRES_URL).orElse("").matches(".*[?&]ssl(mode|rootcert)=.*");
    return usesEmbeddedDatabase() && !chosen ? Map.of(TLS_MODE, TlsMode.PREFER.text()) : Map.of();
  }

  /** Connects to the external database. */
  public JdbcConnector postgres() {
    Map<String, String> login = defaultLogin();
    try {
      return new JdbcConnector(
          DatabaseSettings.of(
              key -> find(key).or(() -> Optional.ofNullable(login.get(key))), CALL_TIMEOUT));
    } catch (WrongSetting e) {
      throw new Failure(e.getMessage(), "");
    }
  }

  /** The properties of a client of the external Kafka. */
  public Map<String, String> kafka() {
    try {
      Map<String, String> client =
          new TreeMap<>(KafkaConnection.properties(TextFiles::read, this::find));
      options.serviceSettings().keySet().stream()
          .filter(key -> key.startsWith("kafka."))
          .forEach(key ->
              find(key).ifPresent(value -> client.put(key.substring("kafka.".length()), value)));
      return client;
    } catch (WrongSetting e) {
      throw new Failure(e.getMessage(), "");
    }
  }

  /** The prefix of the topics, which applies to the embedded broker too. */
  public KafkaPrefix kafkaPrefix() {
    try {
      return KafkaPrefix.read(this::find);
    } catch (WrongSetting e) {
      throw new Failure(e.getMessage(), "");
    }
  }

  private Optional<String> brokers() {
    return inFile("kafka.bootstrap.servers").or(() -> inFile(BROKERS));
  }

  private boolean hasOwnUser() {
    return find(USERNAME).isPresent() || inFile(POSTGRES_URL).orElse("").matches("[^/]*//[^/]+@.*");
  }

  private boolean hasOwnPassword() {
    return find(PASSWORD).isPresent()
        || find(PASSWORD_FILE).isPresent()
        || inFile(POSTGRES_URL).orElse("").matches("[^/]*//[^/]+:[^/]*@.*");
  }

  /** A setting as the services get it, from the file or the environment. */
  public Optional<String> find(String key) {
    return inFile(key).or(() -> inEnvironment(key));
  }

  /** Resolves references such as {@code ${NAME:default}}, as a service does. */
  private Optional<String> inFile(String key) {
    return Optional.ofNullable(options.serviceSettings().get(key))
        .map(value ->
            REFERENCE
                .matcher(value)
                .replaceAll(found -> Matcher.quoteReplacement(resolve(found)))
                .strip())
        .filter(value -> !value.isEmpty());
  }

  private String resolve(MatchResult reference) {
    String name = reference.group(1);
    return Optional.ofNullable(options.serviceSettings().get(name))
        .or(() -> inEnvironment(name))
        .orElse(Objects.requireNonNullElse(reference.group(2), reference.group()));
  }

  private static Optional<String> inEnvironment(String key) {
    return Optional.ofNullable(System.getenv(LocalSettings.variable(key)))
        .filter(value -> !value.isBlank());
  }
}
