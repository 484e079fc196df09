package io.clusterapi.e2e.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.CertificateAuthority.Issued;
import io.clusterapi.certificates.CertificateAuthority.Use;
import io.clusterapi.certificates.Tls;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/**
 * An admission webhook. At {@code /Mutating} it names the user in an annotation. At other paths it
 * refuses an object that is named big or has a size.
 */
final class Webhook implements AutoCloseable {
  private final CertificateAuthority authority =
      CertificateAuthority.create("webhooks", Instant.now());
  private final HttpsServer server;

  /**
   * @param address where it listens
   * @param name the only name in its certificate
   */
  Webhook(String address, String name) throws IOException {
    Issued issued =
        authority.issue("CN=webhook", Use.SERVER, List.of(name), Duration.ofDays(1), Instant.now());
    server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            Tls.context(authority.certificatePem(), issued.certificate(), issued.key())));
    server.createContext("/", Webhook::review);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  String caBundle() {
    return encode(authority.certificatePem());
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private static void review(HttpExchange exchange) throws IOException {
    ObjectNode review =
        (ObjectNode) Mapper.json().readTree(exchange.getRequestBody().readAllBytes());
    JsonNode request = review.remove("request");
    ObjectNode response =
        review.putObject("response").put("uid", request.path("uid").asText()).put("allowed", true);
    if (exchange.getRequestURI().getPath().equals("/Mutating")) {
      String patch =
          "[{\"op\": \"add\", \"path\": \"/metadata/annotations\", \"value\": {\"owner\": %s}}]";
      response
          .put("patchType", "JSONPatch")
          .put("patch", encode(patch.formatted(request.at("/userInfo/username"))));
    } else if (request.path("name").asText().equals("big")
        || request.at("/object/metadata/labels").has("size")) {
      response.put("allowed", false).putObject("status").put("message", "too big");
    }
    byte[] body = Mapper.toBytes(review);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
