package io.clusterapi.local;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.function.BooleanSupplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Asks a component over HTTP whether it is ready. */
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

  private boolean isReady() {
    try {
      HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
      if (connection instanceof HttpsURLConnection secured && tls != null) {
        secured.setSSLSocketFactory(tls);
      }
      connection.setConnectTimeout(PATIENCE_MILLIS);
      connection.setReadTimeout(PATIENCE_MILLIS);
      try {
        return connection.getResponseCode() == 200;
      } finally {
        connection.disconnect();
      }
    } catch (IOException notYet) {
      return false;
    }
  }
}
