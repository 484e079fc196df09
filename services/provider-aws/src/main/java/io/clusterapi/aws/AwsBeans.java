package io.clusterapi.aws;

import io.clusterapi.aws.cloud.AwsDrivers;
import io.clusterapi.aws.cloud.AwsHostInventory;
import io.clusterapi.aws.cloud.AwsInheritance;
import io.clusterapi.aws.cloud.AwsReader;
import io.clusterapi.aws.cloud.client.AwsAccountProbe;
import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.cloud.client.AwsSettings;
import io.clusterapi.aws.cloud.client.ProxiedHttpClient;
import io.clusterapi.aws.cloud.eks.EksDrivers;
import io.clusterapi.aws.cloud.eks.OwnRoleDriver;
import io.clusterapi.aws.cloud.instance.AwsImageSource;
import io.clusterapi.aws.planning.check.AwsCheck;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.provider.secret.SecretStore;
import io.clusterapi.provider.secret.SecretValues;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;

/** The clients of AWS and the drivers over them. */
@Dependent
public class AwsBeans {
  @Produces
  @Singleton
  AwsClients clients(
      AwsSettingsMapping settings,
      ResourceStore store,
      ServiceClient secrets,
      KeptCredentials kept) {
    ProxiedHttpClient.install();
    return new AwsClients(
        new AwsSettings(
            settings.endpoint(),
            settings.ec2Endpoint(),
            settings.loadBalancingEndpoint(),
            settings.secretsManagerEndpoint(),
            settings.systemsManagerEndpoint(),
            settings.tokensEndpoint(),
            settings.callTimeout()),
        DefaultCredentialsProvider.builder().build(),
        new StoredIdentities(
            store, SecretValues.credentials(secrets), settings.identityNamespace()),
        kept,
        OutboundSettings.current().withProxy(),
        new SteadyClock(Clock.systemUTC()));
  }

  void close(@Disposes AwsClients clients) {
    clients.close();
  }

  @Produces
  @Singleton
  PartDrivers drivers(
      AwsSettingsMapping settings,
      AwsClients clients,
      RateLimiter limiter,
      BootstrapData bootstrap,
      ServiceClient secrets,
      ResourceStore store,
      Vertx vertx,
      @ConfigProperty(name = "capi.workload.dns-servers") Optional<List<String>> dnsServers,
      @ConfigProperty(name = "capi.workload.allowed-proxies")
          Optional<List<String>> allowedProxies) {
    AwsCalls calls = new AwsCalls(clients, limiter);
    Executor blocking = Infrastructure.getDefaultExecutor();
    WorkloadClients workloads =
        new WorkloadClients(
            vertx,
            Infrastructure.getDefaultWorkerPool(),
            WorkloadSettings.defaults()
                .withDnsServers(dnsServers.orElse(List.of()))
                .withAllowedProxies(allowedProxies.orElse(List.of())));
    List<PartDriver> all =
        new ArrayList<>(
            AwsDrivers.all(calls, bootstrap, blocking, new SteadyClock(Clock.systemUTC())));
    all.addAll(
        EksDrivers.all(
            calls,
            new StoredNamesakes(store),
            SecretStore.of(secrets),
            workloads,
            blocking,
            Clock.systemUTC()));
    all.add(new OwnRoleDriver(calls, settings.rolePolicies().orElse(List.of())));
    return new PartDrivers(
        all,
        new AwsInheritance(calls),
        new AwsHostInventory(calls),
        new AwsAccountProbe(calls, new SteadyClock(Clock.systemUTC())),
        new AwsImageSource(calls));
  }

  @Produces
  @Singleton
  CloudCheck check(
      AwsSettingsMapping settings,
      AwsClients clients,
      RateLimiter limiter,
      ResourceStore store,
      KeptCredentials kept) {
    return new CloudCheck(
        new AwsCheck(),
        (snapshot, secrets) ->
            new AwsReader(
                new AwsClients(
                    clients.settings(),
                    DefaultCredentialsProvider.builder().build(),
                    new ProposedIdentities(snapshot, secrets, settings.identityNamespace()),
                    kept.apart(),
                    OutboundSettings.current().withProxy(),
                    new SteadyClock(Clock.systemUTC())),
                limiter,
                new StoredNamesakes(store)));
  }
}
