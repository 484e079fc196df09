package io.clusterapi.clusterctl.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.Tls;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Calls the gateway's routes under {@code /auth/login}, which need no kubeconfig. */
public final class LoginApi {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int MAX_ANSWER_BYTES = 1 << 20;

  private final URI server;
  private final HttpClient http;

  /** The server's certificate is not trusted, or is not valid for its address. */
  static final class Untrusted extends Failure {
    private static final long serialVersionUID = 1L;

    Untrusted(URI server, String cause) {
      super(
          "The certificate of %s is not trusted: %s.".formatted(server, cause),
          "Check the URL, or get the CA certificate from your administrator and pass it with"
              + " --certificate-authority.");
    }
  }

  /** An HTTP status with its JSON, or the missing node for another body. */
  record Answer(int code, JsonNode body) {
    String message() {
      return body.path("message").asText("the server returned HTTP " + code);
    }

    JsonNode require(String action) {
      if (code >= 300 || !body.isObject()) {
        throw new Failure("could not " + action + ": " + message(), "");
      }
      return body;
    }
  }

  LoginApi(URI server, Optional<? extends TrustManager> trust) {
    this.server = server;
    HttpClient.Builder builder =
        HttpClient.newBuilder().connectTimeout(TIMEOUT).version(HttpClient.Version.HTTP_1_1);
    trust.map(LoginApi::newContext).ifPresent(builder::sslContext);
    this.http = builder.build();
  }

  /**
   * @param authority PEM; empty for the JDK's authorities
   */
  public static LoginApi trusting(URI server, Optional<String> authority) {
    return new LoginApi(server, authority.map(pem -> Tls.trustManager(Pem.certificates(pem))));
  }

  /** Ends a session at the gateway. A session that has ended already is no error. */
  public void end(String token) {
    post("end", Mapper.json().createObjectNode().put("token", token)).require("end the session");
  }

  /** The gateway's description of its login. The request holds no secret. */
  JsonNode describe() {
    Answer answer = send(HttpRequest.newBuilder(server.resolve("/auth/login")));
    if (answer.code() == 404 || (answer.code() < 400 && !answer.body().has("url"))) {
      throw new Failure(
          server + " does not support clusterctl login.",
          "Check the URL, and that the management plane's settings have capi.oidc.issuer.");
    }
    return answer.require("read the login settings of " + server);
  }

  Answer post(String step, ObjectNode body) {
    return send(
        HttpRequest.newBuilder(server.resolve("/auth/login/" + step))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
  }

  private Answer send(HttpRequest.Builder request) {
    try {
      HttpResponse<InputStream> response =
          http.send(
              request.timeout(TIMEOUT).header("User-Agent", "clusterctl").build(),
              HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = response.body()) {
        return new Answer(response.statusCode(), parse(body.readNBytes(MAX_ANSWER_BYTES)));
      }
    } catch (IOException e) {
      if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
          .anyMatch(CertificateException.class::isInstance)) {
        throw new Untrusted(server, PlainWords.of(e).replace("TLS failed: ", ""));
      }
      throw new Failure(
          "%s cannot be reached: %s.".formatted(server, PlainWords.of(e)),
          "Check the URL and your network, and run the command again.");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("Interrupted while waiting for " + server + ".", "");
    }
  }

  private static JsonNode parse(byte[] body) {
    try {
      return Mapper.json().readTree(body);
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }

  private static SSLContext newContext(TrustManager trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support TLS", e);
    }
  }
}
