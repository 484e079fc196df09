package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.services.eks.model.Cluster;
import software.amazon.awssdk.services.eks.model.ClusterStatus;
import software.amazon.awssdk.services.eks.model.CreateClusterRequest;
import software.amazon.awssdk.services.eks.model.Identity;
import software.amazon.awssdk.services.eks.model.IpFamily;
import software.amazon.awssdk.services.eks.model.KubernetesNetworkConfigResponse;
import software.amazon.awssdk.services.eks.model.OIDC;

/** An EKS cluster. {@link EksSettingsDriver} makes its updates. */
final class EksClusterDriver extends EksDriver {
  private final EksNameDriver names;

  EksClusterDriver(AwsCalls calls, EksNameDriver names) {
    super(calls);
    this.names = names;
  }

  @Override
  public String kind() {
    return EksKinds.CLUSTER;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(
            describeCluster(attempt.account(), attempt.parameters(EksParams.Cluster.class).name()))
        .map(found ->
            Optional.ofNullable(found)
                .filter(cluster -> isMine(cluster.tags(), attempt))
                .map(Cluster::name));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    EksParams.Cluster wanted = attempt.parameters(EksParams.Cluster.class);
    EksParams.Settings settings = wanted.settings();
    boolean ownRole = attempt.request().inputs().containsKey(EksKinds.KEY_OWN_ROLE);
    CreateClusterRequest.Builder request =
        CreateClusterRequest.builder()
            .name(wanted.name())
            .version(settings.version())
            .roleArn(attempt.input(ownRole ? EksKinds.KEY_OWN_ROLE : EksKinds.KEY_ROLE))
            .clientRequestToken(token(attempt, "create"))
            .tags(wanted.tags())
            .resourcesVpcConfig(
                EksSettingsDriver.endpointAccess(settings)
                    .subnetIds(wanted.subnets().stream().map(attempt::input).toList())
                    .securityGroupIds(attempt.input(wanted.securityGroup()))
                    .build())
            .kubernetesNetworkConfig(network ->
                network
                    .ipFamily(wanted.ipv6() ? IpFamily.IPV6 : IpFamily.IPV4)
                    .serviceIpv4Cidr(wanted.serviceRange()))
            .accessConfig(access ->
                access
                    .authenticationMode(settings.authenticationMode())
                    .bootstrapClusterCreatorAdminPermissions(wanted.creatorIsAdmin()))
            .bootstrapSelfManagedAddons(wanted.addons());
    if (settings.logs() != null) {
      request.logging(EksSettingsDriver.logging(settings));
    }
    if (settings.key() != null) {
      request.encryptionConfig(EksSettingsDriver.encryption(settings));
    }
    if (settings.supportType() != null) {
      request.upgradePolicy(policy -> policy.supportType(settings.supportType()));
    }
    if (settings.tier() != null) {
      request.controlPlaneScalingConfig(scaling -> scaling.tier(settings.tier()));
    }
    return names
        .refuseNamesakes(attempt, wanted.name())
        .chain(() ->
            calls.eks(
                attempt.account(),
                AwsCalls.CREATE_WITH_TOKEN,
                "CreateCluster " + wanted.name(),
                eks -> eks.createCluster(request.build())))
        .map(answer -> answer.cluster().name())
        .onFailure(failure -> CloudException.is(failure, Category.IN_USE))
        .transform(_ -> EksNameDriver.taken(wanted.name()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String name) {
    // Of two clusters that were created at the same time, at least one stops here, without a token.
    Uni<Void> alone =
        attempt.request().verb() == Verb.ENSURE
            ? names.refuseNamesakes(attempt, name)
            : Uni.createFrom().voidItem();
    return alone
        .chain(() -> describeOwn(attempt, name))
        .call(cluster ->
            tag(
                calls,
                attempt,
                cluster.arn(),
                cluster.tags(),
                attempt.parameters(EksParams.Cluster.class).tags()))
        .map(cluster -> new PartOutcome(name, runs(cluster), attributes(cluster)));
  }

  /** The name alone proves nothing: somebody may have replaced the cluster by one of their own. */
  private Uni<Cluster> describeOwn(PartTry attempt, String name) {
    return describeCluster(attempt.account(), name)
        .invoke(cluster -> {
          if (!isMine(cluster.tags(), attempt)) {
            throw AwsFailures.exception(
                Category.ENDED,
                "The EKS cluster "
                    + name
                    + " no longer has the ownership tag "
                    + AwsTags.OWNER_UID
                    + " of this object");
          }
        });
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String name) {
    return describeOwn(attempt, name)
        .call(cluster ->
            cluster.status() == ClusterStatus.DELETING
                ? Uni.createFrom().voidItem()
                : calls.eks(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DeleteCluster " + name,
                    eks -> eks.deleteCluster(r -> r.name(name))))
        .replaceWith(PartOutcome.going(name));
  }

  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    return describeCluster(account, part.id())
        .map(cluster -> {
          if (!part.mark().equals(cluster.tags().get(AwsTags.OWNER_UID))) {
            return Sighting.of(part.id(), Presence.UNKNOWN, Map.of());
          }
          return cluster.status() == ClusterStatus.FAILED
              ? Sighting.broken(
                  part.id(), "ClusterFailed", "EKS reports that the cluster has failed")
              : Sighting.of(
                  part.id(),
                  runs(cluster) ? Presence.READY : Presence.PENDING,
                  attributes(cluster));
        });
  }

  private static boolean runs(Cluster cluster) {
    return cluster.status() == ClusterStatus.ACTIVE || cluster.status() == ClusterStatus.UPDATING;
  }

  private static Map<String, String> attributes(Cluster cluster) {
    if (!runs(cluster)) {
      return Map.of();
    }
    Optional<KubernetesNetworkConfigResponse> network =
        Optional.ofNullable(cluster.kubernetesNetworkConfig());
    return Map.of(
        EksParams.ENDPOINT, cluster.endpoint(),
        EksParams.AUTHORITY, cluster.certificateAuthority().data(),
        EksParams.VERSION, cluster.version(),
        EksParams.SECURITY_GROUP,
            Objects.toString(cluster.resourcesVpcConfig().clusterSecurityGroupId(), ""),
        EksParams.SERVICE_RANGE,
            network
                .map(found ->
                    found.ipFamily() == IpFamily.IPV6
                        ? found.serviceIpv6Cidr()
                        : found.serviceIpv4Cidr())
                .orElse(""),
        EksParams.ISSUER,
            Optional.ofNullable(cluster.identity())
                .map(Identity::oidc)
                .map(OIDC::issuer)
                .orElse(""));
  }
}
