package io.clusterapi.aws.planning;

import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders the updates of a pool's launch template and its Auto Scaling group. The group starts an
 * instance at once, from the latest version of the template. After an outage, the join token in
 * that version has expired.
 */
final class LaunchOrder {
  private LaunchOrder() {}

  /** While the template is being updated, postpones any change that would start an instance. */
  static PoolParams.ScalingGroup chooseGroup(
      PoolParams.ScalingGroup wanted, PartSpec template, Parts known) {
    if (!isBeingUpdated(template, known)) {
      return wanted;
    }
    return known
        .part(PartKinds.KEY_SCALING_GROUP)
        .filter(PartState::exists)
        .flatMap(group -> PoolParams.read(group.parameters(), PoolParams.ScalingGroup.class))
        .filter(applied -> startsInstances(applied, wanted))
        .orElse(wanted);
  }

  /** An update with an unknown outcome is still in progress. One that AWS has refused is not. */
  private static boolean isBeingUpdated(PartSpec template, Parts known) {
    boolean refused =
        Stream.concat(Stream.of(template.key()), template.after().stream())
            .map(known::part)
            .flatMap(Optional::stream)
            .anyMatch(part -> part.failures() > 0);
    return !refused
        && known
            .ready(template.key())
            .filter(part -> part.attribute(PartState.AS_FOUND).isEmpty())
            .filter(part -> part.operation() != null || hasOtherData(part, template))
            .isPresent();
  }

  private static boolean hasOtherData(PartState applied, PartSpec wanted) {
    return !findSecret(applied.parameters()).equals(findSecret(wanted.parameters()));
  }

  private static Optional<String> findSecret(String parameters) {
    return PoolParams.read(parameters, PoolParams.LaunchTemplate.class)
        .map(PoolParams.LaunchTemplate::secret);
  }

  /** The group also replaces each released instance that its capacity still needs. */
  private static boolean startsInstances(
      PoolParams.ScalingGroup applied, PoolParams.ScalingGroup wanted) {
    long released =
        wanted.released().stream().filter(id -> !applied.released().contains(id)).count();
    return wanted.capacity() + released > applied.capacity();
  }
}
