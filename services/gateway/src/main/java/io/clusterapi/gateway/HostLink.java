package io.clusterapi.gateway;

import io.clusterapi.gateway.host.source.HostSources;
import io.clusterapi.gateway.http.HostObjects;
import io.clusterapi.gateway.http.OwnerConnections;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Keeps the services in step with the host cluster; without one there is nothing to do. */
@Singleton
public class HostLink implements HostObjects {
  private final KnownClients clients;
  private final KnownNamespaces namespaces;
  private final Optional<HostSources> sources;

  HostLink(
      Vertx vertx,
      KnownClients clients,
      OwnerConnections parts,
      KnownNamespaces namespaces,
      Config config) {
    this.clients = clients;
    this.namespaces = namespaces;
    this.sources =
        clients
            .host()
            .map(
                host ->
                    new HostSources(
                        vertx,
                        host,
                        parts.client(),
                        parts.forwarding(),
                        parts.owners(),
                        identityNamespaces(config).get(Owner.AWS),
                        identityNamespaces(config).get(Owner.VSPHERE),
                        namespaces::isTerminating));
  }

  /** Where the Secrets of a provider's identities are, as the provider itself reads it. */
  static Map<Owner, String> identityNamespaces(Config config) {
    return Map.of(
        Owner.AWS,
        identities(config, "aws", "capa-system"),
        Owner.VSPHERE,
        identities(config, "vsphere", "capv-system"));
  }

  private static String identities(Config config, String provider, String otherwise) {
    return config
        .getOptionalValue("capi." + provider + ".identity-namespace", String.class)
        .orElse(otherwise);
  }

  void start() {
    clients.host().ifPresent(namespaces::followHost);
    sources.ifPresent(HostSources::start);
  }

  /** Empty without a host cluster. */
  Optional<HostObjects> objects() {
    return sources.map(HostObjects.class::cast);
  }

  @Override
  public Future<Void> beforeCluster(String namespace, String cluster) {
    return sources
        .map(known -> known.beforeCluster(namespace, cluster))
        .orElseGet(Future::succeededFuture);
  }

  @PreDestroy
  void stop() {
    sources.ifPresent(HostSources::stop);
  }
}
