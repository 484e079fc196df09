package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.WrongSetting;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.security.oauthbearer.JwtRetrieverException;

/** Finds the setting that causes a failure of Kafka's client. */
public final class KafkaRefusal {
  private static final Pattern UNRESOLVED =
      Pattern.compile("No resolvable bootstrap urls|Unknown host in bootstrap");
  private static final Pattern NO_ANSWER =
      Pattern.compile(
          "java\\.net\\.(Connect|NoRouteToHost|Socket|SocketTimeout|UnknownHost)Exception"
              + "|Remote host terminated|Unable to tunnel.* 50\\d|The unexpected response code");

  private KafkaRefusal() {}

  /**
   * Words the outages that Kafka's client reports with the types of wrong settings. Only their
   * messages differ. A failed login has its cause only as text.
   */
  static Optional<String> describeOutage(Throwable failure, Map<String, ?> client) {
    boolean login = false;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String text = cause.toString();
      login |= cause instanceof JwtRetrieverException || cause instanceof LoginException;
      if (login && NO_ANSWER.matcher(text).find()) {
        return Optional.of("The server at capi.kafka.oauth.token-endpoint does not answer");
      }
      if (cause instanceof ConfigException && UNRESOLVED.matcher(text).find()) {
        return Optional.of(
            "The name in capi.kafka.bootstrap-servers=%s does not resolve"
                .formatted(client.get("bootstrap.servers")));
      }
      if (cause instanceof InvalidReplicationFactorException && text.contains("currently fenced")) {
        return Optional.of("The Kafka brokers are starting");
      }
    }
    return Optional.empty();
  }

  /**
   * @param client properties of the client
   * @return null when trying again may help
   */
  public static WrongSetting explain(Throwable failure, Map<String, ?> client) {
    if (describeOutage(failure, client).isPresent()) {
      return null;
    }
    String servers = "Kafka at " + client.get("bootstrap.servers");
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof WrongSetting wrong) {
        return wrong;
      }
      String sentence = sentence(cause, servers, client);
      if (sentence != null) {
        return new WrongSetting(sentence, failure);
      }
    }
    return null;
  }

  private static String sentence(Throwable cause, String servers, Map<String, ?> client) {
    if (cause instanceof UnsupportedSaslMechanismException) {
      return "%s does not accept capi.kafka.sasl.mechanism=%s: %s"
          .formatted(servers, client.get("sasl.mechanism"), cause.getMessage());
    }
    if (cause instanceof SaslAuthenticationException) {
      return ("%s rejects the user in capi.kafka.username: %s."
              + " Check that setting, capi.kafka.password-file and capi.kafka.sasl.mechanism.")
          .formatted(servers, withoutStop(cause));
    }
    if (cause instanceof JwtRetrieverException || cause instanceof LoginException) {
      return ("capi.kafka.oauth.token-endpoint did not issue a token (%s)."
              + " Check the address, capi.kafka.username and capi.kafka.password-file.")
          .formatted(innermost(cause));
    }
    if (cause instanceof SslAuthenticationException || cause instanceof SSLException) {
      return tls(innermost(cause), servers, client);
    }
    if (cause instanceof AuthorizationException) {
      return "An ACL is missing: %s does not permit %s. Check capi.kafka.prefix, and grant the ACLs that this command lists: capi topics"
          .formatted(servers, describeDenied(cause));
    }
    if (TopicCreation.isRejectedSetting(cause)) {
      return ("%s rejects the settings of a topic: %s."
              + " Change the broker's policy, or create the topics yourself with settings that the"
              + " broker accepts. To list the topics: capi topics")
          .formatted(servers, withoutStop(cause));
    }
    if (cause instanceof InvalidReplicationFactorException) {
      return "%s has fewer brokers than capi.kafka.replication requires: %s"
          .formatted(servers, cause.getMessage());
    }
    if (cause instanceof ConfigException) {
      return "The Kafka client rejects its settings (capi.kafka.*, kafka.*): " + cause.getMessage();
    }
    return null;
  }

  /** Whether the cause of a failure is a missing ACL. */
  public static boolean isDenied(Throwable failure) {
    return failure instanceof AuthorizationException
        || (failure.getCause() != null && isDenied(failure.getCause()));
  }

  private static String describeDenied(Throwable cause) {
    if (cause instanceof TopicAuthorizationException denied
        && !denied.unauthorizedTopics().isEmpty()) {
      return "the use of the topic " + new TreeSet<>(denied.unauthorizedTopics()).first();
    }
    if (cause instanceof GroupAuthorizationException denied && denied.groupId() != null) {
      return "the use of the consumer group " + denied.groupId();
    }
    return "a request (%s)".formatted(withoutStop(cause));
  }

  /** Kafka's client has one exception for all TLS failures, so its words choose the advice. */
  private static String tls(String reason, String servers, Map<String, ?> client) {
    if (reason.contains("certification path") || reason.contains("PKIX")) {
      return ("%s presents a certificate that is not signed by a trusted CA."
              + " Set capi.kafka.tls.ca to the PEM file with the CA certificate.")
          .formatted(servers);
    }
    if (reason.contains("No subject alternative") || reason.contains("No name matching")) {
      return ("%s presents a certificate that does not match the host name (%s)."
              + " Use one of the certificate's names in capi.kafka.bootstrap-servers, and in the"
              + " broker's advertised.listeners.")
          .formatted(servers, reason);
    }
    if (reason.contains("unrecognized SSL message") || reason.contains("not an SSL/TLS record")) {
      return ("%s does not speak TLS on that port."
              + " Use its TLS port in capi.kafka.bootstrap-servers, or change"
              + " capi.kafka.security-protocol, which is %s.")
          .formatted(servers, client.get("security.protocol"));
    }
    if (reason.contains("fatal alert")) {
      return client.containsKey("ssl.keystore.type")
          ? ("%s rejects the client certificate in capi.kafka.tls.certificate (%s)."
                  + " The certificate must be signed by a CA that the broker trusts.")
              .formatted(servers, reason)
          : "%s requires a client certificate (%s). Set capi.kafka.tls.certificate and capi.kafka.tls.key."
              .formatted(servers, reason);
    }
    return "%s: TLS failed (%s). Check capi.kafka.tls.ca, capi.kafka.tls.certificate and capi.kafka.tls.key."
        .formatted(servers, reason);
  }

  private static String innermost(Throwable failure) {
    Throwable last = failure;
    while (last.getCause() != null) {
      last = last.getCause();
    }
    return String.valueOf(last.getMessage());
  }

  private static String withoutStop(Throwable failure) {
    return String.valueOf(failure.getMessage()).replaceAll("\\.$", "");
  }
}
