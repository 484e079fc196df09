package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureCheck;
import io.clusterapi.azure.planning.AzureQuotas;
import io.clusterapi.azure.planning.AzureRights;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.azure.planning.OfferedSize;
import io.clusterapi.azure.planning.SimilarSizes;
import io.clusterapi.azure.planning.aks.AksQueries;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.provider.check.CloudReader;
import io.clusterapi.provider.check.ResourceSearch;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.provider.secret.SecretValues;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers the questions of one check. */
public final class AzureReader implements CloudReader {
  private final Credentials credentials;
  private final Tokens tokens;
  private final ArmCalls calls;
  private final Offers offers;

  public AzureReader(
      AzureHttp http,
      AzureSettings settings,
      KeptCredentials kept,
      RateLimiter limiter,
      ClusterSnapshot snapshot,
      SecretValues secrets) {
    SteadyClock clock = new SteadyClock(Clock.systemUTC());
    credentials = new Proposed(snapshot, secrets);
    tokens = new Tokens(http, settings, credentials, kept.apart(), Clock.systemUTC());
    calls = new ArmCalls(http, settings, tokens, limiter, new ResourceLimits(clock, true));
    // The driver's own list of sizes would register a new subscription.
    offers = new Offers(calls::sizesIfRegistered, clock);
  }

  /** A check has refused a cluster whose identity is missing. */
  private record Proposed(ClusterSnapshot snapshot, SecretValues secrets) implements Credentials {
    @Override
    public Uni<AzureClusterIdentity> identity(String namespace, String name) {
      return Uni.createFrom()
          .item(() -> snapshot.sharedIn(namespace, AzureClusterIdentity.class, name).orElseThrow());
    }

    @Override
    public Uni<SecretValues.Values> secret(String namespace, String name, String... keys) {
      return secrets.read(namespace, name, keys);
    }

    @Override
    public Uni<String> password(String namespace, String secret) {
      return secrets
          .read(namespace, secret, "clientSecret")
          .map(found -> found.text("clientSecret").orElse(""));
    }
  }

  @Override
  public List<PartDriver> drivers() {
    return List.of(new ZonesDriver(offers), new SizeDriver(offers));
  }

  @Override
  public List<ResourceSearch> searches(Account account, String cluster) {
    return Stream.of(
            Map.entry("resource groups", ArmType.GROUP),
            Map.entry("virtual machines", ArmType.MACHINE),
            Map.entry("disks", ArmType.DISK),
            Map.entry("availability sets", ArmType.AVAILABILITY_SET),
            Map.entry("network interfaces", ArmType.INTERFACE),
            Map.entry("virtual networks", ArmType.NETWORK),
            Map.entry("security groups", ArmType.SECURITY_GROUP),
            Map.entry("route tables", ArmType.ROUTE_TABLE),
            Map.entry("NAT gateways", ArmType.NAT_GATEWAY),
            Map.entry("public IP addresses", ArmType.PUBLIC_ADDRESS),
            Map.entry("load balancers", ArmType.LOAD_BALANCER))
        .map(type ->
            new ResourceSearch(type.getKey(), () -> search(account, type.getValue(), cluster)))
        .toList();
  }

  /** Finds what has the cluster's tag, or has its name in the resource ID, as untagged disks do. */
  private Uni<List<String>> search(Account account, ArmType type, String cluster) {
    String subscription = ArmCalls.subscription(account);
    String path =
        type == ArmType.GROUP
            ? "/subscriptions/" + subscription + "/resourcegroups"
            : type.listIn(subscription);
    Predicate<ObjectNode> ofCluster =
        one ->
            AzureTags.isOwned(one, cluster)
                || ArmType.key(one.path("id").asText()).contains(cluster);
    return calls
        .list(account, type, path)
        .map(all -> all.stream().filter(ofCluster).map(one -> one.path("id").asText()).toList());
  }

