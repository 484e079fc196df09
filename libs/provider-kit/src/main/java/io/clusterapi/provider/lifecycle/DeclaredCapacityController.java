package io.clusterapi.provider.lifecycle;

import io.clusterapi.http.deletion.HoldPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * Fills {@code status.capacity} of machine templates whose spec states CPUs and memory. Where only
 * the cloud knows them, {@link TemplateCapacities} asks it.
 *
 * @param <T> the machine template
 */
public abstract class DeclaredCapacityController<T extends HasMetadata> implements Controller<T> {

  /** Empty if the spec leaves CPUs or memory open. */
  protected abstract Optional<Capacity> declared(T template);

  /** Writes the capacity into the template's status. */
  protected abstract void fill(T template, Capacity capacity);

  @Override
  public final ResourcePlan<T> plan(T template, ClusterSnapshot snapshot) {
    ResourcePlan.Builder<T> plan = ResourcePlan.of(template);
    if (!Marks.deleting(template)) {
      declared(template)
          .ifPresent(capacity -> {
            fill(template, capacity);
            plan.because(capacity.note());
          });
    }
    plan.effects(HoldPlanner.watchIfRetained(template));
    return plan.build();
  }

  @Override
  public final boolean isAffectedBy(T template, Object change) {
    return false;
  }
}
