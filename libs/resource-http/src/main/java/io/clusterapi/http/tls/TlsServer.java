package io.clusterapi.http.tls;

import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.HttpServerOptions;
import jakarta.inject.Singleton;

/** Lets the one port of a service speak TLS when it is set. */
@Singleton
public class TlsServer implements HttpServerOptionsCustomizer {
  private final InternalTls tls;

  public TlsServer(InternalTls tls) {
    this.tls = tls;
  }

  @Override
  public void customizeHttpServer(HttpServerOptions options) {
    tls.serve(options);
  }
}
