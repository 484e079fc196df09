package io.clusterapi.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.certificates.InternalCertificates;
import io.clusterapi.failure.PlainWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Asks a component over HTTP whether it is ready, and what keeps it from its work. */
final class Health implements BooleanSupplier {
  // Each question takes CPU time from the starting processes.
  private static final long AGAIN_AFTER_NANOS = 200_000_000;
  private static final int PATIENCE_MILLIS = 2_000;

  private final URI address;
  private final SSLSocketFactory tls;
  private long lastAsked;

  private Health(URI address, SSLSocketFactory tls) {
    this.address = address;
    this.tls = tls;
  }

  static Health of(Component component, int port, ManagementPki pki) {
    if (component == Component.GATEWAY) {
      return new Health(
          URI.create("https://127.0.0.1:%d/q/health/ready".formatted(port)),
          AdminTls.context(pki).getSocketFactory());
    }
    InternalCertificates internal = InternalCertificates.in(pki.state().pki());
    if (component != Component.SIMULATOR && internal.exist()) {
      try {
        return new Health(
            URI.create("https://127.0.0.1:%d/q/health/ready".formatted(port)),
            internal.context().getSocketFactory());
      } catch (IOException e) {
        throw new UncheckedIOException(
            "Cannot read the certificates in " + internal.directory(), e);
      }
    }
    String path = component == Component.SIMULATOR ? "/healthz" : "/q/health/ready";
    return new Health(URI.create("http://127.0.0.1:" + port + path), null);
  }

  /** Whether it reports that it is ready. Returns false within 200 ms of the last question. */
  @Override
  public boolean getAsBoolean() {
    if (System.nanoTime() - lastAsked < AGAIN_AFTER_NANOS) {
      return false;
    }
    boolean ready = isReady();
    lastAsked = System.nanoTime();
    return ready;
  }

  /** Why a service is not healthy; empty if it is, or is of a release that does not say. */
  List<String> troubles(Optional<Path> tokenFile) {
    try {
      HttpURLConnection connection = connect(address.resolve("/q/health/well"));
      try {
        tokenFile
            .flatMap(file -> ManagementPki.secret(file).lines().findFirst())
            .ifPresent(token -> connection.setRequestProperty("Authorization", "Bearer " + token));
        if (connection.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
          return List.of(
              "The service rejects the internal token that is stored in the state directory, so its"
                  + " health is unknown.");
        }
        if (connection.getResponseCode() != HttpURLConnection.HTTP_UNAVAILABLE) {
          return List.of();
        }
        return new ObjectMapper()
            .readTree(connection.getErrorStream())
            .path("checks")
            .valueStream()
            .flatMap(check -> check.path("data").valueStream())
            .map(JsonNode::asText)
            .toList();
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return List.of("The service does not report its health: %s.".formatted(PlainWords.of(e)));
    }
  }

  private boolean isReady() {
    try {
      HttpURLConnection connection = connect(address);
      try {
        return connection.getResponseCode() == 200;
      } finally {
        connection.disconnect();
      }
    } catch (IOException _) {
      return false;
    }
  }

  private HttpURLConnection connect(URI target) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) target.toURL().openConnection();
    if (connection instanceof HttpsURLConnection secured && tls != null) {
      secured.setSSLSocketFactory(tls);
    }
    connection.setConnectTimeout(PATIENCE_MILLIS);
    connection.setReadTimeout(PATIENCE_MILLIS);
    return connection;
  }
}
