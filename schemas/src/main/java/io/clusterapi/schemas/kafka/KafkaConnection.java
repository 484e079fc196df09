package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.WrongSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns {@code capi.kafka.*} settings into properties of Kafka clients. All consumers, producers
 * and Admin clients of a process use them.
 */
public final class KafkaConnection {
  private static final String PREFIX = "capi.kafka.";
  private static final String MODULES = "org.apache.kafka.common.security.";

  /** Kafka's client calls no token endpoint without this property. */
  private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

  private static final List<String> PROTOCOLS =
      List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
  private static final List<String> MECHANISMS =
      List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", "OAUTHBEARER");

  private final Function<String, Optional<String>> settings;
  private final FileText files;
  private final Map<String, String> properties = new LinkedHashMap<>();

  private KafkaConnection(Function<String, Optional<String>> settings, FileText files) {
    this.settings = settings;
    this.files = files;
  }

  /**
   * The properties of a client.
   *
   * @param settings returns the value of a key; empty when it is not set
   * @throws WrongSetting when a setting is invalid
   */
  public static Map<String, String> properties(
      FileText files, Function<String, Optional<String>> settings) {
    KafkaConnection connection = new KafkaConnection(settings, files);
    connection.build();
    return connection.properties;
  }

  private void build() {
    KafkaPrefix names = KafkaPrefix.read(settings);
    if (!names.isEmpty()) {
      properties.put(KafkaPrefix.SETTING, names.value());
    }
    get(PREFIX + "bootstrap-servers")
        .ifPresent(servers -> properties.put("bootstrap.servers", servers));
    Optional<String> ca = get(PREFIX + "tls.ca");
    Optional<String> certificate = get(PREFIX + "tls.certificate");
    Optional<String> key = get(PREFIX + "tls.key");
    Optional<String> username = get(PREFIX + "username");
    boolean encrypted = Stream.of(ca, certificate, key).anyMatch(Optional::isPresent);
    Optional<String> protocol = protocol(encrypted, username.isPresent());
    if (protocol.isEmpty()) {
      return;
    }
    properties.put("security.protocol", protocol.get());
    ca.ifPresent(file -> trust(read("tls.ca", file)));
    if (certificate.isPresent() != key.isPresent()) {
      throw new WrongSetting(
          ("%stls.certificate and %stls.key must be set together: set both, or neither to use no"
                  + " client certificate.")
              .formatted(PREFIX, PREFIX));
    }
    if (certificate.isPresent()) {
      properties.put("ssl.keystore.type", "PEM");
      properties.put(
          "ssl.keystore.certificate.chain", read("tls.certificate", certificate.get()) + "\n");
      properties.put(
          "ssl.keystore.key", PemKey.pkcs8(read("tls.key", key.get()), PREFIX + "tls.key"));
    }
    if (protocol.get().startsWith("SASL")) {
      authenticate(
          username.orElseThrow(() ->
              new WrongSetting(
                  "%ssecurity-protocol is %s, which needs a user: set %susername and %spassword-file."
                      .formatted(PREFIX, protocol.get(), PREFIX, PREFIX))));
    }
  }

  /**
   * The declared protocol, else the one that the other settings require; empty when they require
   * none.
   */
  private Optional<String> protocol(boolean encrypted, boolean user) {
    Optional<String> set = get(PREFIX + "security-protocol").map(KafkaConnection::upper);
    if (set.isEmpty()) {
      return user ? Optional.of("SASL_SSL") : encrypted ? Optional.of("SSL") : Optional.empty();
    }
    requireOneOf("security-protocol", set.get(), PROTOCOLS);
    if (encrypted && !set.get().endsWith("SSL")) {
      throw new WrongSetting(
          ("%ssecurity-protocol is %s, so the %stls.* settings would be ignored: set the protocol"
                  + " to %s, or remove the TLS settings.")
              .formatted(PREFIX, set.get(), PREFIX, user ? "SASL_SSL" : "SSL"));
    }
    if (user && !set.get().startsWith("SASL")) {
      throw new WrongSetting(
          ("%ssecurity-protocol is %s, so %susername would be ignored: set the protocol to"
                  + " SASL_SSL, or remove the username setting.")
              .formatted(PREFIX, set.get(), PREFIX));
    }
    return set;
  }

