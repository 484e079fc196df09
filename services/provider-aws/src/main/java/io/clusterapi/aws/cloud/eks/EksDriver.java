package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.driver.NetworkPace;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.eks.model.Cluster;
import software.amazon.awssdk.services.eks.model.DescribeClusterResponse;

/**
 * The common part of drivers for EKS, which describes one resource a call and refuses a second of
 * one name.
 */
abstract class EksDriver implements PartDriver {
  protected final AwsCalls calls;

  EksDriver(AwsCalls calls) {
    this.calls = calls;
  }

  /** The state of one part. A failure of the category NOT_FOUND means that EKS does not know it. */
  protected abstract Uni<Sighting> sight(Account account, PartWatchRequest part);

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  @Override
  public int batch() {
    return 1;
  }

  @Override
  public int intervalsPerObservation() {
    return NetworkPace.TURNS;
  }

  @Override
  public final Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUniAndConcatenate(part ->
            LimitedCalls.absentIfUnknown(sight(account, part))
                .replaceIfNullWith(() -> Sighting.of(part.id(), Presence.UNKNOWN, Map.of())))
        .collect()
        .asList();
  }

  final Uni<Cluster> describeCluster(Account account, String name) {
    return describeCluster(calls, account, name);
  }

  private static Uni<Cluster> describeCluster(AwsCalls calls, Account account, String name) {
    return calls
        .eks(
            account,
            AwsCalls.READ,
            "DescribeCluster " + name,
            eks -> eks.describeCluster(r -> r.name(name)))
        .map(DescribeClusterResponse::cluster);
  }

  /** The cluster that a part changes. Another owner may have created one of the same name since. */
  static Uni<Cluster> requireOwnCluster(AwsCalls calls, PartTry attempt) {
    String name = attempt.input(EksKinds.KEY_CLUSTER);
    return describeCluster(calls, attempt.account(), name)
        .invoke(cluster -> {
          if (!isMine(cluster.tags(), attempt)) {
            throw AwsFailures.exception(
                Category.NOT_YET,
                ("The EKS cluster %s does not have this object's ownership tag %s, so"
                        + " the provider does not modify it")
                    .formatted(name, AwsTags.OWNER_UID));
          }
        });
  }

  /** Fails an observation as "not found" if these tags name another owner. */
  static void rejectSuccessor(Map<String, String> tags, PartWatchRequest part) {
    if (!tags.getOrDefault(AwsTags.OWNER_UID, part.mark()).equals(part.mark())) {
      throw AwsFailures.exception(
          Category.NOT_FOUND, part.id() + " has the ownership tag of another object");
    }
  }

  /** Whether the owner of the part has made the resource with these tags. */
  static boolean isMine(Map<String, String> tags, PartTry attempt) {
    return attempt.owner().mark().equals(tags.get(AwsTags.OWNER_UID));
  }

  /** Removes the tags that have left the declaration, and adds those that are missing or differ. */
  static Uni<Void> tag(
      AwsCalls calls,
      PartTry attempt,
      String arn,
      Map<String, String> found,
      Map<String, String> wanted) {
    List<String> removed = attempt.removedTags(found);
    Uni<?> steps = Uni.createFrom().voidItem();
    if (!removed.isEmpty()) {
      steps =
          steps.call(() ->
              calls.eks(
                  attempt.account(),
                  AwsCalls.WRITE,
                  "UntagResource " + arn,
                  eks -> eks.untagResource(r -> r.resourceArn(arn).tagKeys(removed))));
    }
    if (!found.entrySet().containsAll(wanted.entrySet())) {
      steps =
          steps.call(() ->
              calls.eks(
                  attempt.account(),
                  AwsCalls.WRITE,
                  "TagResource " + arn,
                  eks -> eks.tagResource(r -> r.resourceArn(arn).tags(wanted))));
    }
    return steps.replaceWithVoid();
  }

  /**
   * A client token for one step of one operation. It is the same in every try. EKS wants 33 to 126
   * characters, which its model does not say.
   */
  static String token(PartTry attempt, String step) {
    return "capi-"
        + ChildNames.token(attempt.token(), Integer.toString(attempt.request().serial()), step);
  }
}
