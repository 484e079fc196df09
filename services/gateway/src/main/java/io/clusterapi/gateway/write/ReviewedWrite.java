package io.clusterapi.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.api.WriteReview.Change;
import io.clusterapi.gateway.api.WriteReview.Operation;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.http.KeyedQueue;
import io.clusterapi.http.load.Load;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.ReviewStage;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs a write through reviews, in the order of Kubernetes' admission:
 *
 * <ol>
 *   <li>The owner computes the resulting object without validating or storing it.
 *   <li>The reviews mutate that object.
 *   <li>The owner sets defaults and validates it in a dry run.
 *   <li>The reviews validate the result.
 *   <li>The owner stores the object, unless another write has changed it since step 1. In that case
 *       the write starts again.
 * </ol>
 */
final class ReviewedWrite {
  /** As many as the owners make for a patch. */
  private static final int ATTEMPTS = 20;

  private final Forwarding owner;
  private final List<WriteReview> reviews;
  private final ApiCall write;
  private final Load load;
  private final KeyedQueue<List<String>> retries;

  ReviewedWrite(
      Forwarding owner,
      List<WriteReview> reviews,
      ApiCall write,
      KeyedQueue<List<String>> retries,
      Load load) {
    this.load = load;
    this.retries = retries;
    this.owner = owner;
    this.reviews = reviews;
    this.write = write;
  }

  /** Fails with {@link ApiFailure} if a review refuses the write. */
  Future<Answer> run() {
    if (!write.method().equals("DELETE")) {
      return store(ATTEMPTS);
    }
    if (!write.path().subresource().isEmpty()
        || (write.kind().namespaced() && write.namespace().isEmpty())) {
      // The owner refuses these deletions.
      return owner.send(write);
    }
    ObjectNode options = readDeleteOptions();
    ApiCall deletion =
        options.path("dryRun").isEmpty() ? write : write.withParameter("dryRun", "All");
    return write.path().collection()
        ? deleteCollection(deletion, options)
        : delete(deletion, options, ATTEMPTS);
  }

  private Future<Answer> store(int attempts) {
    ApiCall preview =
        write
            .withParameter("dryRun", "All")
            .withParameter(ReviewStage.PARAMETER, ReviewStage.PREVIEW);
    return owner
        .send(preview)
        .compose(result -> {
          if (!result.ok()) {
            return Future.succeededFuture(result);
          }
          load.count(result.body());
          Future<Answer> stored =
              result.code() == 201 ? create(result.body()) : update(result.body());
          // A conflict that the user's own preconditions cause ends at the next preview.
          boolean mayRetry = attempts > 1 && !write.method().equals("POST");
          return stored.compose(answer -> mayRetry && lostRace(answer) ? retry(attempts) : stored);
        });
  }

  /** After its first lost race, a write waits for the object's other losers and keeps its turn. */
  private Future<Answer> retry(int attempts) {
    List<String> object =
        List.of(write.kind().resourceName(), write.namespace(), write.path().name());
    return attempts == ATTEMPTS
        ? retries.runFuture(object, () -> store(attempts - 1))
        : store(attempts - 1);
  }

  private boolean lostRace(Answer answer) {
    return answer.code() == 409 || (answer.code() == 404 && write.isApply());
  }

  private Future<Answer> create(ObjectNode object) {
    return reviewAndStore(
        new Change(write, Operation.CREATE, object, null, new ArrayList<>()),
        write.redirect("POST", ApiPaths.withName(write.path(), "")));
  }

  private Future<Answer> update(ObjectNode object) {
    return read(write.path())
        .compose(old -> {
          if (!old.ok()) {
            return Future.succeededFuture(old);
          }
          load.count(old.body());
          if (!version(old.body()).equals(version(object))) {
            return Future.succeededFuture(stale(write.path()));
          }
          return reviewAndStore(
              new Change(write, Operation.UPDATE, object, old.body(), new ArrayList<>()),
              write.redirect("PUT", write.path()));
        });
  }

  private Future<Answer> reviewAndStore(Change proposed, ApiCall target) {
    return load.compute(() -> mutate(proposed))
        .compose(change -> {
          ObjectNode object = change.object().deepCopy();
          if (change.oldObject() != null) {
            // A mutation must not remove the precondition.
            object.withObject("/metadata").put("resourceVersion", version(change.oldObject()));
          }
          ApiCall store =
              target
                  .withBody(ApiCall.JSON, object)
                  .withParameter(ReviewStage.PARAMETER, ReviewStage.REVIEWED);
          return owner
              .send(store.isDryRun() ? store : store.withParameter("dryRun", "All"))
              .compose(dryRun -> validateAndStore(change, store, dryRun))
              .map(answer -> addWarnings(answer, change.warnings()));
        });
  }

  private Future<Answer> validateAndStore(Change change, ApiCall store, Answer dryRun) {
    if (!dryRun.ok()) {
      return Future.succeededFuture(dryRun);
    }
    return load.compute(() -> validate(change.withObject(dryRun.body())))
        .compose(_ -> store.isDryRun() ? Future.succeededFuture(dryRun) : owner.send(store));
  }

