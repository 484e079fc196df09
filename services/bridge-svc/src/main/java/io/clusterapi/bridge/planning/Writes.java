package io.clusterapi.bridge.planning;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operations of one cluster: at most one for each object. An operation succeeds only when the
 * {@link HostView} shows its effect, so the next plan never repeats it.
 */
final class Writes {
  private final ClusterSnapshot snapshot;

  /** The operations belong to the cluster's key, since the bridge stores no object. */
  private final String holder;

  private final Map<String, OperationState> begun = new LinkedHashMap<>();
  private final Map<String, HostWrite> wanted = new HashMap<>();

  Writes(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    this.holder = snapshot.namespace() + "/" + snapshot.cluster();
    snapshot.operations(holder).forEach(state -> begun.put(state.intent().token(), state));
  }

  private static String key(ObjectName object) {
    return object.groupKind() + "/" + object.name();
  }

  private static String format(HostWrite write) {
    return Mapper.valueToTree(write).toString();
  }

  void request(HostWrite write) {
    wanted.put(key(write.object()), write);
  }

  /** Whether the first try of a write may still create or change the object. */
  boolean isRunning(ObjectName object) {
    OperationState state = begun.get(key(object));
    return state != null && state.phase() == OperationState.Phase.RUNNING;
  }

  /** Why the last try of this write failed. */
  Optional<OperationState.Problem> findProblem(HostWrite write) {
    return Optional.ofNullable(begun.get(key(write.object())))
        .filter(state -> state.intent().request().equals(format(write)))
        .flatMap(OperationState::problem);
  }

  /** Begins the requested writes, and drops those that have ended or are no longer requested. */
  List<Effect> plan() {
    List<Effect> effects = new ArrayList<>();
    Map<String, HostWrite> fresh = new HashMap<>(wanted);
    begun.forEach((key, state) -> {
      if (continues(state, wanted.get(key))) {
        fresh.remove(key);
      } else {
        effects.add(new Effect.Forget(state.id()));
      }
    });
    fresh.forEach((key, write) -> effects.add(begin(key, write)));
    return effects;
  }

  private static boolean continues(OperationState state, HostWrite next) {
    return state.phase() == OperationState.Phase.RUNNING
        || (state.inFlight() && next != null && state.intent().request().equals(format(next)));
  }

  private Effect begin(String key, HostWrite write) {
    // The ID includes the time, so a dropped operation's late outcome does not count for this
    // write.
    String id = ChildNames.token(holder, key, format(write), snapshot.now().toString());
    BridgeReason reason =
        switch (write.action()) {
          case CLONE -> BridgeReason.Cloning;
          case OWN -> BridgeReason.Adopting;
          case DELETE -> BridgeReason.Deleting;
        };
    return new Effect.Begin(
        new OperationIntent(id, holder, HostWrite.TYPE, key, format(write)),
        Note.of(
            reason, "%s for %s %s", write.object(), write.owner().kind(), write.owner().name()));
  }
}
