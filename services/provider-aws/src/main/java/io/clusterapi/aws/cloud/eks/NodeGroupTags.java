package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.NodeGroupParams;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.List;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.Tag;
import software.amazon.awssdk.services.autoscaling.model.TagDescription;

/**
 * EKS passes no tag of a node group on. So the provider puts the user's tags on its Auto Scaling
 * groups, which give them to new instances.
 */
final class NodeGroupTags {
  private NodeGroupTags() {}

  /** The user's tags that a group lacks, has with another value, or does not pass on. */
  static List<Tag> findMissing(AutoScalingGroup group, NodeGroupParams wanted) {
    return wanted.tags().entrySet().stream()
        .filter(tag -> isOfUser(tag.getKey()))
        .filter(tag ->
            group.tags().stream()
                .noneMatch(found ->
                    found.key().equals(tag.getKey())
                        && tag.getValue().equals(found.value())
                        && Boolean.TRUE.equals(found.propagateAtLaunch())))
        .map(tag -> on(group, tag.getKey()).value(tag.getValue()).propagateAtLaunch(true).build())
        .toList();
  }

  static Uni<?> apply(
      AwsCalls calls, PartTry attempt, List<AutoScalingGroup> groups, NodeGroupParams wanted) {
    Uni<?> steps = Uni.createFrom().voidItem();
    for (AutoScalingGroup group : groups) {
      String name = group.autoScalingGroupName();
      List<Tag> removed =
          group.tags().stream()
              .map(TagDescription::key)
              .filter(key -> isOfUser(key) && attempt.removedTags().contains(key))
              .map(key -> on(group, key).build())
              .toList();
      if (!removed.isEmpty()) {
        steps =
            steps.call(() ->
                calls.autoScaling(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DeleteTags of " + name,
                    client -> client.deleteTags(r -> r.tags(removed))));
      }
      List<Tag> missing = findMissing(group, wanted);
      if (!missing.isEmpty()) {
        steps =
            steps.call(() ->
                calls.autoScaling(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "CreateOrUpdateTags of " + name,
                    client -> client.createOrUpdateTags(r -> r.tags(missing))));
      }
    }
    return steps;
  }

  /** EKS finds its groups by keys that begin with eks: or name the cluster. */
  private static boolean isOfUser(String key) {
    return !AwsTags.isOfProvider(key) && !key.startsWith("eks:");
  }

  private static Tag.Builder on(AutoScalingGroup group, String key) {
    return Tag.builder()
        .resourceType("auto-scaling-group")
        .resourceId(group.autoScalingGroupName())
        .key(key);
  }
}
