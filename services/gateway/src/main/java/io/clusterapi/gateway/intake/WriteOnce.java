package io.clusterapi.gateway.intake;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.WriteIds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Lets the write of a submitted object take effect once, and never after a later write (ADR 0071).
 * The object's owner keeps the ids. Callers run one write at a time.
 */
final class WriteOnce {
  /** The status of a write that has taken effect before. */
  static final int REPEATED = 208;

  /** Kafka delivers only the records of the last seconds again, so the oldest ids can go. */
  private static final int MOST_UNSENT = 10_000;

  /** Makes the call {@link WriteIds#CALL}. A failure is an answer too. */
  interface IdStore {
    Future<Answer> call(Owner owner, ObjectNode request);
  }

  /**
   * @param applied is stored after a success, and stops every repeat
   * @param tried is also stored after a refusal, and stops only the same record
   */
  private record Ids(String applied, String tried) {}

  /**
   * @param registration the answer of {@link #register}
   */
  record Registered(Submission submission, Answer registration) {
    private Ids ids(int index) {
      // The first generation is empty, so the ids that release 0.6 stored still count.
      String generation = registration.body().path("generation").asText("");
      return new Ids(
          "applied:" + submission.identity() + generation + ":" + index,
          "tried:" + submission.position() + ":" + index);
    }
  }

  private final IdStore store;

  /** Ids that an owner could not store yet. It gets them before its next write. */
  private final Map<Owner, Deque<String>> unsent = new HashMap<>();

  WriteOnce(IdStore store) {
    this.store = store;
  }

  /**
   * Notes the latest content of the sender's id. One service keeps it for all, since the deletion
   * of one service's object may take those of others with it.
   */
  Future<Registered> register(Submission submission, Retries retries) {
    if (submission.senderId().isEmpty() || submission.dryRun()) {
      return Future.succeededFuture(new Registered(submission, empty(200)));
    }
    ObjectNode request = Mapper.json().createObjectNode();
    request
        .putObject("use")
        .put("id", submission.senderId())
        .put("content", submission.identity())
        .put("record", submission.position());
    return retries
        .send(() -> callStore(Owner.CONTROLPLANE, request))
        .map(answer -> new Registered(submission, answer));
  }

  Future<Answer> run(
      ApiCall write,
      Registered submission,
      int index,
      Retries retries,
      Function<ApiCall, Future<Answer>> send) {
    if (write.isDryRun()) {
      return send.apply(write);
    }
    Owner owner = write.kind().owner();
    Ids ids = submission.ids(index);
    if (!submission.registration().ok()) {
      remember(owner, ids.tried());
      return Future.succeededFuture(submission.registration());
    }
    return retries
        .send(() -> exchange(owner, ids))
        .compose(known -> {
          if (!known.ok()) {
            remember(owner, ids.tried());
            return Future.succeededFuture(known);
          }
          if (has(known, ids.applied())) {
            return Future.succeededFuture(empty(REPEATED));
          }
          if (has(known, ids.tried())) {
            // The first refusal may not have been published. A dry run finds its words again.
            return send.apply(write.withParameter("dryRun", "All"))
                .map(reply -> succeeded(write, reply) ? refusedBefore() : reply);
          }
          return send.apply(
                  write.withParameter(WriteIds.PARAMETER, ids.applied() + "," + ids.tried()))
              .compose(reply -> settle(write, ids, retries, reply));
        });
  }

  /** A refused write has no commit that stores its ids. Nor has a write that changes nothing. */
  private Future<Answer> settle(ApiCall write, Ids ids, Retries retries, Answer reply) {
    Owner owner = write.kind().owner();
    boolean succeeded = succeeded(write, reply);
    if (succeeded) {
      remember(owner, ids.applied());
    }
    remember(owner, ids.tried());
    return retries
        .send(() -> exchange(owner, ids))
        .map(known -> {
          if (succeeded) {
            return known.ok()
                ? reply
                : Answer.of(ApiFailure.outcomeUnknown("the object's service"));
          }
          // A try whose answer was lost, or another gateway, may have won.
          return has(known, ids.applied()) ? empty(REPEATED) : reply;
        });
  }

  private Future<Answer> exchange(Owner owner, Ids ids) {
    ObjectNode request = Mapper.json().createObjectNode();
    unsent.getOrDefault(owner, new ArrayDeque<>()).forEach(request.putArray("take")::add);
    request.putArray("find").add(ids.applied()).add(ids.tried());
    return callStore(owner, request)
        .map(answer -> {
          if (answer.ok()) {
            unsent.remove(owner);
          }
          return answer;
        });
  }

  /** The answer stands in for that of the write, and a deletion would take a 404 for a success. */
  private Future<Answer> callStore(Owner owner, ObjectNode request) {
    return store
        .call(owner, request)
        .map(answer ->
            answer.code() != 404
                ? answer
                : Answer.of(
                    ApiFailure.of(
                        500,
                        "InternalError",
                        ("%s answered the check for repeated submissions with HTTP status 404;"
                                + " check the gateway's setting %s, and submit the manifest again")
                            .formatted(owner.service(), ServiceClient.addressKey(owner)))));
  }

  private void remember(Owner owner, String id) {
    Deque<String> ids = unsent.computeIfAbsent(owner, _ -> new ArrayDeque<>());
    ids.addLast(id);
    if (ids.size() > MOST_UNSENT) {
      ids.removeFirst();
    }
  }

  /** The deletion of a missing object is no error. */
  static boolean succeeded(ApiCall write, Answer reply) {
    return reply.ok() || (reply.code() == 404 && write.method().equals("DELETE"));
  }

  private static boolean has(Answer known, String id) {
    return known.body().path("found").valueStream().anyMatch(found -> found.asText().equals(id));
  }

  static Answer empty(int code) {
    return new Answer(code, Mapper.json().createObjectNode());
  }

  private static Answer refusedBefore() {
    return Answer.of(
        ApiFailure.of(
            409,
            "Conflict",
            "the gateway rejected this object when it first processed this Kafka record, and does"
                + " not retry it; submit the manifest again as a new record"));
  }
}
