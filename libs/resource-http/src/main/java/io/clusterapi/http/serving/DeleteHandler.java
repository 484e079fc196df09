package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.http.deletion.Holds;
import io.clusterapi.http.deletion.PendingDeletions;
import io.clusterapi.http.deletion.RetainedTemplates;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.planning.Note;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;

/** Deletes objects, one by name or all that a selector finds. */
final class DeleteHandler {
  private static final int ATTEMPTS = 20;

  private final ResourceStore store;
  private final ObjectRules rules;
  private final DeletionGuard guard;
  private final ReadHandler reading;
  private final Representing representing;

  DeleteHandler(
      ResourceStore store,
      ObjectRules rules,
      DeletionGuard guard,
      ReadHandler reading,
      Representing representing) {
    this.store = store;
    this.rules = rules;
    this.guard = guard;
    this.reading = reading;
    this.representing = representing;
  }

  /**
   * @param policyNamed false if the request leaves the policy to the object's finalizers
   * @param forced a grace period of 0, as {@code kubectl delete --force} sends: users do not hold
   *     the object. A protection still counts
   */
  private record Options(
      String uid,
      String resourceVersion,
      Propagation propagation,
      boolean policyNamed,
      boolean forced,
      boolean dryRun) {}

  Uni<Answer> delete(Call call, byte[] body) {
    Options options = options(call, body);
    return attempt(call, options, options.resourceVersion.isEmpty() ? ATTEMPTS : 1)
        .map(
            last -> new Answer(200, outcome(call, last), PendingDeletions.warn(call.kind(), last)));
  }

  /**
   * Deletes everything selected, or nothing if one is protected. Objects that go away by themselves
   * meanwhile are skipped.
   */
  Uni<Answer> deleteAll(Call call, byte[] body) {
    Options options = options(call, body);
    return reading
        .find(call)
        .call(found ->
            Multi.createFrom()
                .iterable(found.items())
                .call(resource -> guard.prepare(resource, call.user(), options.forced))
                .collect()
                .last())
        .chain(found ->
            Multi.createFrom()
                .iterable(found.items())
                .onItem()
                .transformToUniAndConcatenate(resource -> deleteOne(call, options, resource))
                .collect()
                .asList()
                .map(deleted -> {
                  ObjectNode metadata = JsonNodeFactory.instance.objectNode();
                  metadata.put("resourceVersion", Long.toString(found.revision()));
                  return Answer.ok(representing.list(call, deleted, metadata));
                }));
  }

  private Uni<ObjectNode> deleteOne(Call call, Options options, StoredResource resource) {
    return checkAndDelete(call, options, resource)
        .onFailure(ResourceStore.Conflict.class)
        .recoverWithUni(() ->
            store
                .find(resource.kind(), resource.namespace(), resource.name())
                .chain(again ->
                    again.isEmpty() || !again.get().uid().equals(resource.uid())
                        ? Uni.createFrom().item(resource.object())
                        : deleteOne(call, options, again.get())));
  }

  private Uni<ObjectNode> attempt(Call call, Options options, int attempts) {
    Kind kind = call.kind();
    Uni<ObjectNode> once =
        call.findIn(store)
            .chain(found -> {
              StoredResource live =
                  found
                      .filter(object -> options.forced || call.sees(object))
                      .orElseThrow(() -> ApiFailure.notFound(kind, call.name()));
              Metadata.checkPreconditions(
                  kind, live.object(), options.resourceVersion, options.uid);
              if (isDeleting(live)
                  && options.forced
                  && !options.dryRun
                  && Holds.isHeld(live.object())) {
                return store
                    .replace(
                        live,
                        Holds.release(live.object()),
                        List.of(WriteHandler.note(ApiReason.DeletionRequested, call)))
                    .map(StoredResource::object);
              }
              if (isDeleting(live) && options.propagation == Propagation.BACKGROUND) {
                return Uni.createFrom().item(live.object());
              }
              return checkAndDelete(
                  call,
                  options,
                  NamespaceObjects.isNamespace(kind) && !options.dryRun
                      ? NamespaceObjects.terminating(live)
                      : live);
            });
    return once.onFailure(failure -> attempts > 1 && failure instanceof ResourceStore.Conflict)
        .recoverWithUni(() -> attempt(call, options, attempts - 1));
  }

  /** A dry run passes the same checks, and leaves out only the write. */
  private Uni<ObjectNode> checkAndDelete(Call call, Options options, StoredResource live) {
    if (!options.policyNamed && !isDeleting(live)) {
      refusePresetOrphan(live);
    }
    return guard
        .prepare(live, call.user(), options.forced)
        .chain(last ->
            options.dryRun
                ? store.checkWritable(call.namespace()).replaceWith(last)
                : write(call, options, live, last))
        .map(StoredResource::object);
  }

