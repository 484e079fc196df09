package io.clusterapi.gateway.host;

import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.namespace.NamespaceSource;
import io.clusterapi.gateway.reference.NamedSources;
import io.clusterapi.gateway.routing.OwnerConnections;
import io.clusterapi.host.HostSettings;
import io.clusterapi.model.LeftVersions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Connects the gateway to its host cluster, if {@code capi.host.enabled} is set. */
@Singleton
public class HostLink {
  private final Optional<HostCluster> cluster;

  /**
   * @param client a proxy; Quarkus creates the client at its first use, so never without a host
   */
  HostLink(
      Vertx vertx,
      KubernetesClient client,
      OwnerConnections connections,
      Config config,
      @ConfigProperty(name = "capi.host.helm-addons", defaultValue = "false") boolean helm) {
    config
        .getOptionalValue(LeftVersions.KEY, String.class)
        .map(LeftVersions::parse)
        .ifPresent(LeftVersions::install);
    LeftVersions.ofProcess().withHelm(helm).install();
    HostGroups.refuseDisplaced(LeftVersions.ofProcess(), connections.owners());
    this.cluster =
        HostSettings.read(config, System.getenv())
            .map(_ ->
                new HostCluster(
                    vertx,
                    client,
                    connections.forwarding(),
                    connections.owners(),
                    NamedSources.read(config)));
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
