package io.clusterapi.gateway.external;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.SameOrigin;
import io.clusterapi.gateway.routing.OwnerConnections;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.monitoring.MonitoringGuard;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Lets Prometheus discover and scrape the processes of this server. Each process is a target of its
 * own, so that {@code up} reports it. The routes exist only behind the {@link MonitoringGuard}.
 */
@Singleton
class ScrapeRoutes {
  private static final String TARGETS = "/q/targets";
  private static final String METRICS = "/q/metrics";

  private record Target(String service, URI address) {}

  void mount(
      @Observes Router router,
      Vertx vertx,
      MonitoringGuard guard,
      InternalTls tls,
      OwnerConnections connections,
      Config config) {
    if (!guard.isEnabled()) {
      return;
    }
    Map<String, Target> targets = findLocalTargets(config);
    DownloadRelay scrapes = new DownloadRelay((options, pool) -> tls.client(vertx, options, pool));
    router.get(TARGETS).handler(context -> list(context.request(), targets));
    targets.forEach((name, target) ->
        router
            .get(TARGETS + "/" + name)
            .handler(context ->
                scrapes.relay(
                    name,
                    new RequestOptions()
                        .setHost(target.address().getHost())
                        .setPort(target.address().getPort())
                        .setURI(METRICS)
                        .putHeader("Accept", "text/plain")
                        .putHeader("Authorization", connections.token().authorization()),
                    context.request())));
  }

  /** Further replicas have a number after their name. Other servers list their own processes. */
  private static Map<String, Target> findLocalTargets(Config config) {
    Map<String, Target> targets = new TreeMap<>();
    for (Owner owner : Stream.concat(Owner.values().stream(), Stream.of(Owner.BRIDGE)).toList()) {
      List<URI> addresses =
          config.getOptionalValue(Owners.key(owner), String.class).stream()
              .flatMap(urls -> Stream.of(urls.split(",")))
              .map(url -> URI.create(url.strip()))
              .filter(url -> owner != Owner.GATEWAY && "127.0.0.1".equals(url.getHost()))
              .toList();
      for (int i = 0; i < addresses.size(); i++) {
        targets.put(
            owner.service() + (i == 0 ? "" : "-" + (i + 1)),
            new Target(owner.service(), addresses.get(i)));
      }
    }
    return targets;
  }

  /** Answers in the format of Prometheus' HTTP service discovery. */
  private static void list(HttpServerRequest request, Map<String, Target> targets) {
    String server = SameOrigin.originOf(request).substring("https://".length());
    String gateway = Owner.GATEWAY.service();
    ArrayNode groups =
        Mapper.json().createArrayNode().add(describe(server, gateway, gateway, METRICS));
    targets.forEach((name, target) ->
        groups.add(describe(server, target.service(), name, TARGETS + "/" + name)));
    ResponseWriter.writeText(request.response(), 200, Buffer.buffer(Mapper.toBytes(groups)));
  }

  private static ObjectNode describe(String server, String service, String name, String path) {
    ObjectNode group = Mapper.json().createObjectNode();
    group.putArray("targets").add(server);
    group
        .putObject("labels")
        .put("__metrics_path__", path)
        .put("instance", name + "@" + server)
        .put("capi_service", service);
    return group;
  }
}
