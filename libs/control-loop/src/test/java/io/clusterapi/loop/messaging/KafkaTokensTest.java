package io.clusterapi.loop.messaging;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.clusterapi.embedded.ClientListener;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.schemas.kafka.KafkaSetup;
import io.clusterapi.text.TextFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that takes tokens, and who gives them out to a client that shows its secret. */
@Tag("ci")
class KafkaTokensTest {

  @TempDir private Path folder;

  private HttpServer issuer;
  private KeyPair keys;
  private EmbeddedKafka kafka;

  @BeforeEach
  void start() throws Exception {
    KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
    rsa.initialize(2048);
    keys = rsa.generateKeyPair();
    issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    answer("/keys", _ -> 200, () -> publicKeys());
    String right = "Basic " + base64("capi:a-secret".getBytes(StandardCharsets.UTF_8), false);
    answer(
        "/token",
        shown -> right.equals(shown) ? 200 : 401,
        () -> "{\"access_token\":\"%s\",\"expires_in\":600}".formatted(token()));
    issuer.start();
    String oauth = "listener.name.clients.oauthbearer.sasl.";
    kafka =
        EmbeddedKafka.start(
            KafkaSettings.in(folder)
                .with(next ->
                    next.clients(
                        new ClientListener(
                            "SASL_PLAINTEXT",
                            Map.of(
                                "sasl.enabled.mechanisms",
                                "OAUTHBEARER",
                                oauth + "jaas.config",
                                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;",
                                oauth + "server.callback.handler.class",
                                "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
                                oauth + "oauthbearer.expected.audience",
                                "kafka",
                                oauth + "oauthbearer.expected.issuer",
                                address("/"),
                                oauth + "oauthbearer.jwks.endpoint.url",
                                address("/keys")),
                            Map.of()))));
  }

  @AfterEach
  void stop() {
    issuer.stop(0);
    if (kafka != null) {
      kafka.kill();
    }
  }

  @Test
  void aClientFetchesItsTokenAndIsLetIn() throws Exception {
    assertThat(setUp("a-secret")).isPositive();

    assertThatThrownBy(() -> setUp("wrong"))
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining("capi.kafka.oauth.token-endpoint");
  }

  private int setUp(String secret) throws Exception {
    Map<String, String> settings =
        Map.of(
            "bootstrap-servers",
            kafka.bootstrapServers(),
            "security-protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "OAUTHBEARER",
            "username",
            "capi",
            "password",
            secret,
            "oauth.token-endpoint",
            address("/token"));
    Map<String, String> client =
        KafkaConnection.properties(
            TextFiles::read,
            key -> Optional.ofNullable(settings.get(key.substring("capi.kafka.".length()))));
    return new KafkaSetup(client, 1, (short) -1, List.of("test")).run(PATIENCE);
  }

  private interface Status {
    int of(String authorization);
  }

  private interface Body {
    String text() throws Exception;
  }

  private void answer(String path, Status status, Body body) {
    issuer.createContext(
        path,
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            byte[] text = body.text().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(
                status.of(exchange.getRequestHeaders().getFirst("Authorization")), text.length);
            exchange.getResponseBody().write(text);
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
  }

  private String address(String path) {
    return "http://127.0.0.1:" + issuer.getAddress().getPort() + path;
  }

  private String publicKeys() {
    RSAPublicKey key = (RSAPublicKey) keys.getPublic();
    return "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"k\",\"alg\":\"RS256\",\"use\":\"sig\",\"n\":\"%s\",\"e\":\"%s\"}]}"
        .formatted(
            base64(key.getModulus().toByteArray(), true),
            base64(key.getPublicExponent().toByteArray(), true));
  }

  private String token() throws Exception {
    long now = Instant.now().getEpochSecond();
    String signed =
        part("{\"alg\":\"RS256\",\"kid\":\"k\"}")
            + "."
            + part(
                "{\"iss\":\"%s\",\"aud\":\"kafka\",\"sub\":\"capi\",\"scope\":\"kafka\",\"iat\":%d,\"exp\":%d}"
                    .formatted(address("/"), now, now + 600));
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(keys.getPrivate());
    signature.update(signed.getBytes(StandardCharsets.UTF_8));
    return signed + "." + base64(signature.sign(), true);
  }

  private static String part(String json) {
    return base64(json.getBytes(StandardCharsets.UTF_8), true);
  }

  private static String base64(byte[] bytes, boolean url) {
    return url
        ? Base64.getUrlEncoder().withoutPadding().encodeToString(bytes)
        : Base64.getEncoder().encodeToString(bytes);
  }
}
