package io.clusterapi.http.deletion;

import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.CredentialUser;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.feature.Features;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;

/** Has {@link HoldWatch} watch each held identity and Secret, also after a restart or a move. */
public final class HoldPlanner implements ClusterPlanner {
  static final String WATCH = "users";

  private final Owner owner;

  /** The watch request. */
  record Held(Kind kind, String name) {}

  public HoldPlanner(Owner owner) {
    this.owner = owner;
  }

  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof HasMetadata object && isHeld(object);
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    List<Effect> effects = new ArrayList<>();
    for (Kind kind : Kinds.ownedBy(owner)) {
      if (kind.type() == Secret.class || CredentialUser.isIdentity(kind)) {
        snapshot.all(kind.type()).stream()
            .filter(HoldPlanner::isHeld)
            .forEach(held -> effects.add(plan(kind, held, snapshot.featureLevel())));
      }
    }
    return effects;
  }

  private static Effect plan(Kind kind, HasMetadata held, int level) {
    if (level < Features.HELD_CREDENTIALS.level()) {
      return new Effect.Update(
          Mapper.fromTree(Holds.release(Mapper.toTree(held)), kind.type()),
          new Note(HoldReason.Released, "the feature level has fallen"));
    }
    return new Effect.Observe(
        held.getMetadata().getUid(), WATCH, new Held(kind, held.getMetadata().getName()));
  }

  private static boolean isHeld(HasMetadata object) {
    return object.isMarkedForDeletion()
        && object.getMetadata().getFinalizers() != null
        && object.getMetadata().getFinalizers().stream().anyMatch(Holds::isFinalizer);
  }
}