  @Override
  public Uni<?> read(Account account, Query<?> query) {
    if (query instanceof AzureCheck.Image wanted) {
      return new ImageReader(calls, offers, account, wanted).read();
    }
    if (query instanceof AzureCheck.MissingSubnets wanted) {
      return calls
          .find(account, ArmType.NETWORK, wanted.network())
          .flatMap(network -> missing(account, network == null ? List.of() : wanted.subnets()));
    }
    if (query instanceof AzureRights.Permissions wanted) {
      return permissions(account, wanted);
    }
    if (query instanceof AzureQuotas.NetworkUsages wanted) {
      return usages(account, ArmType.NETWORK, "Network", wanted.location());
    }
    if (query instanceof AzureQuotas.ComputeUsages wanted) {
      return Uni.combine()
          .all()
          .unis(
              usages(account, ArmType.MACHINE, "Compute", wanted.location()),
              offers.of(account, wanted.location()).map(offer -> sizes(offer, wanted.sizes())))
          .with(AzureQuotas.Compute::new);
    }
    if (query instanceof AksQueries.Find wanted) {
      return calls.find(account, wanted.type(), wanted.id()).map(Optional::ofNullable);
    }
    if (query instanceof AksQueries.Read wanted) {
      return calls.read(
          account, "/subscriptions/" + ArmCalls.subscription(account) + wanted.path());
    }
    if (query instanceof AksQueries.UseSize wanted) {
      return new SizeDriver(offers).find(account, wanted.size()).replaceWith(true);
    }
    return query instanceof AksQueries.LogIn ? logIn(account) : logIn(account).replaceWith(true);
  }

  /** Answers the account with its subscription. */
  private Uni<Account> logIn(Account account) {
    return CredentialSecret.of(account)
        .map(secret -> SecretLogin.readSubscription(credentials, secret).map(secret::in))
        .orElseGet(() -> Uni.createFrom().item(account))
        .call(known -> tokens.token(known))
        .onFailure()
        .transform(failure ->
            CloudException.findRefusal(failure)
                .orElseGet(() -> AzureFailures.of("The login", failure)));
  }

  private Uni<List<String>> missing(Account account, List<String> subnets) {
    return Multi.createFrom()
        .iterable(subnets)
        .select()
        .when(id -> calls.find(account, ArmType.SUBNET, id).map(found -> found == null))
        .map(id -> id.substring(id.lastIndexOf('/') + 1))
        .collect()
        .asList();
  }

  private Uni<List<ObjectNode>> permissions(Account account, AzureRights.Permissions wanted) {
    Uni<List<ObjectNode>> inGroup =
        LimitedCalls.absentIfUnknown(permissions(account, "/resourceGroups/" + wanted.group()))
            .onItem()
            .ifNull()
            .switchTo(() -> permissions(account, ""));
    return wanted.resource().isEmpty()
        ? inGroup
        : LimitedCalls.absentIfUnknown(
                permissions(account, wanted.resource().replaceFirst("^/[^/]+/[^/]+", "")))
            .onItem()
            .ifNull()
            .switchTo(inGroup);
  }

  private Uni<List<ObjectNode>> permissions(Account account, String scope) {
    return calls.list(
        account,
        ArmType.ROLE_ASSIGNMENT,
        "/subscriptions/%s%s/providers/Microsoft.Authorization/permissions"
            .formatted(ArmCalls.subscription(account), scope));
  }

  /**
   * @param type of the same service, for the API version
   */
  private Uni<List<ObjectNode>> usages(
      Account account, ArmType type, String service, String location) {
    return calls.list(
        account,
        type,
        "/subscriptions/%s/providers/Microsoft.%s/locations/%s/usages"
            .formatted(ArmCalls.subscription(account), service, location));
  }

  private static Map<String, AzureQuotas.Size> sizes(Offers.Offer offer, Set<String> names) {
    Map<String, AzureQuotas.Size> sizes = new HashMap<>();
    for (String name : names) {
      OfferedSize size = offer.sizes().get(name.toLowerCase(Locale.ROOT));
      if (size != null) {
        List<AzureQuotas.Size> similar =
            SimilarSizes.to(name, offer.sizes())
                .filter(other -> other.cpus() == size.cpus())
                .map(other -> forQuota(other, List.of()))
                .toList();
        sizes.put(name, forQuota(size, similar));
      }
    }
    return sizes;
  }

  private static AzureQuotas.Size forQuota(OfferedSize size, List<AzureQuotas.Size> similar) {
    return new AzureQuotas.Size(size.name(), size.family(), (long) size.cpus(), similar);
  }
}
