package io.clusterapi.aws.cloud;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.aws.planning.BucketParts;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.Regions;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.services.s3.model.CreateBucketRequest;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Creates and deletes a cluster's bucket. Each cluster keeps an empty object in the bucket as its
 * mark. S3 deletes only empty buckets, so a shared bucket stays until its last cluster is gone. The
 * identifier is the path of that mark.
 */
final class BucketDriver implements PartDriver {
  /** The one region that CreateBucket must not name. */
  private static final String FIRST_REGION = "us-east-1";

  private final AwsCalls calls;

  BucketDriver(AwsCalls calls) {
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
        .item(bucket.name() + "/" + marks(bucket.role()) + attempt.owner().uid());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.Bucket bucket = attempt.parameters(Params.Bucket.class);
    Account account = attempt.account();
    ObjectPath mark = ObjectPath.parse(id);
    Uni<?> steps =
        isOwned(mark)
            ? createBucket(account, bucket.name())
                .chain(() -> writeMark(account, mark))
                .chain(() -> writeTags(account, bucket))
                .chain(() -> writePolicy(account, bucket))
            : writeMark(account, mark);
    return steps
        .replaceWith(PartOutcome.ready(id, Map.of()))
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .transform(
            failure ->
                AwsFailures.exception(
                    Category.NOT_YET,
                    "spec.s3Bucket.name: S3 does not know the bucket %s; the provider tries again"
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

  private Uni<?> writeMark(Account account, ObjectPath mark) {
    return calls.s3(
        account,
        AwsCalls.WRITE,
        "PutObject in the bucket " + mark.bucket(),
        s3 -> s3.putObject(r -> r.bucket(mark.bucket()).key(mark.key()), AsyncRequestBody.empty()));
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

  private Uni<?> writePolicy(Account account, Params.Bucket bucket) {
    return calls
        .accountId(account)
        .map(id -> policy(bucket, Regions.partition(account.scope()), id))
        .chain(
            policy ->
                calls.s3(
                    account,
                    AwsCalls.WRITE,
                    "PutBucketPolicy of " + bucket.name(),
                    s3 -> s3.putBucketPolicy(r -> r.bucket(bucket.name()).policy(policy))));
  }

  /** Demands TLS, and lets each role read its own folder. A profile's role has its name. */
  private static String policy(Params.Bucket bucket, String partition, String accountId) {
    String arn = "arn:%s:s3:::%s/".formatted(partition, bucket.name());
    ObjectNode policy = JsonNodeFactory.instance.objectNode().put("Version", "2012-10-17");
    ArrayNode statements = policy.putArray("Statement");
    statements
        .addObject()
        .put("Effect", "Deny")
        .put("Principal", "*")
        .put("Action", "s3:*")
        .put("Resource", arn + "*")
        .withObject("/Condition/Bool")
        .put("aws:SecureTransport", "false");
    bucket
        .readers()
        .forEach(
            (folder, profiles) -> {
              for (String profile : profiles) {
                statements
                    .addObject()
                    .put("Effect", "Allow")
                    .put("Action", "s3:GetObject")
                    .put("Resource", arn + folder + "/*")
                    .putObject("Principal")
                    .put("AWS", "arn:%s:iam::%s:role/%s".formatted(partition, accountId, profile));
              }
            });
    return policy.toString();
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    ObjectPath mark = ObjectPath.parse(id);
    Uni<?> steps =
        calls.s3(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteObject in the bucket " + mark.bucket(),
            s3 -> s3.deleteObject(r -> r.bucket(mark.bucket()).key(mark.key())));
    if (isOwned(mark)) {
      steps =
          steps.chain(
              () ->
                  calls.s3(
                      attempt.account(),
                      AwsCalls.WRITE,
                      "DeleteBucket " + mark.bucket(),
                      s3 -> s3.deleteBucket(r -> r.bucket(mark.bucket()))));
    }
    return steps
        .replaceWith(PartOutcome.gone())
        .onFailure(failure -> hasCode(failure, "BucketNotEmpty"))
        .recoverWithItem(PartOutcome.gone());
  }

  private static boolean hasCode(Throwable failure, String code) {
    return failure instanceof CloudException cloud && cloud.failure().code().equals(code);
  }
}
