package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.EksWorkers;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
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
import java.util.Optional;
import software.amazon.awssdk.services.eks.model.AccessEntry;

/**
 * Lets the role of an instance profile register Nodes, and restores that right when EKS or a person
 * takes it. The right stays after the part, since a node group may have the same role. The
 * identifier is the cluster's name.
 */
final class EksNodeRoleDriver extends EksDriver {
  private final KubeSystem system;

  EksNodeRoleDriver(AwsCalls calls, KubeSystem system) {
    super(calls);
    this.system = system;
  }

  @Override
  public String kind() {
    return EksKinds.NODE_ROLE;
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
  public Uni<PartOutcome> configure(PartTry attempt, String cluster) {
    EksParams.NodeRole wanted = attempt.parameters(EksParams.NodeRole.class);
    String key = attempt.clusterKey().namespace() + "/" + attempt.clusterKey().cluster();
    return findRole(attempt.account(), wanted.profile().replaceFirst(".*/", ""))
        .call(role ->
            wanted.byEntry()
                ? requireOwnCluster(calls, attempt).call(() -> admitByEntry(attempt, cluster, role))
                : admitByMapping(attempt, role))
        .map(role ->
            PartOutcome.ready(cluster, Map.of(EksParams.ROLE, role, EksParams.CLUSTER_KEY, key)));
  }

  private Uni<?> admitByEntry(PartTry attempt, String cluster, String role) {
    return findEntry(attempt.account(), cluster, role)
        .onItem()
        .ifNull()
        .switchTo(() -> createEntry(attempt, cluster, role))
        .invoke(entry -> {
          if (!admitsNodes(entry)) {
            throw AwsFailures.exception(
                Category.NOT_YET,
                ("spec.accessEntries: workers with the IAM role %s need an access entry of type"
                        + " ec2_linux, but the role's entry has the type %s: remove that entry, so that the"
                        + " provider can create the correct one")
                    .formatted(role, entry.type().toLowerCase(Locale.ROOT)));
          }
        })
        .call(entry ->
            EksAccessEntryDriver.isOfPart(entry, attempt)
                ? tag(
                    calls,
                    attempt,
                    entry.accessEntryArn(),
                    entry.tags(),
                    attempt.parameters(EksParams.NodeRole.class).tags())
                : Uni.createFrom().voidItem());
  }

  /** Null if the role has none. */
  private Uni<AccessEntry> findEntry(Account account, String cluster, String role) {
    return LimitedCalls.absentIfUnknown(
        calls
            .eks(
                account,
                AwsCalls.READ,
                "DescribeAccessEntry " + role,
                eks -> eks.describeAccessEntry(r -> r.clusterName(cluster).principalArn(role)))
            .map(answer -> answer.accessEntry()));
  }

  private Uni<AccessEntry> createEntry(PartTry attempt, String cluster, String role) {
    Map<String, String> tags = attempt.parameters(EksParams.NodeRole.class).tags();
    return calls
        .eks(
            attempt.account(),
            AwsCalls.WRITE,
            "CreateAccessEntry " + role,
            eks ->
                eks.createAccessEntry(
                    r -> r.clusterName(cluster).principalArn(role).type("EC2_LINUX").tags(tags)))
        .map(answer -> answer.accessEntry());
  }

  /** The types EC2, EC2_LINUX and EC2_WINDOWS do. */
  private static boolean admitsNodes(AccessEntry entry) {
    return entry != null && entry.type().startsWith("EC2");
  }

  private Uni<Void> admitByMapping(PartTry attempt, String role) {
    return system
        .change(
            attempt,
            objects -> objects.editConfigMap(AwsAuth.NAME, map -> AwsAuth.admitNodes(map, role)))
        .chain(() -> isMapped(attempt.clusterKey(), role))
        .invoke(mapped -> {
          if (!mapped) {
            throw AwsFailures.exception(
                Category.NOT_YET,
                ("spec.iamAuthenticatorConfig: workers with the role %s need the group %s, which is"
                        + " missing from the role's entry in aws-auth: add the group, or remove that entry")
                    .formatted(role, EksWorkers.NODES));
          }
        })
        .replaceWithVoid();
  }

  private Uni<Boolean> isMapped(ClusterKey cluster, String role) {
    return system.call(
        cluster,
        objects ->
            objects
                .findConfigMap(AwsAuth.NAME)
                .filter(map -> AwsAuth.admitsNodes(map, role))
                .isPresent());
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String cluster) {
    return Uni.createFrom().item(PartOutcome.gone());
  }

  /** A part that an older build has applied lacks the attributes, and gets them by a drift. */
  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    String role = part.attributes().get(EksParams.ROLE);
    Optional<EksParams.NodeRole> applied = AwsCalls.applied(part, EksParams.NodeRole.class);
    Uni<Boolean> admitted;
    if (role == null || applied.isEmpty()) {
      admitted = Uni.createFrom().item(false);
    } else if (applied.get().byEntry()) {
      admitted = findEntry(account, part.id(), role).map(EksNodeRoleDriver::admitsNodes);
    } else {
      String[] key = part.attributes().get(EksParams.CLUSTER_KEY).split("/", 2);
      admitted = isMapped(new ClusterKey(key[0], key[1]), role);
    }
    return admitted.map(found ->
        found
            ? Sighting.of(part.id(), Presence.READY, Map.of())
            : Sighting.drift(
                part.id(),
                Map.of(),
                "the workers' IAM role is not authorized to register Nodes in the EKS cluster"));
  }

  /**
   * Upstream's IAM policy does not allow reading a profile. Its profiles have their role's name.
   */
  private Uni<String> findRole(Account account, String profile) {
    return LimitedCalls.absentIfUnknown(
            calls
                .iam(
                    account,
                    AwsCalls.READ,
                    "GetInstanceProfile " + profile,
                    iam -> iam.getInstanceProfile(r -> r.instanceProfileName(profile)))
                .map(answer ->
                    answer.instanceProfile().roles().stream()
                        .map(role -> role.arn())
                        .findFirst()
                        .orElse(null)))
        .onItem()
        .ifNull()
        .failWith(() ->
            AwsFailures.exception(
                Category.NOT_YET,
                ("iamInstanceProfile: the instance profile %s does not exist or has no"
                        + " IAM role: create it with a role")
                    .formatted(profile)))
        .onFailure(failure -> CloudException.is(failure, Category.UNAUTHORIZED))
        .recoverWithUni(() -> findRoleOfSameName(account, profile));
  }

  private Uni<String> findRoleOfSameName(Account account, String profile) {
    return LimitedCalls.absentIfUnknown(
            calls
                .iam(
                    account,
                    AwsCalls.READ,
                    "GetRole " + profile,
                    iam -> iam.getRole(r -> r.roleName(profile)))
                .map(answer -> answer.role().arn()))
        .onItem()
        .ifNull()
        .failWith(() ->
            AwsFailures.exception(
                Category.UNAUTHORIZED,
                ("iamInstanceProfile: the provider has no permission to read the instance profile %s, and"
                        + " found no IAM role of the same name to use instead: allow iam:GetInstanceProfile in the"
                        + " provider's IAM policy")
                    .formatted(profile)));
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
