package io.clusterapi.gateway.intake;

import io.clusterapi.events.ManifestAction;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.Outcome;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Namespaces;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.WriteIds;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.UnservedKinds;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.ManifestTooLarge;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Applies or deletes the objects of a submission with the same admission as over HTTP. */
final class ManifestApplier {
  static final String MANAGER = "capi-manifests";

  private static final Logger LOG = Logger.getLogger(ManifestApplier.class);

  /** The user of all submissions, since a record does not name its author. */
  private static final User USER = new User(WriteIds.USER, "", List.of());

  private final Vertx vertx;
  private final Forwarding owners;
  private final Writes writes;
  private final WriteOnce once;
  private final Namespaces namespaces;

  private final AccessLog accessLog;
  private final int maxBytes;
  private final Duration retryFor;

  /**
   * @param accessLog records each change, as for requests over HTTP
   * @param retryFor how long to retry while an owner is down, before the object is refused
   */
  ManifestApplier(
      Vertx vertx,
      Forwarding owners,
      Writes writes,
      WriteOnce once,
      Namespaces namespaces,
      AccessLog accessLog,
      int maxBytes,
      Duration retryFor) {
    this.vertx = vertx;
    this.owners = owners;
    this.namespaces = namespaces;
    this.writes = writes;
    this.once = once;
    this.accessLog = accessLog;
    this.maxBytes = maxBytes;
    this.retryFor = retryFor;
  }

  /**
   * Publishes the result of each object before it begins the next. An unreadable manifest gives one
   * result, for document -1.
   */
  Future<Void> run(Submission submission, Function<ManifestResult, Future<Void>> publish) {
    return vertx
        .executeBlocking(() -> PackedManifest.read(submission.manifest(), maxBytes), false)
        .compose(
            objects -> apply(submission, objects, publish),
            failure ->
                publish.apply(
                    Results.refuseWhole(
                        submission.id(), submission.action(), explain(submission, failure))));
  }

  private Future<Void> apply(
      Submission submission,
      PackedManifest objects,
      Function<ManifestResult, Future<Void>> publish) {
    Retries retries = new Retries(vertx, System.nanoTime() + retryFor.toNanos());
    Future<WriteOnce.Registered> registration =
        once.register(submission, retries)
            .otherwise(failure ->
                new WriteOnce.Registered(submission, Answer.of(explain(submission, failure))));
    Promise<Void> done = Promise.promise();
    runInTurn(
        IntStream.range(0, objects.size()).iterator(),
        index ->
            registration
                .compose(registered -> answer(registered, objects, index, retries))
                .compose(publish),
        done);
    return done.future();
  }

  /** Each step starts on an empty stack, since a manifest may have thousands of objects. */
  private void runInTurn(
      Iterator<Integer> indexes, Function<Integer, Future<Void>> step, Promise<Void> done) {
    if (!indexes.hasNext()) {
      done.complete();
      return;
    }
    Future.succeededFuture(indexes.next())
        .compose(step)
        .onFailure(done::fail)
        .onSuccess(_ -> vertx.runOnContext(_ -> runInTurn(indexes, step, done)));
  }

  private static ApiFailure explain(Submission submission, Throwable failure) {
    if (failure instanceof ManifestTooLarge) {
      return ApiFailure.of(413, "RequestEntityTooLarge", failure.getMessage());
    }
    if (failure instanceof ManifestInvalid) {
      return ApiFailure.badRequest(failure.getMessage());
    }
    return failure instanceof ApiFailure known
        ? known
        : ApiFailure.of(
            500,
            "InternalError",
            ProductFault.report(
                "apply submission " + submission.id() + " in the gateway", failure, LOG::error));
  }

  private Future<ManifestResult> answer(
      WriteOnce.Registered registered, PackedManifest objects, int index, Retries retries) {
    Submission submission = registered.submission();
    ManifestObject object = objects.get(index);
    ManifestResult.Builder result =
        ManifestResult.newBuilder()
            .setSubmission(submission.id())
            .setDocument(object.documentIndex())
            .setIndex(index)
            .setTotal(objects.size())
            .setAction(submission.action())
            .setWarnings(submission.warnings())
            .setKind(object.kind())
            .setName(object.name());
    return Future.succeededFuture()
        .compose(_ -> submit(registered, newCall(submission, object), result, retries))
        .otherwise(failure -> Results.refuse(result, Answer.of(explain(submission, failure))))
        .map(filled -> Results.redact(filled, object));
  }

