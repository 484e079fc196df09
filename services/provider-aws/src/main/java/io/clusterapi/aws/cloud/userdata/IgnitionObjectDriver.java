package io.clusterapi.aws.cloud.userdata;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.client.ObjectPath;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.IgnitionData;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/**
 * Stores the Ignition config of a machine or pool in the cluster's bucket. Planners do not see the
 * bootstrap data, so every machine of such a cluster has this part. It stores nothing for a
 * cloud-config.
 */
public final class IgnitionObjectDriver implements PartDriver {
  /** Attribute with the version of the config; absent for data of another format. */
  public static final String VERSION = "ignitionVersion";

  /** Attribute with the life of a presigned URL; 0 if the instance's role reads the object. */
  static final String URL_SECONDS = "urlSeconds";

  private final AwsCalls calls;
  private final BootstrapData bootstrap;

  public IgnitionObjectDriver(AwsCalls calls, BootstrapData bootstrap) {
    this.calls = calls;
    this.bootstrap = bootstrap;
  }

  @Override
  public String kind() {
    return PartKinds.IGNITION_OBJECT;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  // Writing and deleting an object can be repeated, so the provider never looks for it.
  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.parameters(Params.IgnitionObject.class).path());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.IgnitionObject wanted = attempt.parameters(Params.IgnitionObject.class);
    String seconds = String.valueOf(wanted.urlSeconds() == null ? 0 : wanted.urlSeconds());
    return bootstrap
        .read(wanted.namespace(), wanted.secret())
        .flatMap(data ->
            IgnitionData.version(data)
                .map(version ->
                    write(attempt, ObjectPath.parse(id), data)
                        .replaceWith(
                            PartOutcome.ready(id, Map.of(VERSION, version, URL_SECONDS, seconds))))
                .orElseGet(() -> Uni.createFrom().item(PartOutcome.ready(id, Map.of()))));
  }

  private Uni<?> write(PartTry attempt, ObjectPath path, byte[] data) {
    return calls
        .s3(
            attempt.account(),
            AwsCalls.WRITE,
            "PutObject in the bucket " + path.bucket(),
            s3 ->
                s3.putObject(
                    r ->
                        r.bucket(path.bucket())
                            .key(path.key())
                            .serverSideEncryption(ServerSideEncryption.AWS_KMS),
                    AsyncRequestBody.fromBytes(data)))
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .transform(_ ->
            AwsFailures.exception(
                Category.NOT_YET,
                "The bucket %s does not exist: see the condition S3BucketCreated of the AWSCluster"
                    .formatted(path.bucket())));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    ObjectPath path = ObjectPath.parse(id);
    boolean bestEffort =
        !attempt.request().parameters().isEmpty()
            && attempt.parameters(Params.IgnitionObject.class).bestEffortDelete();
    return calls
        .s3(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteObject in the bucket " + path.bucket(),
            s3 -> s3.deleteObject(r -> r.bucket(path.bucket()).key(path.key())))
        .onFailure(failure ->
            bestEffort
                && failure instanceof CloudException cloud
                && cloud.failure().code().equals("AccessDenied"))
        .recoverWithNull()
        .replaceWith(PartOutcome.gone());
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }
}
