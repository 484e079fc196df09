package io.clusterapi.gateway.host;

import io.clusterapi.gateway.host.client.HostSettings;
import io.clusterapi.gateway.host.source.NamedSources;
import io.clusterapi.gateway.http.Host;
import io.clusterapi.gateway.http.OwnerConnections;
import io.clusterapi.gateway.namespace.NamespaceSource;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.config.Config;

/** Connects the gateway to its host cluster, if {@code capi.host.enabled} is set. */
@Singleton
public class HostLink {
  private final Optional<HostCluster> cluster;

  /**
   * @param client a proxy; Quarkus creates the client at its first use, so never without a host
   */
  HostLink(Vertx vertx, KubernetesClient client, OwnerConnections connections, Config config) {
    this.cluster =
        HostSettings.read(config, System.getenv())
            .map(
                settings ->
                    new HostCluster(
                        vertx,
                        client,
                        connections.forwarding(),
                        connections.owners(),
                        new NamedSources(identityNamespaces(config))));
  }

  /** The namespace of the Secrets of each provider's identities, as the provider reads it. */
  public static Map<Owner, String> identityNamespaces(Config config) {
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

  /** Empty without a host. */
  public Optional<HostCluster> cluster() {
    return cluster;
  }

  @Produces
  @Singleton
  public Host host() {
    return cluster.map(Host.class::cast).orElse(Host.NONE);
  }

  @Produces
  @Singleton
  NamespaceSource namespaces() {
    return cluster.map(HostCluster::namespaces).orElse(NamespaceSource.NONE);
  }

  @PreDestroy
  void stop() {
    cluster.ifPresent(HostCluster::stop);
  }
}
