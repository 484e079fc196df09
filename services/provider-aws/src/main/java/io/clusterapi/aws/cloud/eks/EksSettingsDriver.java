package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.model.infrastructure.aws.EksVersion;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.services.eks.EksAsyncClient;
import software.amazon.awssdk.services.eks.model.Cluster;
import software.amazon.awssdk.services.eks.model.ClusterStatus;
import software.amazon.awssdk.services.eks.model.ControlPlaneScalingConfig;
import software.amazon.awssdk.services.eks.model.DescribeUpdateResponse;
import software.amazon.awssdk.services.eks.model.EncryptionConfig;
import software.amazon.awssdk.services.eks.model.ErrorDetail;
import software.amazon.awssdk.services.eks.model.LogSetup;
import software.amazon.awssdk.services.eks.model.Logging;
import software.amazon.awssdk.services.eks.model.ProvisionedControlPlaneTier;
import software.amazon.awssdk.services.eks.model.Update;
import software.amazon.awssdk.services.eks.model.UpdateClusterConfigRequest;
import software.amazon.awssdk.services.eks.model.VpcConfigRequest;
import software.amazon.awssdk.services.eks.model.VpcConfigResponse;

/**
 * The version and settings of an EKS cluster. EKS takes one update at a time, of one type, and one
 * minor version a step. So each operation begins one update, and the part drifts until none is
 * left.
 */
final class EksSettingsDriver extends EksDriver {
  private static final List<String> LOGS =
      List.of("api", "audit", "authenticator", "controllerManager", "scheduler");
  private static final List<String> MODES = List.of("CONFIG_MAP", "API_AND_CONFIG_MAP", "API");
  private static final List<String> ANYWHERE = List.of("0.0.0.0/0", "::/0");

  /**
   * @param action names the call for people
   * @param call takes the client token
   */
  private record Step(
      String action, BiFunction<EksAsyncClient, String, CompletableFuture<Update>> call) {}

  EksSettingsDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return EksKinds.SETTINGS;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.input(EksKinds.KEY_CLUSTER));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String name) {
    return requireOwnCluster(calls, attempt)
        .flatMap(cluster -> {
          Optional<Step> step = next(cluster, attempt.parameters(EksParams.Settings.class));
          if (cluster.status() != ClusterStatus.ACTIVE || step.isEmpty()) {
            return Uni.createFrom()
                .item(
                    new PartOutcome(
                        name, cluster.status() == ClusterStatus.ACTIVE, attributes(cluster, "")));
          }
          String action = step.get().action();
          return calls
              .eks(
                  attempt.account(),
                  AwsCalls.CREATE_WITH_TOKEN,
                  action,
                  eks -> step.get().call().apply(eks, token(attempt, action)))
              .map(update -> PartOutcome.pending(name, attributes(cluster, update.id())));
        });
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String name) {
    return Uni.createFrom().item(PartOutcome.gone());
  }

  /**
   * The cluster stays ACTIVE for a moment after a call, so the update itself tells when it has
   * ended. Upstream's IAM policy does not allow reading it, and a late read misses it: then the
   * cluster's state must do.
   */
  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    String id = part.attributes().getOrDefault(EksParams.UPDATE, "");
    if (id.isEmpty()) {
      return compare(account, part);
    }
    return calls
        .eks(
            account,
            AwsCalls.READ,
            "DescribeUpdate " + id,
            eks -> eks.describeUpdate(r -> r.name(part.id()).updateId(id)))
        .map(DescribeUpdateResponse::update)
        .flatMap(update ->
            switch (update.status()) {
              case SUCCESSFUL -> compare(account, part);
              case FAILED, CANCELLED ->
                  Uni.createFrom()
                      .item(
                          Sighting.broken(
                              part.id(),
                              "UpdateFailed",
                              "The EKS update of type %s ended with status %s: %s"
                                  .formatted(
                                      update.typeAsString(),
                                      update.statusAsString(),
                                      update.errors().stream()
                                          .map(ErrorDetail::errorMessage)
                                          .toList())));
              default -> Uni.createFrom().item(Sighting.of(part.id(), Presence.PENDING, Map.of()));
            })
        .onFailure(failure ->
            CloudException.is(failure, Category.UNAUTHORIZED)
                || CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithUni(() -> compare(account, part));
  }

  private Uni<Sighting> compare(Account account, PartWatchRequest part) {
    return describeCluster(account, part.id())
        .invoke(cluster -> rejectSuccessor(cluster.tags(), part))
        .map(cluster -> {
          boolean active = cluster.status() == ClusterStatus.ACTIVE;
          return AwsCalls.applied(part, EksParams.Settings.class)
              .filter(_ -> active)
              .flatMap(wanted -> next(cluster, wanted))
              .map(step ->
                  Sighting.drift(
                      part.id(),
                      attributes(cluster, ""),
                      "the EKS cluster differs from the spec; the provider will correct it by calling "
                          + step.action()))
              .orElseGet(() ->
                  Sighting.of(
                      part.id(),
                      active ? Presence.READY : Presence.PENDING,
                      attributes(
                          cluster,
                          active ? "" : part.attributes().getOrDefault(EksParams.UPDATE, ""))));
        });
  }

  private static Map<String, String> attributes(Cluster cluster, String update) {
    return Map.of(EksParams.VERSION, cluster.version(), EksParams.UPDATE, update);
  }

  /** The version comes last: an upgrade that EKS refuses must not hold back a closed endpoint. */
  private static Optional<Step> next(Cluster cluster, EksParams.Settings wanted) {
    if (accessDiffers(cluster.resourcesVpcConfig(), wanted)) {
      return configuring(
          cluster, "endpointAccess", r -> r.resourcesVpcConfig(endpointAccess(wanted).build()));
    }
    if (wanted.logs() != null && !wanted.logs().equals(enabledLogs(cluster))) {
      return configuring(cluster, "logging", r -> r.logging(logging(wanted)));
    }
    int mode =
        cluster.accessConfig() == null
            ? 0
            : MODES.indexOf(cluster.accessConfig().authenticationModeAsString());
    if (mode < MODES.indexOf(wanted.authenticationMode())) {
      return configuring(
          cluster,
          "accessConfig " + MODES.get(mode + 1),
          r -> r.accessConfig(access -> access.authenticationMode(MODES.get(mode + 1))));
    }
    if (wanted.supportType() != null
        && (cluster.upgradePolicy() == null
            || !wanted.supportType().equals(cluster.upgradePolicy().supportTypeAsString()))) {
      return configuring(
          cluster,
          "upgradePolicy",
          r -> r.upgradePolicy(policy -> policy.supportType(wanted.supportType())));
    }
    if (wanted.key() != null && cluster.encryptionConfig().isEmpty()) {
      return Optional.of(
          new Step(
              "AssociateEncryptionConfig for spec.encryptionConfig",
              (eks, token) ->
                  eks.associateEncryptionConfig(r ->
                          r.clusterName(cluster.name())
                              .clientRequestToken(token)
                              .encryptionConfig(encryption(wanted)))
                      .thenApply(answer -> answer.update())));
    }
    if (wanted.tier() != null && !wanted.tier().equals(tier(cluster))) {
      return configuring(
          cluster,
          "controlPlaneScalingConfig",
          r -> r.controlPlaneScalingConfig(scaling -> scaling.tier(wanted.tier())));
    }
    // EKS may have upgraded an old cluster beyond the declared version, and never goes back.
    return EksVersion.parse(cluster.version())
        .filter(running -> EksVersion.parse(wanted.version()).filter(running::isBefore).isPresent())
        .map(running -> running.next().toString())
        .map(version ->
            new Step(
                "UpdateClusterVersion " + version + " for spec.version",
                (eks, token) ->
                    eks.updateClusterVersion(
                            r -> r.name(cluster.name()).clientRequestToken(token).version(version))
                        .thenApply(answer -> answer.update())));
  }

  private static Optional<Step> configuring(
      Cluster cluster, String field, Consumer<UpdateClusterConfigRequest.Builder> change) {
    return Optional.of(
        new Step(
            "UpdateClusterConfig for spec." + field,
            (eks, token) ->
                eks.updateClusterConfig(
                        r -> change.accept(r.name(cluster.name()).clientRequestToken(token)))
                    .thenApply(answer -> answer.update())));
  }

  private static boolean accessDiffers(VpcConfigResponse found, EksParams.Settings wanted) {
    boolean sameRanges =
        wanted.publicRanges().isEmpty()
            ? ANYWHERE.containsAll(found.publicAccessCidrs())
            : Set.copyOf(wanted.publicRanges()).equals(Set.copyOf(found.publicAccessCidrs()));
    return wanted.publicAccess() != Boolean.TRUE.equals(found.endpointPublicAccess())
        || wanted.privateAccess() != Boolean.TRUE.equals(found.endpointPrivateAccess())
        || (wanted.publicAccess() && !sameRanges);
  }

  private static String tier(Cluster cluster) {
    return Optional.ofNullable(cluster.controlPlaneScalingConfig())
        .map(ControlPlaneScalingConfig::tierAsString)
        .orElse(ProvisionedControlPlaneTier.STANDARD.toString());
  }

  private static List<String> enabledLogs(Cluster cluster) {
    return Stream.ofNullable(cluster.logging())
        .flatMap(logging -> logging.clusterLogging().stream())
        .filter(setup -> Boolean.TRUE.equals(setup.enabled()))
        .flatMap(setup -> setup.typesAsStrings().stream())
        .sorted()
        .toList();
  }

  static VpcConfigRequest.Builder endpointAccess(EksParams.Settings settings) {
    VpcConfigRequest.Builder access =
        VpcConfigRequest.builder()
            .endpointPublicAccess(settings.publicAccess())
            .endpointPrivateAccess(settings.privateAccess());
    return settings.publicAccess()
        ? access.publicAccessCidrs(
            settings.publicRanges().isEmpty() ? ANYWHERE.subList(0, 1) : settings.publicRanges())
        : access;
  }

  static Logging logging(EksParams.Settings settings) {
    return Logging.builder()
        .clusterLogging(
            Stream.of(true, false)
                .map(on ->
                    LogSetup.builder()
                        .enabled(on)
                        .typesWithStrings(
                            LOGS.stream()
                                .filter(log -> settings.logs().contains(log) == on)
                                .toList())
                        .build())
                .filter(setup -> !setup.typesAsStrings().isEmpty())
                .toList())
        .build();
  }

  static EncryptionConfig encryption(EksParams.Settings settings) {
    return EncryptionConfig.builder()
        .resources("secrets")
        .provider(provider -> provider.keyArn(settings.key()))
        .build();
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }

  @Override
  public boolean isResource() {
    return false;
  }
}
