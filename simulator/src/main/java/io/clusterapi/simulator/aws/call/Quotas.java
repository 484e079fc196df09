package io.clusterapi.simulator.aws.call;

import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Strictness.Trait;
import java.util.Map;
import java.util.function.LongSupplier;

/** How many resources of a type an account may have in a region. */
public final class Quotas {
  private final Map<String, Integer> limits;
  private final Faults faults;

  /**
   * @param limits by resource type; a type without one has none
   */
  public Quotas(Map<String, Integer> limits, Faults faults) {
    this.limits = limits;
    this.faults = faults;
  }

  public int limit(ResourceType type) {
    int configured = limits.getOrDefault(type.type(), Integer.MAX_VALUE);
    return Math.min(configured, faults.quota(type.type()).orElse(Integer.MAX_VALUE));
  }

  /** Refuses a type that the account's plan excludes. */
  public void checkPlan(Inventory.InstanceType type) {
    if (faults.strictness().has(Trait.FREE_PLAN) && !Inventory.isInFreeTier(type)) {
      throw new AwsError(
          "InvalidParameterCombination",
          "The specified instance type is not eligible for Free Tier.");
    }
  }

  public void checkLoadBalancersEnabled() {
    if (faults.strictness().has(Trait.NO_LOAD_BALANCERS)) {
      throw new AwsError(
          "OperationNotPermitted", "This AWS account does not support creating load balancers.");
    }
  }

  /**
   * Refuses when one more would be too many.
   *
   * @param existing how many there are, asked only when there is a limit: counting looks at all
   */
  public void check(ResourceType type, LongSupplier existing, String code, String message) {
    int limit = limit(type);
    if (limit < Integer.MAX_VALUE && existing.getAsLong() >= limit) {
      throw new AwsError(code, message);
    }
  }
}
