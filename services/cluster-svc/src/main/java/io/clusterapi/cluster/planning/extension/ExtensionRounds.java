package io.clusterapi.cluster.planning.extension;

import io.clusterapi.cluster.planning.extension.ExtensionCall.Answer;
import io.clusterapi.cluster.planning.extension.ExtensionCall.Request;
import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks extensions in rounds of one operation for each handler. The answers of a round count
 * together, and stay until the next round has ended. The type of an operation names its extension,
 * so a slow extension fills only its own share of the running operations.
 */
public final class ExtensionRounds {
  public static final String OPERATION = "call-extension";

  private final String ownerUid;
  private final ClusterSnapshot snapshot;
  private final ResourcePlan.Builder<?> plan;

  public ExtensionRounds(
      HasMetadata owner, ClusterSnapshot snapshot, ResourcePlan.Builder<?> plan) {
    this.ownerUid = owner.getMetadata().getUid();
    this.snapshot = snapshot;
    this.plan = plan;
  }

  /**
   * Begins a round if none has begun or the next is due.
   *
   * @param inputs a change of them drops the answers and asks again
   * @return the answers of the last round that has ended, in the order of the calls
   */
  public Optional<List<Answer>> ask(List<ExtensionCall> calls, Object inputs) {
    String question = ChildNames.token(StoredJson.text(List.of(calls, inputs)));
    TreeMap<Integer, List<OperationState>> rounds = new TreeMap<>();
    for (OperationState operation : operations()) {
      Request request = StoredJson.read(operation.intent().request(), Request.class);
      if (request.question().equals(question)) {
        rounds.computeIfAbsent(request.round(), _ -> new ArrayList<>()).add(operation);
      } else {
        forget(operation);
      }
    }
    if (rounds.isEmpty()) {
      begin(calls, question, 0);
      return Optional.empty();
    }
    int last = rounds.lastKey();
    if (rounds.get(last).stream().anyMatch(OperationState::inFlight)) {
      return Optional.ofNullable(rounds.get(last - 1)).map(ExtensionRounds::readAnswers);
    }
    rounds.headMap(last).values().forEach(older -> older.forEach(this::forget));
    List<Answer> answers = readAnswers(rounds.get(last));
    Optional<Instant> due =
        answers.stream()
            .filter(answer -> answer.againAt() > 0)
            .map(answer -> Instant.ofEpochMilli(answer.againAt()))
            .min(Comparator.naturalOrder());
    if (due.filter(snapshot.now()::isBefore).isPresent()) {
      plan.wakeAt(due.get());
    } else if (due.isPresent()) {
      begin(calls, question, last + 1);
    }
    return Optional.of(answers);
  }

  /** Drops all rounds. */
  public void stop() {
    operations().forEach(this::forget);
  }

  private List<OperationState> operations() {
    return snapshot.operations(ownerUid).stream()
        .filter(operation -> operation.type().startsWith(OPERATION + ":"))
        .toList();
  }

  private void begin(List<ExtensionCall> calls, String question, int round) {
    for (int i = 0; i < calls.size(); i++) {
      ExtensionCall call = calls.get(i);
      String id = "%s/%s/%s/%d/%05d".formatted(ownerUid, OPERATION, question, round, i);
      plan.effect(
          new Effect.Begin(
              new OperationIntent(
                  id,
                  ownerUid,
                  OPERATION + ":" + call.extension(),
                  ChildNames.token(id),
                  StoredJson.text(new Request(call, question, round))),
              Note.of(
                  ClusterReason.ExtensionCalled,
                  "calling the hook %s of ExtensionConfig %s",
                  call.call().hook(),
                  call.extension())));
    }
  }

  private void forget(OperationState operation) {
    plan.effect(new Effect.Forget(operation.id()));
  }

  private static List<Answer> readAnswers(List<OperationState> round) {
    return round.stream()
        .sorted(Comparator.comparing(OperationState::id))
        .map(operation ->
            operation
                .result()
                .map(result -> StoredJson.read(result, Answer.class))
                .orElseGet(
                    () -> new Answer(operation.problem().orElseThrow().message(), "", 0, null)))
        .toList();
  }
}
