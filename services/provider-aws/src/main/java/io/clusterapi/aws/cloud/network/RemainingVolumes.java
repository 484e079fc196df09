package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import software.amazon.awssdk.services.ec2.model.Volume;
import software.amazon.awssdk.services.ec2.model.VolumeAttachment;

/** The volumes of a cluster's workloads. No deletion of the provider removes them. */
final class RemainingVolumes {
  private static final String CLAIM = "kubernetes.io/created-for/pvc/";

  private RemainingVolumes() {}

  /** The permission is optional, so a refusal only makes the preview incomplete. */
  static Uni<Collateral> addTo(Collateral found, AwsCalls calls, PartTry attempt) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeVolumes of " + attempt.owner().cluster(),
            ec2 ->
                ec2.describeVolumes(r ->
                    r.filters(
                        AwsCalls.filter("tag:" + NetworkResource.clusterTag(attempt), "owned"))))
        .map(answer ->
            found.withRemaining(
                answer.volumes().stream()
                    .filter(one ->
                        one.attachments().stream()
                            .map(VolumeAttachment::deleteOnTermination)
                            .noneMatch(Boolean.TRUE::equals))
                    .map(RemainingVolumes::describe)
                    .toList()))
        .onFailure(failure -> CloudException.is(failure, Category.UNAUTHORIZED))
        .recoverWithItem(
            found.withGap(
                "The EBS volumes of the cluster's workloads will remain in AWS, but cannot be listed here."
                    + " To list them, the provider needs the permission ec2:DescribeVolumes, which is in the"
                    + " deletion-preview feature of its IAM policy."));
  }

  private static CloudResource describe(Volume volume) {
    Map<String, String> tags = NetworkContents.asMap(volume.tags());
    String claim =
        tags.containsKey(CLAIM + "name")
            ? ", used for PersistentVolumeClaim %s/%s"
                .formatted(tags.getOrDefault(CLAIM + "namespace", ""), tags.get(CLAIM + "name"))
            : "";
    return new CloudResource("aws/volume", volume.volumeId(), volume.size() + " GiB" + claim);
  }
}
