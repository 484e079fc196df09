package io.clusterapi.simulator.azure;

import io.clusterapi.simulator.cloud.TokenBuckets;
import io.clusterapi.simulator.cloud.TokenBuckets.Limit;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The buckets of Microsoft.Compute for each virtual machine, scale set and instance. Lists of
 * virtual machines share one bucket in each subscription.
 */
final class ComputeLimits {
  private static final Limit CHANGE = Limit.perMinute(12, 4);
  private static final Limit READ = Limit.perMinute(36, 12);
  private static final Limit LIST_OF_INSTANCES = Limit.perMinute(30, 10);
  private static final Limit LIST_OF_MACHINES = Limit.perMinute(900, 300);

  private final Optional<TokenBuckets> buckets;

  /**
   * @param clock empty for no limits
   */
  ComputeLimits(Optional<InstantSource> clock) {
    this.buckets = clock.map(TokenBuckets::new);
  }

  /**
   * Takes the token of a call.
   *
   * @throws ArmError when its bucket is empty
   */
  void take(String method, ArmId id) {
    if (id.isList()) {
      if (id.is(AzureType.SCALE_SET_MACHINE.arm())) {
        take("HighCostGetVMScaleSetResource", id.key(), LIST_OF_INSTANCES);
      } else if (id.is(AzureType.MACHINE.arm())) {
        take("HighCostGetSubscriptionMaximum", id.subscription(), LIST_OF_MACHINES);
      }
    } else if (id.is(AzureType.MACHINE.arm())) {
      takeOfResource(method, "VM", id);
    } else if (id.is(AzureType.SCALE_SET.arm())) {
      takeOfResource(method, "VMScaleSet", id);
    } else if (id.is(AzureType.SCALE_SET_MACHINE.arm())) {
      takeOfResource(method, "VMScaleSetVM", id);
    }
  }

  private void takeOfResource(String method, String type, ArmId id) {
    switch (method) {
      case "GET" -> take("LowCostGet" + type + "Resource", id.key(), READ);
      case "DELETE" -> take("Delete" + type + "Resource", id.key(), CHANGE);
      default -> take("Update" + type + "Resource", id.key(), CHANGE);
    }
  }

  private void take(String policy, String holder, Limit limit) {
    buckets
        .flatMap(all -> all.take(policy + " " + holder, limit, 1))
        .ifPresent(wait -> {
          throw ArmError.throttled(policy, wait.toSeconds() + 1);
        });
  }
}
