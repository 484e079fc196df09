package io.clusterapi.maas;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.loop.credential.Logins;
import io.clusterapi.maas.cloud.MaasAccountProbe;
import io.clusterapi.maas.cloud.MaasClient;
import io.clusterapi.maas.cloud.MaasDrivers;
import io.clusterapi.maas.cloud.MaasHostInventory;
import io.clusterapi.maas.cloud.MaasImageSource;
import io.clusterapi.maas.cloud.MaasInheritance;
import io.clusterapi.maas.cloud.MaasReader;
import io.clusterapi.maas.cloud.MaasSettings;
import io.clusterapi.maas.cloud.ReleasePolicy;
import io.clusterapi.maas.lifecycle.MaasClusterController;
import io.clusterapi.maas.planning.MaasCheck;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.node.WorkloadNodes;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.service.PartDrivers;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.api.WorkloadSettings;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The client of MAAS and the drivers over it. */
@Dependent
public class MaasBeans {
  @Produces
  @Singleton
  MaasClient client(Vertx vertx, MaasSettingsMapping settings, Logins logins, RateLimiter limiter) {
    return new MaasClient(
        vertx,
        OutboundSettings.current().withProxy(),
        new MaasSettings(
            settings.endpoint(),
            settings::apiKey,
            settings.callTimeout(),
            settings.markFailedBroken()),
        logins,
        limiter,
        Clock.systemUTC());
  }

  void close(@Disposes MaasClient client) {
    client.close();
  }

  @Produces
  @Singleton
  PartDrivers drivers(
      MaasClient client,
      MaasSettingsMapping settings,
      BootstrapData bootstrap,
      ServiceClient secrets,
      Vertx vertx,
      @ConfigProperty(name = "capi.workload.dns-servers") Optional<List<String>> dnsServers,
      @ConfigProperty(name = "capi.workload.allowed-proxies")
          Optional<List<String>> allowedProxies) {
    WorkloadClients workloads =
        new WorkloadClients(
            vertx,
            Infrastructure.getDefaultWorkerPool(),
            WorkloadSettings.defaults()
                .withDnsServers(dnsServers.orElse(List.of()))
                .withAllowedProxies(allowedProxies.orElse(List.of())));
    return new PartDrivers(
        MaasDrivers.all(
            client,
            bootstrap,
            new WorkloadNodes(secrets::secret, workloads, Infrastructure.getDefaultWorkerPool()),
            new ReleasePolicy(settings.markFailedBroken(), settings.eraseDisks()),
            new SteadyClock(Clock.systemUTC())),
        new MaasInheritance(client),
        new MaasHostInventory(client, MaasClusterController.ACCOUNT),
        new MaasAccountProbe(client),
        new MaasImageSource(client));
  }

  @Produces
  @Singleton
  CloudCheck check(MaasClient client) {
    return new CloudCheck(new MaasCheck(), (_, _) -> new MaasReader(client));
  }
}
