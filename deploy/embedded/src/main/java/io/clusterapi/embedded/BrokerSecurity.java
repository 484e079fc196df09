package io.clusterapi.embedded;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * Requires a SCRAM login on every listener of the broker, and enforces ACLs. The superuser is not
 * stored with the data, so the same data opens with and without it (ADR 0086).
 *
 * @param password of the superuser, who can log in only on loopback
 */
public record BrokerSecurity(String password, Optional<ExternalListener> external) {
  public static final String SUPERUSER = "capi";
  public static final String SUPERUSER_MECHANISM = "SCRAM-SHA-256";

  /** The mechanism of the users that Kafka stores. */
  public static final String USER_MECHANISM = "SCRAM-SHA-512";

  private static final String MODULE =
      "org.apache.kafka.common.security.scram.ScramLoginModule required";
  private static final String PLUGINS = "io.clusterapi.embedded.broker.";

  /**
   * A TLS listener for other hosts.
   *
   * @param bindAddress empty for all addresses
   * @param host the name that clients call
   * @param certificate a PEM file, which is read again when it changes
   */
  public record ExternalListener(
      String bindAddress, String host, int port, Path certificate, Path key) {}

  /** Changes the properties of a broker with the listeners CLIENTS and CONTROLLER. */
  void applyTo(Properties broker) {
    broker.put(
        "listener.security.protocol.map",
        "CLIENTS:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT,EXTERNAL:SASL_SSL");
    broker.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    broker.put("super.users", "User:" + SUPERUSER);
    broker.put("sasl.enabled.mechanisms", SUPERUSER_MECHANISM);
    broker.put("sasl.mechanism.inter.broker.protocol", SUPERUSER_MECHANISM);
    broker.put("sasl.mechanism.controller.protocol", SUPERUSER_MECHANISM);
    // Each connection could otherwise reserve 512 KiB of the heap before its login.
    broker.put("sasl.server.max.receive.size", "16384");
    String login =
        "%s username=\"%s\" password=\"%s\";"
            .formatted(MODULE, SUPERUSER, password.replace("\\", "\\\\").replace("\"", "\\\""));
    for (String listener : List.of("clients", "controller")) {
      String prefix = "listener.name." + listener + ".scram-sha-256.sasl.";
      broker.put(prefix + "jaas.config", login);
      broker.put(prefix + "server.callback.handler.class", PLUGINS + "SuperuserCredential");
    }
    broker.put(
        "listener.name.clients.sasl.enabled.mechanisms",
        SUPERUSER_MECHANISM + "," + USER_MECHANISM);
    broker.put("listener.name.clients.scram-sha-512.sasl.jaas.config", MODULE + ";");
    external.ifPresent(listener -> add(listener, broker));
  }

  private static void add(ExternalListener listener, Properties broker) {
    String entry = "%s,EXTERNAL://%s:%d";
    broker.put(
        "listeners",
        entry.formatted(broker.get("listeners"), listener.bindAddress(), listener.port()));
    broker.put(
        "advertised.listeners",
        entry.formatted(broker.get("advertised.listeners"), listener.host(), listener.port()));
    String prefix = "listener.name.external.";
    broker.put(prefix + "sasl.enabled.mechanisms", USER_MECHANISM);
    broker.put(prefix + "scram-sha-512.sasl.jaas.config", MODULE + ";");
    broker.put(prefix + "ssl.engine.factory.class", PLUGINS + "ReloadingSslEngines");
    // Other hosts must not use up the memory that the services need.
    broker.put(prefix + "max.connections", "500");
    broker.put("external.certificate.file", listener.certificate().toString());
    broker.put("external.key.file", listener.key().toString());
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "BrokerSecurity[" + external + "]";
  }
}
