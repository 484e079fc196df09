package io.clusterapi.schemas.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.clusterapi.schemas.WrongSetting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;

/** Only a wrong setting ends a service. It waits for a server that it cannot reach yet. */
class KafkaRefusalTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Java finds no address for this host, and asks no name server. */
  private static final String UNKNOWN = "[::1%nowhere]:9092";

  @Test
  void aNameThatDoesNotResolveIsAnOutage() {
    for (String lookup : List.of("use_all_dns_ips", "resolve_canonical_bootstrap_servers_only")) {
      KafkaSetup setup = setUp(Map.of("bootstrap.servers", UNKNOWN, "client.dns.lookup", lookup));
      assertThatThrownBy(() -> setup.run(TIMEOUT))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining("does not resolve");
      assertThat(setup.findObstacle()).isPresent();
    }
  }

  @Test
  void anAddressWithoutAPortIsAWrongSetting() {
    assertThatThrownBy(() -> setUp(Map.of("bootstrap.servers", "127.0.0.1")).run(TIMEOUT))
        .isInstanceOf(WrongSetting.class);
  }

  /** A new leader joins its consumer groups only after this step. */
  @Test
  void aTakeoverGoesOnWithoutTheName() {
    assertThatCode(() -> setUp(Map.of("bootstrap.servers", UNKNOWN)).takePlaces(TIMEOUT))
        .doesNotThrowAnyException();
  }

  @Test
  void aRejectedTopicSettingAndAMissingAclAreNoOutage() {
    for (Exception rejection :
        List.of(
            new InvalidConfigurationException("Unsupported: delete.retention.ms"),
            new PolicyViolationException("Unsupported: delete.retention.ms"))) {
      assertThat(KafkaRefusal.explain(rejection, Map.of()))
          .hasMessageContainingAll("rejects the settings of a topic", "delete.retention.ms");
    }
    assertThat(KafkaRefusal.explain(GroupAuthorizationException.forGroupId("a.gateway"), Map.of()))
        .hasMessageContainingAll("An ACL is missing", "consumer group a.gateway");
  }

  @Test
  void brokersThatStillStartAreAnOutage() {
    var fenced =
        new InvalidReplicationFactorException(
            "Unable to replicate the partition 3 time(s): All brokers are currently fenced.");
    assertThat(KafkaRefusal.explain(fenced, Map.of())).isNull();
  }

  @Test
  void anIssuerOfTokensIsAwayUnlessItRefuses() throws IOException {
    HttpServer issuer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(
                Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), 2);
            exchange.getResponseBody().write(new byte[] {'{', '}'});
          }
        });
    issuer.start();
    String address = "127.0.0.1:" + issuer.getAddress().getPort();
    try {
      assertThatThrownBy(() -> signIn(address, 403)).isInstanceOf(WrongSetting.class);
      assertThatThrownBy(() -> signIn(address, 503)).isInstanceOf(TimeoutException.class);
    } finally {
      issuer.stop(0);
    }
    assertThatThrownBy(() -> signIn(address, 200))
        .isInstanceOf(TimeoutException.class)
        .hasMessageContaining("capi.kafka.oauth.token-endpoint");
  }

  private static void signIn(String address, int status) throws Exception {
    Map<String, String> settings =
        Map.of(
            "capi.kafka.bootstrap-servers", address,
            "capi.kafka.sasl.mechanism", "OAUTHBEARER",
            "capi.kafka.username", "capi",
            "capi.kafka.password", "secret",
            "capi.kafka.oauth.token-endpoint", "http://" + address + "/" + status);
    Map<String, String> client =
        new HashMap<>(
            KafkaConnection.properties(
                Files::readString, key -> Optional.ofNullable(settings.get(key))));
    client.put("sasl.login.retry.backoff.max.ms", "200");
    setUp(client).run(TIMEOUT);
  }

  private static KafkaSetup setUp(Map<String, String> client) {
    return new KafkaSetup(client, 1, (short) -1, List.of("group"));
  }
}
