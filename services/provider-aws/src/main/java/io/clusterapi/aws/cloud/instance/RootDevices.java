package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.Collections;
import java.util.Map;
import software.amazon.awssdk.services.ec2.model.Image;

/** Finds an image's name for its root device. Under another name, AWS would add a second disk. */
final class RootDevices {
  private final AwsCalls calls;

  /** By image; they never change. */
  private final Map<String, String> names = Collections.synchronizedMap(new Recent<>(1_000));

  RootDevices(AwsCalls calls) {
    this.calls = calls;
  }

  Uni<String> of(Account account, String image) {
    String known = names.get(image);
    if (known != null) {
      return Uni.createFrom().item(known);
    }
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeImages " + image,
            ec2 -> ec2.describeImages(r -> r.imageIds(image).includeDeprecated(true)))
        .map(answer ->
            answer.images().stream()
                .map(Image::rootDeviceName)
                .filter(java.util.Objects::nonNull)
                .findFirst()
                .orElseThrow(() ->
                    AwsFailures.exception(
                        Category.NOT_YET, "The image %s has no root device".formatted(image))))
        .invoke(device -> names.put(image, device));
  }
}