  private ObjectNode readDeleteOptions() {
    ObjectNode options = Mapper.json().createObjectNode();
    if (write.body().length > 0
        && Bodies.options(write.body(), write.contentType()) instanceof ObjectNode sent) {
      load.count(sent);
      options.setAll(sent);
    }
    return options;
  }

  private Future<Answer> delete(ApiCall deletion, ObjectNode options, int attempts) {
    return read(deletion.path())
        .compose(old -> {
          if (!old.ok()) {
            return Future.succeededFuture(old);
          }
          if (!write.path().collection()) {
            load.count(old.body());
          }
          String wanted =
              options
                  .at("/preconditions/resourceVersion")
                  .asText(deletion.query().getOrDefault("preconditions.resourceVersion", ""));
          if (!wanted.isEmpty() && !wanted.equals(version(old.body()))) {
            return Future.succeededFuture(stale(deletion.path()));
          }
          Future<Answer> deleted = reviewAndDelete(deletion, options, old.body());
          return deleted.compose(answer ->
              attempts > 1 && answer.code() == 409 && hasWantedUid(deletion, options, old.body())
                  ? delete(deletion, options, attempts - 1)
                  : deleted);
        });
  }

  /** A conflict with the UID that the caller names would only repeat. */
  private static boolean hasWantedUid(ApiCall deletion, ObjectNode options, ObjectNode old) {
    String wanted =
        options
            .at("/preconditions/uid")
            .asText(deletion.query().getOrDefault("preconditions.uid", ""));
    return wanted.isEmpty() || wanted.equals(old.at("/metadata/uid").asText());
  }

  private Future<Answer> reviewAndDelete(ApiCall deletion, ObjectNode options, ObjectNode old) {
    Change change =
        new Change(
            deletion.withBody(ApiCall.JSON, options),
            Operation.DELETE,
            null,
            old,
            new ArrayList<>());
    ObjectNode exact = options.deepCopy();
    ObjectNode preconditions =
        exact.path("preconditions") instanceof ObjectNode sent
            ? sent
            : exact.putObject("preconditions");
    preconditions.put("resourceVersion", version(old));
    return mutate(change)
        .compose(this::validate)
        .compose(_ -> owner.send(deletion.withBody(ApiCall.JSON, exact)))
        .map(answer -> addWarnings(answer, change.warnings()));
  }

  /** Reviews and deletes the selected objects in turn, and stops at the first refusal. */
  private Future<Answer> deleteCollection(ApiCall deletion, ObjectNode options) {
    ApiCall list = ApiCall.of("GET", write.kind(), write.path(), write.user());
    for (String selector : List.of("labelSelector", "fieldSelector")) {
      list = list.withParameter(selector, write.query().getOrDefault(selector, ""));
    }
    ObjectNode unconditional = options.deepCopy().without("preconditions");
    return owner
        .send(list)
        .compose(listed -> {
          Promise<Answer> done = Promise.promise();
          deleteNext(deletion, unconditional, listed.body().path("items").iterator(), listed, done);
          return done.future();
        });
  }

  private void deleteNext(
      ApiCall deletion,
      ObjectNode options,
      Iterator<JsonNode> items,
      Answer list,
      Promise<Answer> done) {
    if (!items.hasNext()) {
      done.complete(list);
      return;
    }
    ApiPath path = ApiPaths.withName(write.path(), items.next().at("/metadata/name").asText());
    delete(deletion.redirect("DELETE", path), options, ATTEMPTS)
        .onFailure(done::fail)
        .onSuccess(answer -> {
          if (answer.ok() || answer.code() == 404) {
            deleteNext(deletion, options, items, addWarnings(list, answer.warnings()), done);
          } else {
            done.complete(answer);
          }
        });
  }

  private Future<Change> mutate(Change change) {
    Future<Change> result = Future.succeededFuture(change);
    for (WriteReview review : reviews) {
      result = result.compose(review::mutate);
    }
    return result;
  }

  private Future<Void> validate(Change change) {
    Future<Void> result = Future.succeededFuture();
    for (WriteReview review : reviews) {
      result = result.compose(_ -> review.validate(change));
    }
    return result;
  }

  private Future<Answer> read(ApiPath path) {
    return owner.send(ApiCall.of("GET", write.kind(), path, write.user()));
  }

  private Answer stale(ApiPath path) {
    return Answer.of(ApiFailure.stale(write.kind(), path.name()));
  }

  /** Adds warnings up to a number that keeps the headers of the answer small. */
  private static Answer addWarnings(Answer answer, List<String> warnings) {
    return new Answer(
        answer.code(),
        answer.body(),
        Stream.concat(warnings.stream(), answer.warnings().stream()).distinct().limit(32).toList());
  }

  private static String version(JsonNode object) {
    return object.at("/metadata/resourceVersion").asText();
  }
}
