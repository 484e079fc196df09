package io.clusterapi.local.access;

import io.clusterapi.embedded.BrokerSecurity;
import java.util.Optional;

/**
 * Where topic users reach the broker.
 *
 * @param ca PEM; empty without TLS, or if the clients' own trust store has the CA
 */
public record TopicEndpoint(String address, boolean tls, Optional<String> ca) {
  /** The syntax of a client's configuration file. */
  public enum Format {
    kcat,
    java
  }

  /** A configuration file for a client. */
  public String clientSettings(TopicUsers.Credentials credentials, Format format) {
    TopicUsers.TopicUser user = credentials.user();
    String common =
        """
        # Keep this file private. The password cannot be shown again.
        # The names of your consumer groups must begin with "%s"
        bootstrap.servers=%s
        security.protocol=%s
        sasl.mechanism=%s
        """
            .formatted(
                user.groupPrefix(),
                address,
                tls ? "SASL_SSL" : "SASL_PLAINTEXT",
                BrokerSecurity.USER_MECHANISM);
    String topics =
        user.prefix().isEmpty()
            ? ""
            : "# The names of the topics begin with \"%s\"\n".formatted(user.prefix().add("capi."));
    return topics
        + common
        + (format == Format.kcat ? forLibrdkafka(credentials) : forJava(credentials));
  }

  private String forLibrdkafka(TopicUsers.Credentials credentials) {
    // Before version 2, librdkafka does not check the server's name by default.
    return """
    sasl.username=%s
    sasl.password=%s
    """
            .formatted(credentials.user().login(), credentials.password())
        + (tls ? "ssl.endpoint.identification.algorithm=https\n" : "")
        + (ca.isPresent()
            ? "# On the server: capi ca --topics > topics-ca.crt\nssl.ca.location=topics-ca.crt\n"
            : "");
  }

  private String forJava(TopicUsers.Credentials credentials) {
    return """
    sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
    group.id=%sdefault
    """
            .formatted(
                credentials.user().login(),
                credentials.password(),
                credentials.user().groupPrefix())
        + ca.map(pem ->
                "ssl.truststore.type=PEM\nssl.truststore.certificates="
                    + pem.replace("\n", "\\n")
                    + "\n")
            .orElse("");
  }
}
