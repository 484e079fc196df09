package io.clusterapi.gateway;

import io.clusterapi.gateway.routing.OwnerConnections;
import io.clusterapi.http.OpenWatches;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;
import org.jboss.logging.Logger;

/**
 * Stops the gateway without a failed call. It serves on until the host's routes have changed, sends
 * its clients away, and finishes their calls. Quarkus' own graceful stop loses calls (ADR 0075).
 */
@Readiness
@Singleton
class GatewayStop implements HealthCheck {
  private static final Logger LOG = Logger.getLogger(GatewayStop.class);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private final ClientConnections clients;
  private final Duration delay;
  private final Duration timeout;
  private volatile boolean stopping;

  GatewayStop(Vertx vertx, Config config) {
    this.clients = new ClientConnections(vertx);
    this.delay =
        config.getOptionalValue("capi.http.shutdown-delay", Duration.class).orElse(Duration.ZERO);
    this.timeout =
        config
            .getOptionalValue("capi.gateway.shutdown-timeout", Duration.class)
            .orElse(Duration.ZERO);
  }

  void mount(@Observes Router router) {
    router.route().order(Integer.MIN_VALUE).handler(this::follow);
  }

  private void follow(RoutingContext context) {
    clients.add(context.request());
    if (context.request().version() != HttpVersion.HTTP_2) {
      context.addHeadersEndHandler(_ -> {
        if (stopping) {
          context.response().putHeader("Connection", "close");
        }
      });
    }
    context.next();
  }

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("serving").status(!stopping).build();
  }

  /** Called at SIGTERM. Quarkus closes all connections when it returns. */
  void stop(@Observes ShutdownDelayInitiatedEvent event, OwnerConnections owners)
      throws InterruptedException {
    stopping = true;
    Thread.sleep(delay.toMillis());
    OpenWatches watches = owners.forwarding().openWatches();
    if (timeout.isZero()) {
      watches.endAll();
      return;
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    // A late route may bring further connections and watches.
    do {
      clients.dismiss(timeout);
      watches.endAll();
      Thread.sleep(LOOK_AGAIN.toMillis());
    } while (!clients.areDone() && System.nanoTime() - deadline < 0);
    if (!clients.areDone()) {
      LOG.warn("capi.gateway.shutdown-timeout has passed, so the gateway closes its open requests");
    }
  }
}
