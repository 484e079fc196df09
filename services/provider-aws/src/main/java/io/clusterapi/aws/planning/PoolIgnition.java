package io.clusterapi.aws.planning;

import io.clusterapi.events.PoolLaunch;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec.S3Bucket;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pool's Ignition configs in the cluster's bucket. Each revision of the bootstrap data has an
 * object, so an instance gets the config that its launch template was made for. A new join token
 * overwrites the object.
 *
 * @param bucket null if the cluster has none
 */
record PoolIgnition(AWSMachinePool pool, S3Bucket bucket, Parts clusterParts, PoolLaunch launch) {
  /** The most objects that are kept for outdated instances. */
  private static final int MOST_KEPT = 10;

  private boolean usesBucket() {
    AWSMachineSpec.Ignition declared = pool.getSpec().ignition;
    return declared != null
        && !"UnencryptedUserData".equals(declared.storageType)
        && !launch.getDataSecretName().isEmpty();
  }

  /** Why the config cannot be stored; empty if it can, or need not be. */
  Optional<Diagnosis> obstacle() {
    if (!usesBucket()) {
      return Optional.empty();
    }

    if (bucket == null) {
      return Optional.of(
          Diagnosis.at(
                  "spec.ignition.storageType",
                  "the storage type ClusterObjectStore needs an S3 bucket")
              .fix(
                  "set spec.s3Bucket of the AWSCluster, or use the storage type UnencryptedUserData"));
    }
    if (BucketParts.urlSeconds(bucket) != null) {
      return Optional.of(
          Diagnosis.at(
                  "spec.ignition.storageType",
                  "the storage type ClusterObjectStore cannot use presigned URLs, which would expire in"
                      + " the launch template")
              .fix(
                  "in spec.s3Bucket of the AWSCluster, replace presignedURLDuration with instance"
                      + " profiles, or use the storage type UnencryptedUserData"));
    }
    return BucketParts.nodeFolder(bucket, clusterParts).isPresent()
        ? Optional.empty()
        : Optional.of(
            Diagnosis.at(
                    "spec.ignition.storageType",
                    "the storage type ClusterObjectStore needs the S3 bucket, which is not ready yet")
                .fix("see the condition S3BucketCreated of the AWSCluster"));
  }

  /** The object of the current revision; empty if the bucket is not used. Needs no obstacle. */
  Optional<PartSpec> object(Parts known) {
    if (!usesBucket()) {
      return Optional.empty();
    }
    String path =
        "%s%s-%s-%s"
            .formatted(
                BucketParts.nodeFolder(bucket, clusterParts).orElseThrow(),
                pool.getMetadata().getName(),
                pool.getMetadata().getUid(),
                ChildNames.suffix(16, launch.getBootstrapRevision(), ""));
    return Optional.of(
        PartSpec.of(
            key(path, known),
            PartKinds.IGNITION_OBJECT,
            new Params.IgnitionObject(
                pool.getMetadata().getNamespace(),
                launch.getDataSecretName(),
                path,
                null,
                Boolean.TRUE.equals(bucket.bestEffortDeleteObjects))));
  }

  /** A new object takes the key of a deleted one, so the stored parts do not grow. */
  private static String key(String path, Parts known) {
    return objects(known)
        .filter(part ->
            path.equals(part.id())
                || PoolParams.read(part.parameters(), Params.IgnitionObject.class)
                    .filter(stored -> stored.path().equals(path))
                    .isPresent())
        .map(PartState::key)
        .findFirst()
        .orElseGet(() ->
            Stream.iterate(0, number -> number + 1)
                .map(number -> PartKinds.KEY_IGNITION + "-" + number)
                .filter(key -> known.part(key).filter(PartState::exists).isEmpty())
                .findFirst()
                .orElseThrow());
  }

  /**
   * The earlier objects, while an instance may still fetch one: the launch template is not applied
   * yet, or an outdated instance exists and may be booting. They count as looked up, so they are
   * neither changed nor deleted.
   */
  static List<PartSpec> earlierObjects(PartSpec template, String revision, Parts known) {
    List<PartSpec> earlier =
        objects(known)
            .filter(part -> part.ready() && !template.after().contains(part.key()))
            .sorted(Comparator.comparingLong(PartState::createdAt).reversed())
            .limit(MOST_KEPT)
            .map(part -> PartSpec.of(part.key(), part.kind(), Map.of()).lookedUp())
            .toList();
    if (earlier.isEmpty()) {
      return earlier;
    }
    boolean applied =
        known
            .ready(template.key())
            .filter(part -> part.operation() == null && part.failures() == 0)
            .filter(part -> part.parameters().equals(template.parameters()))
            .isPresent();
    List<PoolParams.Member> members =
        known
            .part(PartKinds.KEY_SCALING_GROUP)
            .flatMap(group ->
                PoolParams.read(group.attribute(PoolParams.STATE), PoolParams.GroupState.class))
            .map(PoolParams.GroupState::members)
            .orElse(List.of());
    return applied && members.stream().allMatch(member -> member.revision().equals(revision))
        ? List.of()
        : earlier;
  }

  private static Stream<PartState> objects(Parts known) {
    return known.ofKind(PartKinds.IGNITION_OBJECT).filter(PartState::exists);
  }
}
