package io.clusterapi.local;

import io.clusterapi.embedded.BrokerSecurity;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.local.access.AccessSettings;
import io.clusterapi.local.access.CertificateFiles;
import io.clusterapi.local.access.TopicEndpoint;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.text.TextFiles;
import java.net.URI;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** How the services, the launcher and topic users reach a stack's embedded broker (ADR 0086). */
public record BrokerAccess(Options options) {
  public static final String FLUSH = "capi.local.kafka.flush-each-write";

  /** Whether the services use the embedded broker. */
  public boolean isEmbedded() {
    String own = "(127\\.0\\.0\\.1|localhost):" + options.ports().get(Component.KAFKA);
    String chosen =
        options.serviceSettings().getOrDefault("capi.kafka.bootstrap-servers", "").strip();
    return options.components().contains(Component.KAFKA)
        && (chosen.isEmpty() || chosen.matches(own));
  }

  /** Whether the broker was started with logins. The settings may have changed since. */
  public boolean requiresLogin() {
    return EmbeddedKafka.requiresLogin(options.state().data(Component.KAFKA));
  }

  /** What the user's own clients must change, if the broker's next start closes it to them. */
  public Optional<String> findSwitchToLogins() {
    boolean wasOpen = Files.isDirectory(options.state().data(Component.KAFKA)) && !requiresLogin();
    return wasOpen && isEmbedded() && options.access().secure()
        ? Optional.of(
            "Kafka and the metrics will require credentials. Create a user for each of your own"
                + " Kafka clients with ./capi topic-user create, and run ./capi prometheus config for Prometheus.")
        : Optional.empty();
  }

  /** The launcher's client properties for the running broker, by Kafka's own keys. */
  public Map<String, String> client(String address) {
    Map<String, String> set = new HashMap<>(requiresLogin() ? login() : Map.of());
    set.put(ExternalServers.BROKERS, address);
    set.put(KafkaPrefix.SETTING, new ExternalServers(options).kafkaPrefix().value());
    return KafkaConnection.properties(TextFiles::read, key -> Optional.ofNullable(set.get(key)));
  }

  /** The {@code capi.kafka.*} settings of the superuser. */
  public Map<String, String> login() {
    return Map.of(
        "capi.kafka.security-protocol",
        "SASL_PLAINTEXT",
        "capi.kafka.sasl.mechanism",
        BrokerSecurity.SUPERUSER_MECHANISM,
        "capi.kafka.username",
        BrokerSecurity.SUPERUSER,
        "capi.kafka.password-file",
        options.state().kafkaPassword().toString());
  }

  Map<String, String> serviceSettings() {
    return options.access().secure() && isEmbedded() ? login() : Map.of();
  }

  Optional<BrokerSecurity> security() {
    if (!options.access().secure()) {
      return Optional.empty();
    }
    CertificateFiles files =
        suppliedCertificate().orElseGet(new GatewayAccess(options)::ownCertificate);
    return Optional.of(
        new BrokerSecurity(
            ManagementPki.secret(options.state().kafkaPassword()),
            options
                .access()
                .kafkaAddress()
                .map(address ->
                    new BrokerSecurity.ExternalListener(
                        "",
                        address.getHost(),
                        address.getPort(),
                        files.certificate(),
                        files.key()))));
  }

  /**
   * A submitted manifest exists only in Kafka, so no recovery could restore it after a power cut.
   */
  Map<String, String> durability() {
    return options.launcher().find(FLUSH).map(Boolean::parseBoolean).orElse(false)
        ? Map.of("log.flush.interval.messages", "1")
        : Map.of();
  }

  /** The external listener, or else the one on loopback. */
  public TopicEndpoint endpoint() {
    GatewayAccess gateway = new GatewayAccess(options);
    return options
        .access()
        .kafkaAddress()
        .map(address ->
            new TopicEndpoint(
                address.getAuthority(),
                true,
                suppliedCertificate().isPresent()
                    ? gateway.clientCa()
                    : Optional.of(gateway.ownCa())))
        .orElse(
            new TopicEndpoint(
                "127.0.0.1:" + options.ports().get(Component.KAFKA), false, Optional.empty()));
  }

  /** The broker shares the gateway's certificate if clients call both by the same name. */
  private Optional<CertificateFiles> suppliedCertificate() {
    AccessSettings access = options.access();
    boolean sameHost =
        access.kafkaAddress().map(URI::getHost).equals(access.externalUrl().map(URI::getHost));
    return new GatewayAccess(options)
        .suppliedCertificate()
        .filter(_ -> sameHost && !access.isBehindProxy());
  }
}
