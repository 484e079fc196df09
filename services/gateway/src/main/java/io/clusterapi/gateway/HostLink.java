package io.clusterapi.gateway;

import io.clusterapi.gateway.host.source.HostSources;
import io.clusterapi.gateway.http.HostObjects;
import io.clusterapi.gateway.http.OwnerConnections;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
                        identityNamespaces(config),
                        namespaces::isTerminating));
  }

  /** Where the Secrets of a provider's identities are, as the provider itself reads it. */
  static Map<Owner, String> identityNamespaces(Config config) {
    Map<Owner, String> namespaces = new TreeMap<>();
    for (ProviderDescriptor provider : ProviderCatalog.all()) {
      if (provider.kinds().stream().anyMatch(provider::usesIdentityNamespace)) {
        namespaces.put(
            provider.owner(),
            config
                .getOptionalValue("capi." + provider.name() + ".identity-namespace", String.class)
                .orElse(provider.namespace()));
      }
    }
    return namespaces;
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
