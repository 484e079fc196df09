package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import software.amazon.awssdk.services.eks.model.AccessEntry;
import software.amazon.awssdk.services.eks.model.AccessScope;
import software.amazon.awssdk.services.eks.model.AssociatedAccessPolicy;
import software.amazon.awssdk.services.eks.model.DescribeAccessEntryResponse;

/** An access entry with its policies. Its identifier is the principal's ARN. */
final class EksAccessEntryDriver implements PartDriver {
  private static final String STANDARD = "STANDARD";

  private final AwsCalls calls;

  EksAccessEntryDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return EksKinds.ACCESS_ENTRY;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  private static AWSManagedControlPlaneSpec.AccessEntry declared(PartTry attempt) {
    return attempt.parameters(EksParams.AccessEntry.class).declared();
  }

  private static String cluster(PartTry attempt) {
    return attempt.input(EksKinds.KEY_CLUSTER);
  }

  private static String type(PartTry attempt) {
    return Objects.toString(declared(attempt).type, STANDARD).toUpperCase(Locale.ROOT);
  }

  private Uni<AccessEntry> describe(PartTry attempt, String principal) {
    return calls
        .eks(
            attempt.account(),
            AwsCalls.READ,
            "DescribeAccessEntry " + principal,
            eks ->
                eks.describeAccessEntry(
                    r -> r.clusterName(cluster(attempt)).principalArn(principal)))
        .map(DescribeAccessEntryResponse::accessEntry);
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(describe(attempt, declared(attempt).principalARN))
        .map(found -> Optional.ofNullable(found).map(AccessEntry::principalArn));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return EksDriver.requireOwnCluster(calls, attempt).chain(() -> requestCreation(attempt));
  }

  private Uni<String> requestCreation(PartTry attempt) {
    var entry = declared(attempt);
    return calls
        .eks(
            attempt.account(),
            AwsCalls.CREATE_WITH_TOKEN,
            "CreateAccessEntry " + entry.principalARN,
            eks ->
                eks.createAccessEntry(r ->
                    r.clusterName(cluster(attempt))
                        .principalArn(entry.principalARN)
                        .type(type(attempt))
                        .username(entry.username)
                        .kubernetesGroups(entry.kubernetesGroups)
                        .clientRequestToken(EksDriver.token(attempt, "create"))
                        .tags(attempt.parameters(EksParams.AccessEntry.class).tags())))
        .replaceWith(entry.principalARN);
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String principal) {
    return describe(attempt, principal)
        .call(() -> EksDriver.requireOwnCluster(calls, attempt))
        .call(found -> updateUser(attempt, found))
        .call(found -> updatePolicies(attempt, found))
        .call(found ->
            isOfPart(found, attempt)
                ? EksDriver.tag(
                    calls,
                    attempt,
                    found.accessEntryArn(),
                    found.tags(),
                    attempt.parameters(EksParams.AccessEntry.class).tags())
                : Uni.createFrom().voidItem())
        .replaceWith(PartOutcome.ready(principal, Map.of()));
  }

  private Uni<?> updateUser(PartTry attempt, AccessEntry found) {
    var entry = declared(attempt);
    if (!type(attempt).equals(found.type())) {
      throw AwsFailures.exception(
          Category.INVALID,
          ("spec.accessEntries: the access entry for %s already exists with the type %s, and EKS"
                  + " cannot change the type: remove the entry and apply, then add it again")
              .formatted(entry.principalARN, found.type()));
    }
    List<String> groups = Objects.requireNonNullElse(entry.kubernetesGroups, List.of());
    boolean same =
        Set.copyOf(groups).equals(Set.copyOf(found.kubernetesGroups()))
            && (entry.username == null || entry.username.equals(found.username()));
    return same || !found.type().equals(STANDARD)
        ? Uni.createFrom().voidItem()
        : calls.eks(
            attempt.account(),
            AwsCalls.WRITE,
            "UpdateAccessEntry " + entry.principalARN,
            eks ->
                eks.updateAccessEntry(r ->
                    r.clusterName(cluster(attempt))
                        .principalArn(entry.principalARN)
                        .username(entry.username)
                        .kubernetesGroups(groups)));
  }

  /**
   * An entry that EKS has made keeps its policies: that of the cluster's creator lets the provider
   * in.
   */
  private Uni<?> updatePolicies(PartTry attempt, AccessEntry found) {
    String principal = found.principalArn();
    Map<String, AccessScope> wanted = new TreeMap<>();
    Stream.ofNullable(declared(attempt).accessPolicies)
        .flatMap(List::stream)
        .forEach(policy ->
            wanted.put(
                policy.policyARN,
                AccessScope.builder()
                    .type(Objects.toString(policy.accessScope.type, "cluster"))
                    .namespaces(policy.accessScope.namespaces)
                    .build()));
    return calls
        .eks(
            attempt.account(),
            AwsCalls.READ,
            "ListAssociatedAccessPolicies " + principal,
            eks ->
                eks.listAssociatedAccessPolicies(
                    r -> r.clusterName(cluster(attempt)).principalArn(principal)))
        .flatMap(answer -> {
          Uni<?> steps = Uni.createFrom().voidItem();
          for (AssociatedAccessPolicy policy : answer.associatedAccessPolicies()) {
            if (!wanted.containsKey(policy.policyArn())
                && EksDriver.isMine(found.tags(), attempt)) {
              steps =
                  steps.call(() ->
                      LimitedCalls.unlessGone(
                          calls.eks(
                              attempt.account(),
                              AwsCalls.WRITE,
                              "DisassociateAccessPolicy " + policy.policyArn(),
                              eks ->
                                  eks.disassociateAccessPolicy(r ->
                                      r.clusterName(cluster(attempt))
                                          .principalArn(principal)
                                          .policyArn(policy.policyArn())))));
            }
          }
          for (Map.Entry<String, AccessScope> policy : wanted.entrySet()) {
            steps =
                steps.call(() ->
                    calls.eks(
                        attempt.account(),
                        AwsCalls.WRITE,
                        "AssociateAccessPolicy " + policy.getKey(),
                        eks ->
                            eks.associateAccessPolicy(r ->
                                r.clusterName(cluster(attempt))
                                    .principalArn(principal)
                                    .policyArn(policy.getKey())
                                    .accessScope(policy.getValue()))));
          }
          return steps;
        });
  }

  /** Only an entry that this part has made is deleted, not that of a node role. */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String principal) {
    return describe(attempt, principal)
        .call(found ->
            isOfPart(found, attempt)
                ? calls.eks(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DeleteAccessEntry " + principal,
                    eks ->
                        eks.deleteAccessEntry(
                            r -> r.clusterName(cluster(attempt)).principalArn(principal)))
                : Uni.createFrom().voidItem())
        .replaceWith(PartOutcome.gone());
  }

  static boolean isOfPart(AccessEntry entry, PartTry attempt) {
    return EksDriver.isMine(entry.tags(), attempt)
        && attempt.key().equals(entry.tags().get(AwsTags.PART));
  }
}
