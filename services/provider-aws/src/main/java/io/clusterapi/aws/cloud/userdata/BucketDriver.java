package io.clusterapi.aws.cloud.userdata;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.client.ObjectPath;
import io.clusterapi.aws.planning.BucketParts;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.Regions;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.services.s3.model.CreateBucketRequest;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Creates and deletes a cluster's bucket. Each cluster keeps an object in the bucket as its mark.
 * Only clusters of the same namespace may join the owners. S3 deletes only empty buckets, so a
 * shared bucket stays until its last cluster is gone. The identifier is the path of that mark.
 */
public final class BucketDriver implements PartDriver {
  /** The one region that CreateBucket must not name. */
  private static final String FIRST_REGION = "us-east-1";

  private final AwsCalls calls;

  public BucketDriver(AwsCalls calls) {
    this.calls = calls;
  }

  /** The prefix of the marks of owners or of guests. */
  static String marks(String role) {
    return "cluster-api/" + role + "/";
  }

  @Override
  public String kind() {
    return PartKinds.BUCKET;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  // Every step can be repeated, so all of them are configuration.
  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.Bucket bucket = attempt.parameters(Params.Bucket.class);
    return Uni.createFrom()
        .item(bucket.name() + "/" + marks(bucket.role()) + attempt.owner().mark());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.Bucket bucket = attempt.parameters(Params.Bucket.class);
    Account account = attempt.account();
    ObjectPath mark = ObjectPath.parse(id);
    Uni<?> steps =
        isOwned(mark)
            ? createBucket(account, bucket.name())
                .chain(() -> join(attempt, bucket, mark))
                .call(() -> writeTags(account, bucket))
                .chain(marks -> writePolicy(account, bucket.name(), marks))
            : writeMark(account, mark, "");
    return steps
        .replaceWith(
            PartOutcome.ready(
                id,
                bucket.prefix() == null ? Map.of() : Map.of(BucketParts.PREFIX, bucket.prefix())))
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .transform(_ ->
            AwsFailures.exception(
                Category.NOT_YET,
                "spec.s3Bucket.name: S3 cannot find the bucket %s; the provider tries again"
                    .formatted(bucket.name())));
  }

  private static boolean isOwned(ObjectPath mark) {
    return mark.key().startsWith(marks(BucketParts.OWNER));
  }

  private Uni<?> createBucket(Account account, String name) {
    CreateBucketRequest.Builder request = CreateBucketRequest.builder().bucket(name);
    if (!account.scope().equals(FIRST_REGION)) {
      request.createBucketConfiguration(place -> place.locationConstraint(account.scope()));
    }
    return calls
        .s3(account, AwsCalls.WRITE, "CreateBucket " + name, s3 -> s3.createBucket(request.build()))
        .onFailure(failure -> hasCode(failure, "BucketAlreadyOwnedByYou"))
        .recoverWithNull();
  }

  /**
   * The owners' marks in a bucket.
   *
   * @param versions the ETag of each mark, by key
   * @param contents by key
   */
  private record OwnerMarks(Map<String, String> versions, Map<String, BucketMark> contents) {}

  /**
   * Writes the cluster's mark, and returns all marks. A newcomer looks at the others before and
   * after it writes, so that two namespaces that come at the same time do not both stay.
   */
  private Uni<OwnerMarks> join(PartTry attempt, Params.Bucket bucket, ObjectPath path) {
    Account account = attempt.account();
    return readMarks(account, bucket.name())
        .chain(before -> {
          BucketMark earlier = before.contents().get(path.key());
          boolean flat = earlier != null && earlier.flat();
          boolean member = flat || (earlier != null && attempt.request().verb() == Verb.UPDATE);
          BucketMark mark = new BucketMark(attempt.owner().namespace(), bucket.readers(), flat);
          return refuseStrangers(attempt, path, member ? Map.of() : before.contents())
              .chain(() ->
                  mark.equals(earlier)
                      ? Uni.createFrom().item(before)
                      : writeMark(account, path, mark.content())
                          .chain(() -> readMarks(account, bucket.name())))
              .call(all -> refuseStrangers(attempt, path, member ? Map.of() : all.contents()));
        });
  }

