package io.clusterapi.loop.runtime.round;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.feature.Feature;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.feature.LevelTooLow;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** Holds back a whole plan if a part of it needs a higher feature level than the stored one. */
final class FeatureGate {

  private final int level;
  private final Features switchedOff;

  FeatureGate(Features features, int level) {
    this.level = level;
    this.switchedOff = features.above(level);
  }

  /**
   * @throws LevelTooLow when an effect has to wait
   */
  void check(List<Effect> effects, WorkingSnapshot snapshot) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Create create -> check(create.resource(), snapshot);
        case Effect.Update update -> check(update.resource(), snapshot);
        case Effect.Send send ->
            refuse(switchedOff.findCommand(send.command().getSchema().getName()));
        case Effect.Delete _,
            Effect.Publish _,
            Effect.Retract _,
            Effect.Begin _,
            Effect.Forget _,
            Effect.Remember _,
            Effect.DropRemains _,
            Effect.Observe _ -> {}
      }
    }
  }

  /**
   * @throws LevelTooLow when this state of an object has to wait
   */
  void check(HasMetadata next, WorkingSnapshot snapshot) {
    if (switchedOff.all().isEmpty()) {
      return;
    }
    String kind = Kinds.of(next.getClass()).kind();
    if (switchedOff.kinds().contains(kind)) {
      refuse(
          switchedOff.findAdded(
              kind,
              Mapper.toTree(next),
              Optional.ofNullable(next.getMetadata().getUid())
                  .flatMap(snapshot::held)
                  .map(held -> held.stored().object())));
    }
  }

  private void refuse(Optional<Feature> feature) {
    if (feature.isPresent()) {
      throw new LevelTooLow(feature.get(), level);
    }
  }
}
