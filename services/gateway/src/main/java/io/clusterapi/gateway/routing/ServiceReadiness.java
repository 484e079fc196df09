package io.clusterapi.gateway.routing;

import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Owner;
import io.quarkus.runtime.Startup;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * Takes one of several servers out of its load balancer while one of its services is not ready. Its
 * gateway calls only that server's services (ADR 0087). The probes have their own pace, because
 * anyone may ask for the gateway's readiness.
 */
@Readiness
@Startup
@Singleton
class ServiceReadiness implements HealthCheck {
  private static final long PROBE_EVERY_MILLIS = 1_000;

  /** A busy service is slow to answer, and a stopped one rejects the connection at once. */
  private static final long TIMEOUT_MILLIS = 5_000;

  private final Vertx vertx;
  private final Owners owners;
  private final Set<Owner> unready = new ConcurrentSkipListSet<>();

  ServiceReadiness(Vertx vertx, InternalTls tls, OwnerConnections connections, Config config) {
    this.vertx = vertx;
    this.owners = connections.owners();
    if (config
        .getOptionalValue("capi.gateway.readiness-includes-services", Boolean.class)
        .orElse(false)) {
      HttpClient client = tls.client(vertx, new HttpClientOptions(), new PoolOptions());
      unready.addAll(owners.present());
      owners.present().forEach(owner -> probe(client, owner));
    }
  }

  private void probe(HttpClient client, Owner owner) {
    URI url = owners.of(owner);
    RequestOptions options =
        new RequestOptions()
            .setHost(url.getHost())
            .setPort(url.getPort())
            .setURI("/q/health/ready")
            .setTimeout(TIMEOUT_MILLIS);
    WholeAnswer.of(client, options, null)
        .onComplete(answer -> {
          if (answer.succeeded() && answer.result().code() == 200) {
            unready.remove(owner);
          } else {
            unready.add(owner);
          }
          vertx.setTimer(PROBE_EVERY_MILLIS, _ -> probe(client, owner));
        });
  }

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response = HealthCheckResponse.named("services").up();
    unready.forEach(owner -> response.down().withData(owner.service(), "not ready"));
    return response.build();
  }
}