  /** The message names no other tenant. */
  private Uni<?> refuseStrangers(PartTry attempt, ObjectPath own, Map<String, BucketMark> marks) {
    List<BucketMark> strangers =
        marks.values().stream()
            .filter(mark -> !mark.namespace().equals(attempt.owner().namespace()))
            .toList();
    if (strangers.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    CloudException refusal =
        AwsFailures.exception(
            Category.ALREADY_EXISTS,
            (strangers.stream().allMatch(BucketMark::namesNoNamespace)
                    ? "spec.s3Bucket.name: the bucket %s is used by another cluster, and the provider cannot"
                        + " tell whether that cluster is in the same namespace, because an earlier release did not"
                        + " record it. Upgrade and unpause that cluster so that its namespace is recorded, or"
                        + " choose another bucket name"
                    : "spec.s3Bucket.name: the bucket %s belongs to a cluster in another"
                        + " namespace: choose another name")
                .formatted(own.bucket()));
    Uni<?> withdrawal =
        marks.containsKey(own.key())
            ? deleteMark(attempt.account(), own)
            : Uni.createFrom().voidItem();
    return withdrawal.chain(() -> Uni.createFrom().failure(refusal));
  }

  private Uni<Map<String, String>> listMarks(Account account, String bucket) {
    return calls
        .s3(
            account,
            AwsCalls.READ,
            "ListObjectsV2 of the bucket " + bucket,
            s3 -> s3.listObjectsV2(r -> r.bucket(bucket).prefix(marks(BucketParts.OWNER))))
        .map(listed ->
            listed.contents().stream().collect(Collectors.toMap(S3Object::key, S3Object::eTag)));
  }

  private Uni<OwnerMarks> readMarks(Account account, String bucket) {
    return listMarks(account, bucket)
        .chain(versions ->
            Multi.createFrom()
                .iterable(versions.keySet())
                .onItem()
                .transformToUniAndConcatenate(key -> readMark(account, bucket, key))
                .collect()
                .asMap(Map.Entry::getKey, Map.Entry::getValue)
                .map(contents -> new OwnerMarks(versions, contents)));
  }

  /** Null for a mark that was deleted after the listing. */
  private Uni<Map.Entry<String, BucketMark>> readMark(Account account, String bucket, String key) {
    return calls
        .s3(
            account,
            AwsCalls.READ,
            "GetObject in the bucket " + bucket,
            s3 -> s3.getObject(r -> r.bucket(bucket).key(key), AsyncResponseTransformer.toBytes()))
        .map(content -> Map.entry(key, BucketMark.parse(content.asUtf8String())))
        .onFailure(failure -> hasCode(failure, "NoSuchKey"))
        .recoverWithNull();
  }

  private Uni<?> writeMark(Account account, ObjectPath mark, String content) {
    return calls.s3(
        account,
        AwsCalls.WRITE,
        "PutObject in the bucket " + mark.bucket(),
        s3 ->
            s3.putObject(
                r -> r.bucket(mark.bucket()).key(mark.key()),
                AsyncRequestBody.fromString(content)));
  }

  private Uni<?> deleteMark(Account account, ObjectPath mark) {
    return calls.s3(
        account,
        AwsCalls.WRITE,
        "DeleteObject in the bucket " + mark.bucket(),
        s3 -> s3.deleteObject(r -> r.bucket(mark.bucket()).key(mark.key())));
  }

  private Uni<?> writeTags(Account account, Params.Bucket bucket) {
    List<Tag> tags =
        bucket.tags().entrySet().stream()
            .map(tag -> Tag.builder().key(tag.getKey()).value(tag.getValue()).build())
            .toList();
    return calls.s3(
        account,
        AwsCalls.WRITE,
        "PutBucketTagging of " + bucket.name(),
        s3 -> s3.putBucketTagging(r -> r.bucket(bucket.name()).tagging(all -> all.tagSet(tags))));
  }

  /** S3 has no conditional write of a policy. So the try is repeated if a mark has changed. */
  private Uni<?> writePolicy(Account account, String bucket, OwnerMarks marks) {
    return calls
        .accountId(account)
        .map(id ->
            BucketMark.policy(
                bucket, marks.contents().values(), Regions.partition(account.scope()), id))
        .chain(policy ->
            calls.s3(
                account,
                AwsCalls.WRITE,
                "PutBucketPolicy of " + bucket,
                s3 -> s3.putBucketPolicy(r -> r.bucket(bucket).policy(policy))))
        .chain(() -> listMarks(account, bucket))
        .invoke(now -> {
          if (!now.equals(marks.versions())) {
            throw AwsFailures.exception(
                Category.NOT_YET,
                ("Another cluster has just changed the bucket %s; the provider will"
                        + " write the bucket policy again")
                    .formatted(bucket));
          }
        });
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    ObjectPath mark = ObjectPath.parse(id);
    Account account = attempt.account();
    Uni<?> steps =
        isOwned(mark)
            ? listMarks(account, mark.bucket())
                .chain(marks -> leave(account, mark, !marks.isEmpty()))
            : deleteMark(account, mark);
    return steps.replaceWith(PartOutcome.gone());
  }

  /** The part's own resource is its mark. The bucket goes with the last mark. */
  @Override
  public Uni<Collateral> collateral(PartTry attempt, String id) {
    ObjectPath mark = ObjectPath.parse(id);
    if (!isOwned(mark)) {
      return Uni.createFrom().item(Collateral.NONE);
    }
    return listMarks(attempt.account(), mark.bucket())
        .map(marks ->
            marks.keySet().stream().allMatch(mark.key()::equals)
                ? Collateral.of(
                    List.of(
                        new CloudResource(
                            kind(),
                            mark.bucket(),
                            "the bucket is deleted only if it contains nothing but this cluster's objects")),
                    List.of())
                : Collateral.NONE);
  }

  /**
   * A bucket without marks may be somebody else's of the same name, so its policy stays. It is
   * deleted if it is empty, because an earlier try may have removed the mark.
   */
  private Uni<Void> leave(Account account, ObjectPath own, boolean marked) {
    return deleteMark(account, own).chain(() -> deleteBucket(account, own.bucket(), marked));
  }

  private Uni<Void> deleteBucket(Account account, String bucket, boolean marked) {
    return calls
        .s3(
            account,
            AwsCalls.WRITE,
            "DeleteBucket " + bucket,
            s3 -> s3.deleteBucket(r -> r.bucket(bucket)))
        .replaceWithVoid()
        .onFailure(failure -> hasCode(failure, "BucketNotEmpty"))
        .recoverWithUni(() -> marked ? revoke(account, bucket) : Uni.createFrom().voidItem());
  }

  /**
   * Takes the roles of a cluster that has left out of the policy. A mark of release 0.3 names no
   * roles, so the policy stays as it is while one exists. A deleted role of another cluster makes
   * S3 refuse the policy, and must not hold up this deletion.
   */
  private Uni<Void> revoke(Account account, String bucket) {
    return readMarks(account, bucket)
        .call(marks ->
            marks.contents().values().stream().anyMatch(BucketMark::namesNoNamespace)
                ? Uni.createFrom().voidItem()
                : writePolicy(account, bucket, marks))
        .replaceWithVoid()
        .onFailure(failure -> hasCode(failure, "MalformedPolicy"))
        .recoverWithNull();
  }

  private static boolean hasCode(Throwable failure, String code) {
    return failure instanceof CloudException cloud && cloud.failure().code().equals(code);
  }
}
