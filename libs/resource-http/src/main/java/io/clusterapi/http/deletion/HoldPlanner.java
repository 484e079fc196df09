package io.clusterapi.http.deletion;

import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Has {@link HoldWatch} watch each held or retained object, also after a restart or a move. */
public final class HoldPlanner implements ClusterPlanner {
  static final String WATCH = "users";

  private final Owner owner;

  /** The watch request. The version tells a second deletion from one that was canceled. */
  record Held(Kind kind, String name, String version) {}

  public HoldPlanner(Owner owner) {
    this.owner = owner;
  }

  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof HasMetadata object && (isHeld(object) || isRetained(object));
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    List<Effect> effects = new ArrayList<>();
    for (Kind kind : Kinds.ownedBy(owner)) {
      if (kind.type() == Secret.class || Usage.isIdentity(kind)) {
        snapshot.all(kind.type()).stream()
            .filter(HoldPlanner::isHeld)
            .forEach(held -> effects.add(watch(kind, held)));
      } else if (Usage.isTemplate(kind) && snapshot.key().isShared()) {
        snapshot.all(kind.type()).forEach(template -> effects.addAll(watchIfRetained(template)));
      }
    }
    return effects;
  }

  /** A template's own controller must repeat this request, since its plan replaces all others. */
  public static List<Effect> watchIfRetained(HasMetadata template) {
    return isRetained(template)
        ? List.of(watch(Kinds.of(template.getClass()), template))
        : List.of();
  }

  private static Effect watch(Kind kind, HasMetadata held) {
    ObjectMeta metadata = held.getMetadata();
    return new Effect.Observe(
        metadata.getUid(),
        WATCH,
        new Held(kind, metadata.getName(), metadata.getResourceVersion()));
  }

  private static boolean isRetained(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels != null && labels.containsKey(UsageMarks.RETAINED);
  }

  private static boolean isHeld(HasMetadata object) {
    return object.isMarkedForDeletion()
        && object.getMetadata().getFinalizers() != null
        && object.getMetadata().getFinalizers().stream().anyMatch(Holds::isFinalizer);
  }
}
