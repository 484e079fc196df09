package io.clusterapi.http.monitoring;

import io.clusterapi.http.InternalToken;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * With {@code capi.monitoring.token-file}, everything below {@code /q} needs that token or the
 * internal one. The probes stay open, since they only say up or down.
 */
@Singleton
public class MonitoringGuard {
  private static final Set<String> PROBES = Set.of("/q/health/ready", "/q/health/live");

  /** Before the routes that answer. */
  private static final int ORDER = -2;

  private final List<InternalToken> accepted;

  MonitoringGuard(
      @ConfigProperty(name = "capi.monitoring.token-file") Optional<String> tokenFile,
      @ConfigProperty(name = "capi.internal.token-file") Optional<String> internalFile) {
    this.accepted =
        tokenFile
            .map(file ->
                List.of(
                    InternalToken.read("capi.monitoring.token-file", Path.of(file)),
                    InternalToken.read(internalFile)))
            .orElse(List.of());
  }

  public boolean isEnabled() {
    return !accepted.isEmpty();
  }

  void mount(@Observes Router router) {
    if (isEnabled()) {
      router.route("/q/*").order(ORDER).handler(this::check);
    }
  }

  private void check(RoutingContext context) {
    String shown = context.request().getHeader("Authorization");
    if (PROBES.contains(context.request().path())
        || accepted.stream().anyMatch(token -> token.matches(shown))) {
      context.next();
    } else {
      ResponseWriter.failure(
          context.response().putHeader("WWW-Authenticate", "Bearer"),
          Representation.JSON,
          ApiFailure.of(
              401,
              "Unauthorized",
              "metrics and health details require a bearer token from capi.monitoring.token-file"));
    }
  }
}
