package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.eks.model.Addon;
import software.amazon.awssdk.services.eks.model.AddonStatus;
import software.amazon.awssdk.services.eks.model.DescribeAddonResponse;

/** An add-on of an EKS cluster. Its identifier is {@code CLUSTER/NAME}. */
final class EksAddonDriver extends EksDriver {
  EksAddonDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return EksKinds.ADDON;
  }

  private static String id(PartTry attempt) {
    return attempt.input(EksKinds.KEY_CLUSTER)
        + "/"
        + attempt.parameters(EksParams.Addon.class).declared().name;
  }

  private Uni<Addon> describe(Account account, String id) {
    String[] names = id.split("/", 2);
    return calls
        .eks(
            account,
            AwsCalls.READ,
            "DescribeAddon " + names[1],
            eks -> eks.describeAddon(r -> r.clusterName(names[0]).addonName(names[1])))
        .map(DescribeAddonResponse::addon);
  }

  /** The cluster is the owner's, so a declared add-on is the owner's too, whoever installed it. */
  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(describe(attempt.account(), id(attempt)))
        .map(found -> Optional.ofNullable(found).map(_ -> id(attempt)));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return requireOwnCluster(calls, attempt).chain(() -> requestCreation(attempt));
  }

  private Uni<String> requestCreation(PartTry attempt) {
    EksParams.Addon wanted = attempt.parameters(EksParams.Addon.class);
    var declared = wanted.declared();
    return calls
        .eks(
            attempt.account(),
            AwsCalls.CREATE_WITH_TOKEN,
            "CreateAddon " + declared.name + " " + declared.version,
            eks ->
                eks.createAddon(r ->
                    r.clusterName(attempt.input(EksKinds.KEY_CLUSTER))
                        .addonName(declared.name)
                        .addonVersion(declared.version)
                        .configurationValues(declared.configuration)
                        .serviceAccountRoleArn(declared.serviceAccountRoleARN)
                        .resolveConflicts(resolution(declared))
                        .clientRequestToken(token(attempt, "create"))
                        .tags(wanted.tags())))
        .replaceWith(id(attempt));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    EksParams.Addon wanted = attempt.parameters(EksParams.Addon.class);
    return describe(attempt.account(), id)
        .call(() -> requireOwnCluster(calls, attempt))
        .call(addon -> tag(calls, attempt, addon.addonArn(), addon.tags(), wanted.tags()))
        .flatMap(addon ->
            isSettled(addon) && differs(addon, wanted)
                ? update(attempt, addon, wanted.declared())
                    .replaceWith(PartOutcome.pending(id, attributes(addon)))
                : Uni.createFrom().item(new PartOutcome(id, works(addon), attributes(addon))));
  }

  private Uni<?> update(PartTry attempt, Addon addon, AWSManagedControlPlaneSpec.Addon declared) {
    return calls.eks(
        attempt.account(),
        AwsCalls.CREATE_WITH_TOKEN,
        "UpdateAddon " + declared.name + " " + declared.version,
        eks ->
            eks.updateAddon(r ->
                r.clusterName(addon.clusterName())
                    .addonName(declared.name)
                    .addonVersion(declared.version)
                    .configurationValues(configuration(declared.configuration))
                    .serviceAccountRoleArn(declared.serviceAccountRoleARN)
                    .resolveConflicts(resolution(declared))
                    .clientRequestToken(token(attempt, "update"))));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    String[] names = id.split("/", 2);
    Boolean preserve =
        PoolParams.read(attempt.request().parameters(), EksParams.Addon.class)
            .map(applied -> applied.declared().preserveOnDelete)
            .orElse(null);
    // Another owner may have created a cluster of the same name since.
    return describeCluster(attempt.account(), names[0])
        .chain(cluster ->
            isMine(cluster.tags(), attempt)
                ? calls
                    .eks(
                        attempt.account(),
                        AwsCalls.WRITE,
                        "DeleteAddon " + names[1],
                        eks ->
                            eks.deleteAddon(r ->
                                r.clusterName(names[0]).addonName(names[1]).preserve(preserve)))
                    .replaceWith(PartOutcome.going(id))
                : Uni.createFrom().item(PartOutcome.gone()));
  }

  /** An add-on whose update has failed still runs, so it is shown and not replaced. */
  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    return describe(account, part.id())
        .invoke(addon -> rejectSuccessor(addon.tags(), part))
        .map(addon -> {
          String problem = "EKS reports %s: %s".formatted(addon.statusAsString(), issues(addon));
          return switch (addon.status()) {
            case CREATE_FAILED, DELETE_FAILED -> Sighting.broken(part.id(), "AddonFailed", problem);
            case UPDATE_FAILED ->
                new Sighting(
                    part.id(), Presence.READY, attributes(addon), false, "AddonFailed", problem);
            default ->
                works(addon)
                        && AwsCalls.applied(part, EksParams.Addon.class)
                            .filter(wanted -> differs(addon, wanted))
                            .isPresent()
                    ? Sighting.drift(
                        part.id(), attributes(addon), "the add-on differs from the spec")
                    : Sighting.of(
                        part.id(),
                        works(addon) ? Presence.READY : Presence.PENDING,
                        attributes(addon));
          };
        });
  }

  /** CoreDNS is degraded until the cluster has nodes. */
  private static boolean works(Addon addon) {
    return addon.status() == AddonStatus.ACTIVE || addon.status() == AddonStatus.DEGRADED;
  }

  private static boolean isSettled(Addon addon) {
    return works(addon) || addon.status() == AddonStatus.UPDATE_FAILED;
  }

  /** An update without a role removes the present one. */
  private static boolean differs(Addon addon, EksParams.Addon wanted) {
    var declared = wanted.declared();
    return !declared.version.equals(addon.addonVersion())
        || !configuration(declared.configuration).equals(configuration(addon.configurationValues()))
        || (wanted.roleRemoved() && addon.serviceAccountRoleArn() != null)
        || (declared.serviceAccountRoleARN != null
            && !declared.serviceAccountRoleARN.equals(addon.serviceAccountRoleArn()));
  }

  /** An update without values would keep the former ones. */
  private static String configuration(String values) {
    return values == null || values.isBlank() ? "{}" : values.strip();
  }

  private static String resolution(AWSManagedControlPlaneSpec.Addon declared) {
    return Objects.toString(declared.conflictResolution, "overwrite").toUpperCase(Locale.ROOT);
  }

  private static String issues(Addon addon) {
    return Stream.ofNullable(addon.health())
        .flatMap(health -> health.issues().stream())
        .map(issue -> issue.codeAsString() + ": " + issue.message())
        .collect(Collectors.joining("\n"));
  }

  private static Map<String, String> attributes(Addon addon) {
    return Map.of(
        EksParams.VERSION,
        addon.addonVersion(),
        EksParams.ARN,
        addon.addonArn(),
        EksParams.STATUS,
        addon.statusAsString(),
        EksParams.ISSUES,
        issues(addon));
  }
}