  private static Kind requireKind(ManifestObject object) {
    Kind kind = Kinds.findByApiVersion(object.apiVersion(), object.kind()).orElse(null);
    if (kind == null) {
      throw ApiFailure.of(
          404,
          "NotFound",
          UnservedKinds.refusal(object.apiVersion(), object.kind())
              .orElse(
                  "no kind \"%s\" is served in version \"%s\""
                      .formatted(object.kind(), object.apiVersion())));
    }
    if (kind.group().equals(Groups.CORE) && kind.kind().equals("Secret")) {
      throw ApiFailure.of(
          403,
          "Forbidden",
          "Secrets are not accepted on Kafka: send this Secret to the API over HTTPS, and assume"
              + " that everybody who reads this topic has seen its contents");
    }
    if (AccessKinds.contains(kind.kind())) {
      throw ApiFailure.of(
          403,
          "Forbidden",
          ("%ss are not accepted on Kafka, because a Kafka record does not identify its author:"
                  + " send this object to the API over HTTPS")
              .formatted(kind.kind()));
    }
    return kind;
  }

  private static ApiCall newCall(Submission submission, ManifestObject object) {
    Kind kind = requireKind(object);
    if (object.name().isEmpty()) {
      throw ApiFailure.of(
          422,
          "Invalid",
          "metadata.name: Required value: every object in a submission needs a name");
    }
    String namespace = object.namespace().isEmpty() ? submission.namespace() : object.namespace();
    String version = object.apiVersion().substring(object.apiVersion().indexOf('/') + 1);
    ApiPath path =
        new ApiPath(
            kind.group(),
            version,
            kind.namespaced() ? Optional.of(namespace) : Optional.empty(),
            kind.plural(),
            object.name(),
            "");
    ApiCall call =
        submission.action() == ManifestAction.DELETE
            ? ApiCall.of("DELETE", kind, path, USER)
                .withParameter("preconditions.uid", object.tree().at("/metadata/uid").asText(""))
            : ApiCall.of("PATCH", kind, path, USER)
                .withBody(ApiCall.APPLY, object.tree())
                .withParameter("fieldManager", MANAGER)
                .withParameter("force", "true")
                .withParameter("fieldValidation", "Strict");
    return submission.dryRun() ? call.withParameter("dryRun", "All") : call;
  }

  private Future<ManifestResult.Builder> submit(
      WriteOnce.Registered registered,
      ApiCall call,
      ManifestResult.Builder result,
      Retries retries) {
    Submission submission = registered.submission();
    result.setNamespace(call.namespace());
    Future<Answer> before =
        call.isApply()
            ? retries.send(() -> owners.send(call.read(call.kind(), call.path())))
            : Future.succeededFuture(WriteOnce.empty(404));
    Function<ApiCall, Future<Answer>> send =
        write ->
            retries.send(() ->
                checkNamespaceAndSend(write)
                    .otherwise(failure -> Answer.of(explain(submission, failure))));
    return before
        .compose(_ -> once.run(call, registered, result.getIndex(), retries, send))
        .map(reply -> {
          // A repeat is recorded too: the gateway that wrote may have died before its record.
          accessLog.record(USER, Right.of(call.method(), call.path(), Map.of()), reply.code());
          boolean exists = reply.code() == WriteOnce.REPEATED ? before.result().ok() : reply.ok();
          if (exists && call.isApply() && call.kind().namespaced() && !call.isDryRun()) {
            namespaces.recordUse(call.namespace(), call.kind().owner());
          }
          return describe(call, before.result(), reply, result);
        });
  }

  private static ManifestResult.Builder describe(
      ApiCall call, Answer before, Answer reply, ManifestResult.Builder result) {
    if (!WriteOnce.succeeded(call, reply)) {
      return Results.refuse(result, reply);
    }
    result
        .setOutcome(Outcome.UNCHANGED)
        .setCode(reply.code())
        .setWarnings(
            Stream.concat(result.getWarnings().stream(), reply.warnings().stream()).toList());
    if (reply.code() == WriteOnce.REPEATED) {
      return result
          .setCode(200)
          .setReason("Repeated")
          .setMessage("this manifest record from Kafka has already been applied")
          .setResourceVersion(version(before));
    }
    if (reply.code() == 404) {
      return result.setReason("NotFound").setMessage("there is no such object");
    }
    // A dry run gives the resulting object, but no new version.
    boolean unchanged =
        before.ok()
            && (call.isDryRun()
                ? before.body().equals(reply.body())
                : version(before) == version(reply));
    return result
        .setOutcome(unchanged ? Outcome.UNCHANGED : Outcome.ACCEPTED)
        .setResourceVersion(call.isApply() ? version(reply) : 0);
  }

  private Future<Answer> checkNamespaceAndSend(ApiCall call) {
    if (!call.mayCreate() || call.namespace().isEmpty()) {
      return writes.send(call);
    }
    if (namespaces.isTerminating(call.namespace())) {
      return Future.failedFuture(
          ApiFailure.of(
              403, "Forbidden", "the namespace %s is being deleted".formatted(call.namespace())));
    }
    return namespaces
        .checkExists(call.namespace())
        .transform(check ->
            check.cause() instanceof ApiFailure refusal
                ? Future.succeededFuture(Answer.of(refusal))
                : writes.send(call));
  }

  private static long version(Answer answer) {
    return answer.body().at("/metadata/resourceVersion").asLong();
  }
}
