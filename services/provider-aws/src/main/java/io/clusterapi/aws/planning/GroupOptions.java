package io.clusterapi.aws.planning;

import static java.util.Objects.requireNonNullElse;

import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.infrastructure.aws.AWSLifecycleHook;
import io.clusterapi.model.infrastructure.aws.MixedInstancesPolicy;
import io.clusterapi.provider.part.PartState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts a pool's mixed instances policy and lifecycle hooks into parameters. Each is null when
 * it is not declared, so that parameters stored by older versions stay equal.
 */
final class GroupOptions {
  private static final int DEFAULT_HEARTBEAT_SECONDS = 3600;

  /** Removed names add up while updates fail. The applied names come first. */
  private static final int MOST_REMOVED = 200;

  private GroupOptions() {}

  static PoolParams.MixedInstances mixed(MixedInstancesPolicy policy) {
    if (policy == null) {
      return null;
    }
    MixedInstancesPolicy.InstancesDistribution shares =
        requireNonNullElse(
            policy.instancesDistribution, new MixedInstancesPolicy.InstancesDistribution());
    return new PoolParams.MixedInstances(
        policy.overrides == null
            ? List.of()
            : policy.overrides.stream().map(type -> type.instanceType).toList(),
        given(shares.onDemandAllocationStrategy).orElse("prioritized"),
        given(shares.spotAllocationStrategy).orElse("lowest-price"),
        requireNonNullElse(shares.onDemandBaseCapacity, 0),
        requireNonNullElse(shares.onDemandPercentageAboveBaseCapacity, 100));
  }

  static List<PoolParams.Hook> hooks(List<AWSLifecycleHook> declared) {
    return declared == null || declared.isEmpty()
        ? null
        : declared.stream().map(GroupOptions::hook).toList();
  }

  private static PoolParams.Hook hook(AWSLifecycleHook hook) {
    return new PoolParams.Hook(
        hook.name,
        hook.lifecycleTransition,
        given(hook.heartbeatTimeout).flatMap(Durations::parse).orElse(DEFAULT_HEARTBEAT_SECONDS),
        given(hook.defaultResult).orElse("ABANDON"),
        given(hook.notificationTargetARN).orElse(null),
        given(hook.roleARN).orElse(null),
        given(hook.notificationMetadata).orElse(null));
  }

  /**
   * The hooks that the provider has applied or tried and that are no longer declared. Other
   * people's hooks are never among them.
   */
  static List<String> removedHooks(PartState group, List<PoolParams.Hook> wanted) {
    Set<String> names = new LinkedHashSet<>(List.of(group.attribute(PoolParams.HOOKS).split(",")));
    if (group.operation() != null || group.failures() > 0) {
      PoolParams.read(group.parameters(), PoolParams.ScalingGroup.class)
          .ifPresent(tried -> {
            Stream.ofNullable(tried.removedHooks()).forEach(names::addAll);
            names.addAll(names(tried.hooks()));
          });
    }
    names.remove("");
    names(wanted).forEach(names::remove);
    return names.isEmpty() ? null : names.stream().limit(MOST_REMOVED).toList();
  }

  private static List<String> names(List<PoolParams.Hook> hooks) {
    return hooks == null ? List.of() : hooks.stream().map(PoolParams.Hook::name).toList();
  }

  private static Optional<String> given(String value) {
    return Optional.ofNullable(value).filter(text -> !text.isEmpty());
  }
}
