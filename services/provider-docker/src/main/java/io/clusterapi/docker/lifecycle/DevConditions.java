package io.clusterapi.docker.lifecycle;

import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Conditions of the development provider, as upstream names them. */
final class DevConditions {
  static final String LOAD_BALANCER = "LoadBalancerAvailable";
  static final String CONTAINER = "ContainerProvisioned";
  static final String BOOTSTRAP = "BootstrapCompleted";

  private static final String READY = "Ready";

  private DevConditions() {}

  /** Sets these conditions, and Ready to the first of them that is not True. */
  static List<Condition> update(
      List<Condition> before, HasMetadata object, Instant now, Condition... conditions) {
    List<Condition> all = new ArrayList<>(List.of(conditions));
    all.add(
        all.stream()
            .filter(condition -> !condition.getStatus().equals(Conditions.TRUE))
            .findFirst()
            .map(first -> Conditions.of(READY, false, first.getReason(), first.getMessage()))
            .orElseGet(() -> Conditions.of(READY, true, READY, "")));
    List<Condition> after = before == null ? List.of() : before;
    for (Condition condition : all) {
      after = Conditions.set(after, condition, object.getMetadata().getGeneration(), now);
    }
    return after;
  }
}
