package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.aws.planning.PoolParams.Hook;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.autoscaling.model.LifecycleHook;
import software.amazon.awssdk.services.autoscaling.model.LifecycleHookSpecification;

/** Keeps the lifecycle hooks that a pool declares. A pool without hooks makes no call. */
final class LifecycleHooks {
  private final AwsCalls calls;

  LifecycleHooks(AwsCalls calls) {
    this.calls = calls;
  }

  /** The hooks of a new group, so that they hold its first instances too; null for none. */
  static List<LifecycleHookSpecification> specifications(PoolParams.ScalingGroup group) {
    return group.hooks() == null
        ? null
        : group.hooks().stream()
            .map(hook ->
                LifecycleHookSpecification.builder()
                    .lifecycleHookName(hook.name())
                    .lifecycleTransition(hook.transition())
                    .heartbeatTimeout(hook.heartbeatSeconds())
                    .defaultResult(hook.defaultResult())
                    .notificationTargetARN(hook.target())
                    .roleARN(hook.role())
                    .notificationMetadata(hook.metadata())
                    .build())
            .toList();
  }

  /** The group's attributes once its hooks are applied. */
  static Map<String, String> attributes(PoolParams.ScalingGroup group) {
    if (group.hooks() != null) {
      return Map.of(
          PoolParams.HOOKS,
          group.hooks().stream().map(Hook::name).collect(Collectors.joining(",")));
    }
    return group.removedHooks() == null ? Map.of() : Map.of(PoolParams.HOOKS, "");
  }

  Uni<Void> apply(Account account, PoolParams.ScalingGroup group) {
    Uni<Void> steps = Uni.createFrom().voidItem();
    if (group.removedHooks() != null) {
      for (String hook : group.removedHooks()) {
        steps = steps.chain(() -> delete(account, group.name(), hook));
      }
    }
    return group.hooks() == null ? steps : steps.chain(() -> putChanged(account, group));
  }

  /** Each write sends a test message to the hook's target, so equal hooks are not written. */
  private Uni<Void> putChanged(Account account, PoolParams.ScalingGroup group) {
    String name = group.name();
    return calls
        .autoScaling(
            account,
            AwsCalls.READ,
            "DescribeLifecycleHooks of " + name,
            client -> client.describeLifecycleHooks(r -> r.autoScalingGroupName(name)))
        .chain(answer -> {
          Uni<Void> steps = Uni.createFrom().voidItem();
          for (Hook wanted : group.hooks()) {
            Optional<Hook> found =
                answer.lifecycleHooks().stream()
                    .filter(hook -> hook.lifecycleHookName().equals(wanted.name()))
                    .map(LifecycleHooks::read)
                    .findFirst();
            if (found.isPresent() && losesValue(found.get(), wanted)) {
              steps = steps.chain(() -> delete(account, name, wanted.name()));
            }
            if (!found.equals(Optional.of(wanted))) {
              steps = steps.chain(() -> put(account, name, wanted));
            }
          }
          return steps;
        });
  }

  /** An update keeps the values that it leaves out, and AWS takes no empty role or metadata. */
  private static boolean losesValue(Hook found, Hook wanted) {
    return (found.role() != null && wanted.role() == null)
        || (found.metadata() != null && wanted.metadata() == null);
  }

  private static Hook read(LifecycleHook hook) {
    return new Hook(
        hook.lifecycleHookName(),
        hook.lifecycleTransition(),
        hook.heartbeatTimeout(),
        hook.defaultResult(),
        hook.notificationTargetARN(),
        hook.roleARN(),
        hook.notificationMetadata());
  }

  private Uni<Void> put(Account account, String group, Hook hook) {
    return calls
        .autoScaling(
            account,
            AwsCalls.WRITE,
            "PutLifecycleHook " + hook.name() + " of spec.lifecycleHooks",
            client ->
                client.putLifecycleHook(r ->
                    r.autoScalingGroupName(group)
                        .lifecycleHookName(hook.name())
                        .lifecycleTransition(hook.transition())
                        .heartbeatTimeout(hook.heartbeatSeconds())
                        .defaultResult(hook.defaultResult())
                        .notificationTargetARN(hook.target())
                        .roleARN(hook.role())
                        .notificationMetadata(hook.metadata())))
        .replaceWithVoid();
  }

  private Uni<Void> delete(Account account, String group, String hook) {
    return calls
        .autoScaling(
            account,
            AwsCalls.WRITE,
            "DeleteLifecycleHook " + hook + " of " + group,
            client ->
                client.deleteLifecycleHook(
                    r -> r.autoScalingGroupName(group).lifecycleHookName(hook)))
        .replaceWithVoid()
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithNull();
  }
}