  private void trust(String certificates) {
    properties.put("ssl.truststore.type", "PEM");
    properties.put("ssl.truststore.certificates", certificates + "\n");
  }

  private void authenticate(String username) {
    String mechanism =
        get(PREFIX + "sasl.mechanism").map(KafkaConnection::upper).orElse("SCRAM-SHA-512");
    requireOneOf("sasl.mechanism", mechanism, MECHANISMS);
    String password = password();
    properties.put("sasl.mechanism", mechanism);
    if (mechanism.equals("OAUTHBEARER")) {
      tokens(username, password);
      return;
    }
    String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
    properties.put(
        "sasl.jaas.config",
        "%s%s required username=%s password=%s;"
            .formatted(MODULES, module, quoted(username), quoted(password)));
  }

  private void tokens(String client, String secret) {
    String endpoint =
        get(PREFIX + "oauth.token-endpoint")
            .orElseThrow(() ->
                new WrongSetting(
                    "%ssasl.mechanism is OAUTHBEARER: set %soauth.token-endpoint to the URL that issues tokens."
                        .formatted(PREFIX, PREFIX)));
    allow(endpoint);
    properties.put("sasl.oauthbearer.token.endpoint.url", endpoint);
    properties.put("sasl.oauthbearer.client.credentials.client.id", client);
    properties.put("sasl.oauthbearer.client.credentials.client.secret", secret);
    get(PREFIX + "oauth.scope").ifPresent(scope -> properties.put("sasl.oauthbearer.scope", scope));
    properties.put(
        "sasl.login.callback.handler.class",
        MODULES + "oauthbearer.OAuthBearerLoginCallbackHandler");
    String trusted =
        get(PREFIX + "oauth.ca")
            .map(file -> {
              read("oauth.ca", file);
              return " ssl.truststore.type=\"PEM\" ssl.truststore.location=" + quoted(file);
            })
            .orElse("");
    properties.put(
        "sasl.jaas.config",
        MODULES + "oauthbearer.OAuthBearerLoginModule required" + trusted + ";");
  }

  private static synchronized void allow(String endpoint) {
    String allowed = System.getProperty(ALLOWED_URLS, "");
    if (!Arrays.asList(allowed.split(",")).contains(endpoint)) {
      System.setProperty(ALLOWED_URLS, allowed.isEmpty() ? endpoint : allowed + "," + endpoint);
    }
  }

  private String password() {
    Optional<String> file = get(PREFIX + "password-file");
    Optional<String> password = get(PREFIX + "password");
    if (file.isPresent() && password.isPresent()) {
      throw new WrongSetting(
          "%spassword-file and %spassword are both set: keep one.".formatted(PREFIX, PREFIX));
    }
    return file.map(path -> read("password-file", path))
        .or(() -> password)
        .orElseThrow(() ->
            new WrongSetting(
                "%susername is set without a password: set %spassword-file."
                    .formatted(PREFIX, PREFIX)));
  }

  private Optional<String> get(String key) {
    return settings.apply(key).map(String::strip).filter(value -> !value.isEmpty());
  }

  private String read(String key, String file) {
    try {
      String text = files.read(Path.of(file)).strip();
      if (text.isEmpty()) {
        throw new WrongSetting("%s%s: %s is empty.".formatted(PREFIX, key, file));
      }
      return text;
    } catch (IOException e) {
      throw PemFiles.unreadable(PREFIX + key, Path.of(file), e);
    }
  }

  private static void requireOneOf(String key, String value, List<String> known) {
    if (!known.contains(value)) {
      throw new WrongSetting(
          "%s%s is %s; it must be one of %s."
              .formatted(PREFIX, key, value, String.join(", ", known)));
    }
  }

  private static String upper(String text) {
    return text.toUpperCase(Locale.ROOT);
  }

  /** Quotes a text for Kafka's configuration of login modules. */
  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
