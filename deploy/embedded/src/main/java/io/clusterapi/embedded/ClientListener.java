package io.clusterapi.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The broker's listener for clients. Its internal listeners are separate, and have no TLS.
 *
 * @param protocol Kafka's name for it: {@code PLAINTEXT}, {@code SSL}, {@code SASL_SSL} ...
 * @param properties the broker's properties for it, by Kafka's own keys
 * @param scramUsers passwords by user name, known for SCRAM-SHA-256 and SCRAM-SHA-512. They are
 *     written into a new data folder; a later start does not change them
 */
public record ClientListener(
    String protocol, Map<String, String> properties, Map<String, String> scramUsers) {
  /** Neither encrypted nor authenticated. */
  public static final ClientListener PLAINTEXT =
      new ClientListener("PLAINTEXT", Map.of(), Map.of());

  /**
   * TLS with given PEM files.
   *
   * @param clientAuthority who signs the certificates that clients must show; null when they need
   *     none
   */
  public static ClientListener tls(Path certificate, Path key, Path clientAuthority) {
    Map<String, String> properties = new TreeMap<>();
    properties.put("ssl.keystore.type", "PEM");
    properties.put("ssl.keystore.certificate.chain", text(certificate));
    properties.put("ssl.keystore.key", text(key));
    if (clientAuthority != null) {
      properties.put("ssl.truststore.type", "PEM");
      properties.put("ssl.truststore.certificates", text(clientAuthority));
      properties.put("ssl.client.auth", "required");
    }
    return new ClientListener("SSL", properties, Map.of());
  }

  /** The same for clients that show a password: SCRAM-SHA-256, SCRAM-SHA-512 or PLAIN. */
  public ClientListener withUser(String name, String password) {
    Map<String, String> all = new TreeMap<>(properties);
    all.put("sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN");
    String scram = "org.apache.kafka.common.security.scram.ScramLoginModule required;";
    all.put("listener.name.clients.scram-sha-256.sasl.jaas.config", scram);
    all.put("listener.name.clients.scram-sha-512.sasl.jaas.config", scram);
    all.put(
        "listener.name.clients.plain.sasl.jaas.config",
        "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\";"
            .formatted(name, password));
    return new ClientListener(
        protocol.equals("SSL") ? "SASL_SSL" : "SASL_PLAINTEXT", all, Map.of(name, password));
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  /** Leaves passwords and keys out. */
  @Override
  public String toString() {
    return "ClientListener[" + protocol + ", users " + scramUsers.keySet() + "]";
  }
}