  private Uni<StoredResource> write(
      Call call, Options options, StoredResource live, StoredResource last) {
    List<Note> notes = List.of(WriteHandler.note(ApiReason.DeletionRequested, call));
    if (RetainedTemplates.isRetained(last)) {
      return store.replace(live, last.object(), notes, call.writeIds());
    }
    // A foreground deletion would take the dependants, such as a cluster's keys, during the wait.
    boolean waits =
        options.propagation == Propagation.FOREGROUND && PendingDeletions.isMarked(last.object());
    return store.delete(
        last, waits ? Propagation.BACKGROUND : options.propagation, notes, call.writeIds());
  }

  private static boolean isDeleting(StoredResource live) {
    return live.object().path("metadata").has("deletionTimestamp");
  }

  /** As in Kubernetes, the finalizer is the policy of a request that names none. */
  private static void refusePresetOrphan(StoredResource live) {
    String orphan = Propagation.ORPHAN.finalizer().orElseThrow();
    if (!live.kind().orphanable()
        && live.object()
            .at("/metadata/finalizers")
            .valueStream()
            .anyMatch(one -> one.asText().equals(orphan))) {
      throw ApiFailure.badRequest(
          ("%s %s: metadata.finalizers contains \"orphan\", but this kind cannot orphan its dependents."
                  + " To delete the object and its dependents, remove the finalizer or set propagationPolicy: Background")
              .formatted(live.kind().kind(), live.name()));
    }
  }

  /** The object while finalizers hold it, otherwise the success Status Kubernetes answers. */
  private ObjectNode outcome(Call call, ObjectNode last) {
    if (!last.path("metadata").path("finalizers").isEmpty()) {
      return rules.toVersion(call.kind(), last, call.path().version());
    }
    ObjectNode status = JsonNodeFactory.instance.objectNode();
    status.put("kind", "Status").put("apiVersion", "v1");
    status.putObject("metadata");
    status.put("status", "Success");
    ObjectNode details = status.putObject("details").put("name", call.name());
    if (!call.kind().group().isEmpty()) {
      details.put("group", call.kind().group());
    }
    details.put("kind", call.kind().plural()).put("uid", Metadata.text(last, "uid"));
    return status;
  }

  private static Options options(Call call, byte[] body) {
    JsonNode sent =
        body.length == 0
            ? JsonNodeFactory.instance.objectNode()
            : Bodies.options(body, call.contentType());
    JsonNode preconditions = sent.path("preconditions");
    String policy =
        sent.path("propagationPolicy").asText(call.query().getOrDefault("propagationPolicy", ""));
    Propagation propagation =
        propagation(
            call.kind(),
            policy,
            sent.path("orphanDependents").asBoolean(call.flag("orphanDependents")));
    boolean dryRun = call.dryRun();
    for (JsonNode value : sent.path("dryRun")) {
      if (!value.asText().equals("All")) {
        throw ApiFailure.badRequest("dryRun: expected All, found " + value.asText());
      }
      dryRun = true;
    }
    Map<String, String> query = call.query();
    return new Options(
        preconditions.path("uid").asText(query.getOrDefault("preconditions.uid", "")),
        preconditions
            .path("resourceVersion")
            .asText(query.getOrDefault("preconditions.resourceVersion", "")),
        propagation,
        !policy.isEmpty(),
        sent.path("gracePeriodSeconds")
            .asText(query.getOrDefault("gracePeriodSeconds", ""))
            .equals("0"),
        dryRun);
  }

  private static Propagation propagation(Kind kind, String policy, boolean orphan) {
    Propagation propagation =
        switch (policy) {
          case "" -> orphan ? Propagation.ORPHAN : Propagation.BACKGROUND;
          case "Background" -> Propagation.BACKGROUND;
          case "Foreground" -> Propagation.FOREGROUND;
          case "Orphan" -> Propagation.ORPHAN;
          default ->
              throw ApiFailure.badRequest(
                  "propagationPolicy: expected Background, Foreground or Orphan, found " + policy);
        };
    if (propagation == Propagation.ORPHAN && !kind.orphanable()) {
      throw ApiFailure.badRequest(
          ("propagationPolicy: Orphan is not supported for %s: the resources that other services"
                      + " manage for it would")
                  .formatted(kind.resourceName())
              + " be left running unmanaged; use Background or Foreground");
    }
    return propagation;
  }
}
