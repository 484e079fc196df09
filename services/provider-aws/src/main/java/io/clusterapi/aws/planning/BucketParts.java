package io.clusterapi.aws.planning;

import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec.S3Bucket;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.provider.lifecycle.HostRequest;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The parts in S3: a cluster's bucket, and a machine's object with its Ignition config. */
public final class BucketParts {
  /** The survey's result for a bucket that is missing, or that a cluster created. */
  public static final String OWNER = "owners";

  /** The survey's result for a bucket that the user created. */
  public static final String GUEST = "guests";

  /** Attribute of a bucket whose policy lets the cluster's roles read below this prefix. */
  public static final String PREFIX = "prefix";

  private BucketParts() {}

  /** The folders of a namespace are outside those that the policies of release 0.3 grant. */
  public static String prefix(String namespace) {
    return "namespaces/" + namespace + "/";
  }

  /**
   * Adds the cluster's bucket. The survey is stored before the bucket is created, so that no
   * repeated try takes the user's bucket for the provider's, or the other way round.
   */
  static DesiredParts addTo(DesiredParts others, AWSCluster cluster, Parts known, AwsTags tags) {
    S3Bucket bucket = cluster.getSpec().s3Bucket;
    if (bucket == null) {
      return others;
    }
    String survey = "survey-" + bucket.name;
    DesiredParts surveyed =
        others.with(
            PartSpec.of(survey, PartKinds.BUCKET_SURVEY, new Params.BucketSurvey(bucket.name))
                .lookedUp());
    Optional<String> role = known.ready(survey).map(PartState::id);
    if (role.isEmpty()) {
      return DesiredParts.soFar(surveyed.parts());
    }
    String key = key(bucket);
    boolean byUrl = urlSeconds(bucket) != null;
    Map<String, List<String>> readers =
        byUrl
            ? Map.of()
            : Map.of(
                folder(true),
                    Optional.ofNullable(bucket.controlPlaneIAMInstanceProfile).stream().toList(),
                folder(false),
                    Optional.ofNullable(bucket.nodesIAMInstanceProfiles).orElse(List.of()));
    return surveyed.with(
        PartSpec.of(
            key,
            PartKinds.BUCKET,
            new Params.Bucket(
                bucket.name,
                role.get(),
                new TreeMap<>(readers),
                tags.of(key, "node", bucket.name),
                role.get().equals(OWNER) ? prefix(cluster.getMetadata().getNamespace()) : null)));
  }

  private static String key(S3Bucket bucket) {
    return "bucket-" + bucket.name;
  }

  /**
   * The UID is in the key because machines of two namespaces may have one name and one bucket. An
   * object keeps its key, since the instance's user data points to it.
   */
  static PartSpec object(
      S3Bucket bucket, AWSMachine machine, HostRequest request, Parts clusterParts, Parts known) {
    String path =
        known
            .part(PartKinds.KEY_IGNITION)
            .filter(PartState::exists)
            .flatMap(part -> PoolParams.read(part.parameters(), Params.IgnitionObject.class))
            .map(Params.IgnitionObject::path)
            .filter(earlier -> earlier.startsWith(bucket.name + "/"))
            .orElseGet(() ->
                "%s/%s%s/%s-%s"
                    .formatted(
                        bucket.name,
                        clusterParts
                            .part(key(bucket))
                            .map(part -> part.attribute(PREFIX))
                            .orElse(""),
                        folder(request.controlPlane()),
                        machine.getMetadata().getName(),
                        machine.getMetadata().getUid()));
    return PartSpec.of(
        PartKinds.KEY_IGNITION,
        PartKinds.IGNITION_OBJECT,
        new Params.IgnitionObject(
            machine.getMetadata().getNamespace(),
            request.dataSecret(),
            path,
            urlSeconds(bucket),
            Boolean.TRUE.equals(bucket.bestEffortDeleteObjects)));
  }

  /** The bucket and the folder that workers may read, with a slash; empty until it is ready. */
  static Optional<String> nodeFolder(S3Bucket bucket, Parts clusterParts) {
    return clusterParts
        .ready(key(bucket))
        .map(part -> "%s/%s%s/".formatted(bucket.name, part.attribute(PREFIX), folder(false)));
  }

  private static String folder(boolean controlPlane) {
    return controlPlane ? "control-plane" : "node";
  }

  static Integer urlSeconds(S3Bucket bucket) {
    return Optional.ofNullable(bucket.presignedURLDuration).flatMap(Durations::parse).orElse(null);
  }
}
