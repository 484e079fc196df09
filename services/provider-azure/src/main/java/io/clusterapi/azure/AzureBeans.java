package io.clusterapi.azure;

import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureAccountProbe;
import io.clusterapi.azure.cloud.AzureDrivers;
import io.clusterapi.azure.cloud.AzureHostInventory;
import io.clusterapi.azure.cloud.AzureHttp;
import io.clusterapi.azure.cloud.AzureInheritance;
import io.clusterapi.azure.cloud.AzureReader;
import io.clusterapi.azure.cloud.AzureSettings;
import io.clusterapi.azure.cloud.Credentials;
import io.clusterapi.azure.cloud.ResourceLimits;
import io.clusterapi.azure.cloud.Secrets;
import io.clusterapi.azure.cloud.Tokens;
import io.clusterapi.azure.cloud.aks.AksDrivers;
import io.clusterapi.azure.cloud.image.AzureImageSource;
import io.clusterapi.azure.planning.AzureCheck;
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
import io.clusterapi.provider.service.PartDrivers;
import io.clusterapi.provider.service.ProviderSettings;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The client of Azure and the drivers over it. */
@Dependent
public class AzureBeans {
  @Produces
  @Singleton
  AzureHttp http(Vertx vertx, AzureSettingsMapping settings) {
    return new AzureHttp(vertx, settings.callTimeout(), OutboundSettings.current().withProxy());
  }

  void close(@Disposes AzureHttp http) {
    http.close();
  }

  @Produces
  @Singleton
  PartDrivers drivers(
      AzureHttp http,
      AzureSettingsMapping mapping,
      ProviderSettings provider,
      KeptCredentials kept,
      RateLimiter limiter,
      BootstrapData bootstrap,
      ResourceStore store,
      ServiceClient services) {
    AzureSettings settings = settings(mapping);
    Credentials credentials = new StoredCredentials(store, services);
    Tokens tokens = new Tokens(http, settings, credentials, kept, Clock.systemUTC());
    SteadyClock clock = new SteadyClock(Clock.systemUTC());
    ArmCalls calls =
        new ArmCalls(
            http, settings, tokens, limiter, new ResourceLimits(clock, provider.rateLimits()));
    List<PartDriver> drivers =
        new ArrayList<>(
            AzureDrivers.all(calls, bootstrap, credentials, Secrets.over(services), clock));
    drivers.addAll(
        AksDrivers.all(calls, credentials, SecretStore.of(services), Clock.systemUTC(), clock));
    return new PartDrivers(
        drivers,
        new AzureInheritance(calls),
        new AzureHostInventory(calls),
        new AzureAccountProbe(calls),
        new AzureImageSource(calls));
  }

  @Produces
  @Singleton
  CloudCheck check(
      AzureHttp http, AzureSettingsMapping mapping, KeptCredentials kept, RateLimiter limiter) {
    return new CloudCheck(
        new AzureCheck(),
        (snapshot, secrets) ->
            new AzureReader(http, settings(mapping), kept, limiter, snapshot, secrets),
        new AzureService()::findInquiry);
  }

  private static AzureSettings settings(AzureSettingsMapping mapping) {
    return new AzureSettings(
        mapping.endpoint(),
        mapping.authorityHost(),
        mapping.metadataEndpoint(),
        mapping
            .federatedTokenFile()
            .or(() ->
                Optional.ofNullable(System.getenv("AZURE_FEDERATED_TOKEN_FILE")).map(Path::of)),
        mapping.callTimeout());
  }
}
