package io.clusterapi.vsphere;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentity;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.provider.service.PartDrivers;
import io.clusterapi.vsphere.cloud.VSphereDrivers;
import io.clusterapi.vsphere.cloud.VSphereHostInventory;
import io.clusterapi.vsphere.cloud.VSphereInheritance;
import io.clusterapi.vsphere.cloud.VSphereReader;
import io.clusterapi.vsphere.cloud.client.Credentials;
import io.clusterapi.vsphere.cloud.client.VSphereAccountProbe;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.VSphereSettings;
import io.clusterapi.vsphere.cloud.inventory.VSphereImageSource;
import io.clusterapi.vsphere.planning.VSphereCheck;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;

/** The clients of vCenter and the drivers over them. */
@Dependent
public class VSphereBeans {
  @Produces
  @Singleton
  VSphereCalls calls(
      Vertx vertx,
      VSphereSettingsMapping mapping,
      ResourceStore store,
      ServiceClient secrets,
      KeptCredentials kept,
      RateLimiter limiter) {
    return calls(
        vertx,
        mapping,
        SecretValues.credentials(secrets),
        identity -> secret(store, identity),
        kept,
        limiter);
  }

  private static VSphereCalls calls(
      Vertx vertx,
      VSphereSettingsMapping mapping,
      SecretValues secrets,
      Function<String, Uni<Optional<String>>> identities,
      KeptCredentials kept,
      RateLimiter limiter) {
    VSphereSettings settings =
        new VSphereSettings(
            mapping.endpoint(),
            mapping.identityNamespace(),
            mapping.username(),
            mapping.password(),
            mapping.servers().orElse(""),
            mapping.verifyCertificates(),
            mapping.callTimeout());
    return new VSphereCalls(
        vertx,
        OutboundSettings.current().withProxy(),
        settings,
        Credentials.from(secrets, identities, settings),
        kept,
        limiter,
        Infrastructure.getDefaultWorkerPool());
  }

  private static Uni<Optional<String>> secret(ResourceStore store, String identity) {
    return store
        .find(Kinds.of(VSphereClusterIdentity.class), "", identity)
        .map(found ->
            found
                .map(one -> Mapper.fromTree(one.object(), VSphereClusterIdentity.class))
                .map(one -> one.getSpec().secretName));
  }

  void close(@Disposes VSphereCalls calls) {
    calls.close();
  }

  @Produces
  @Singleton
  PartDrivers drivers(VSphereCalls calls, BootstrapData bootstrap) {
    return new PartDrivers(
        VSphereDrivers.all(calls, bootstrap, Clock.systemUTC(), new SteadyClock(Clock.systemUTC())),
        new VSphereInheritance(calls),
        new VSphereHostInventory(calls, Clock.systemUTC()),
        new VSphereAccountProbe(calls),
        new VSphereImageSource(calls, new SteadyClock(Clock.systemUTC())));
  }

  @Produces
  @Singleton
  CloudCheck check(
      Vertx vertx, VSphereSettingsMapping mapping, KeptCredentials kept, RateLimiter limiter) {
    return new CloudCheck(
        new VSphereCheck(),
        (snapshot, secrets) ->
            new VSphereReader(
                calls(
                    vertx,
                    mapping,
                    secrets,
                    identity ->
                        Uni.createFrom()
                            .item(
                                snapshot
                                    .clusterScoped(VSphereClusterIdentity.class, identity)
                                    .map(found -> found.getSpec().secretName)),
                    kept.apart(),
                    limiter)));
  }
}
