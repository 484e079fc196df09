package io.clusterapi.bridge.operation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.bridge.host.HostCache;
import io.clusterapi.bridge.host.HostCalls;
import io.clusterapi.bridge.host.HostCalls.Reply;
import io.clusterapi.bridge.planning.BridgeReason;
import io.clusterapi.bridge.planning.Definition;
import io.clusterapi.bridge.planning.HostObject;
import io.clusterapi.bridge.planning.HostWrite;
import io.clusterapi.bridge.planning.Lookup;
import io.clusterapi.bridge.planning.ObjectName;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Carries out a {@link HostWrite}. It succeeds when the cache shows the object's next change, or
 * shows that nothing is left to do. The planner then decides anew.
 */
@ApplicationScoped
public class WriteObject implements OperationHandler {
  private static final Duration WATCH_DELAY = Duration.ofSeconds(10);

  private final HostCache cache;
  private final HostCalls calls;

  WriteObject(HostCache cache, HostCalls calls) {
    this.cache = cache;
    this.calls = calls;
  }

  @Override
  public String type() {
    return HostWrite.TYPE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    HostWrite write = parse(attempt.intent().request());
    // Before the cache is read, so that no change falls between.
    CompletableFuture<Void> change = cache.nextChange(write.object());
    return prepare(write)
        .map(call -> call.chain(reply -> awaitChange(write, reply, change)))
        .orElseGet(() -> Uni.createFrom().voidItem())
        .onFailure(failure -> !(failure instanceof OperationFailure))
        .transform(
            _ -> waiting("the host cluster does not answer the request for " + write.object()))
        .onTermination()
        .invoke(() -> change.cancel(false))
        .replaceWith(OperationResult.done());
  }

  /** The request; empty if the cache no longer calls for it. */
  private Optional<Uni<Reply>> prepare(HostWrite write) {
    ObjectName name = write.object();
    Lookup lookup = cache.find(name);
    return cache
        .definition(name.group(), name.kind())
        .flatMap(kind ->
            switch (write.action()) {
              case CLONE ->
                  lookup.equals(Lookup.ABSENT) ? prepareClone(write, kind) : Optional.empty();
              case OWN -> lookup.object().flatMap(found -> prepareOwn(write, kind, found));
              case DELETE -> lookup.object().flatMap(found -> prepareDelete(write, kind, found));
            });
  }

  private Optional<Uni<Reply>> prepareClone(HostWrite write, Definition kind) {
    return cache
        .find(write.template().name())
        .object()
        .map(write::cloneFrom)
        .map(clone -> {
          String path =
              "/apis/%s/namespaces/%s/%s"
                  .formatted(
                      clone.path("apiVersion").asText(), write.object().namespace(), kind.plural());
          return checkOwner(write).chain(() -> calls.send("POST", path, HostCalls.JSON, clone));
        });
  }

  private Optional<Uni<Reply>> prepareOwn(HostWrite write, Definition kind, HostObject found) {
    return write
        .planOwnership(found)
        .map(patch ->
            checkOwner(write)
                .chain(() -> calls.send("PATCH", path(write, kind), HostCalls.MERGE_PATCH, patch)));
  }

  private Optional<Uni<Reply>> prepareDelete(HostWrite write, Definition kind, HostObject found) {
    if (found.isDeleting() || !write.isOwnerOf(found)) {
      return Optional.empty();
    }
    ObjectNode options = Mapper.json().createObjectNode();
    options.put("apiVersion", "v1").put("kind", "DeleteOptions");
    options.putObject("preconditions").put("uid", found.uid());
    return Optional.of(calls.send("DELETE", path(write, kind), HostCalls.JSON, options));
  }

  private static String path(HostWrite write, Definition kind) {
    return kind.path(write.object().namespace()) + "/" + write.object().name();
  }

  private Uni<Reply> checkOwner(HostWrite write) {
    String owner = write.owner().kind() + " " + write.owner().name();
    return calls
        .get(write.ownerPath())
        .invoke(reply -> {
          if (!reply.ok()) {
            throw waiting("cannot read %s: %s".formatted(owner, reply.message()));
          }
          if (!write.isWantedBy(reply.body())) {
            throw waiting("waiting for the latest state of " + owner);
          }
        });
  }

  private static Uni<Void> awaitChange(
      HostWrite write, Reply reply, CompletableFuture<Void> change) {
    // After these two answers the cache is behind, and a change is on its way.
    boolean behind =
        reply.code() == 409 || (reply.code() == 404 && write.action() != HostWrite.Action.CLONE);
    if (!reply.ok() && !behind) {
      throw OperationFailure.transientProblem(
          BridgeReason.RefusedByHost.name(),
          "the host cluster rejected %s: %s".formatted(write.object(), reply.message()),
          null);
    }
    return Uni.createFrom()
        .completionStage(change)
        .ifNoItem()
        .after(WATCH_DELAY)
        .failWith(() ->
            waiting("waiting for the host cluster to report the change to " + write.object()));
  }

  private static OperationFailure waiting(String message) {
    return OperationFailure.transientProblem(BridgeReason.WaitingForHost.name(), message, null);
  }

  private static HostWrite parse(String request) {
    try {
      return Mapper.json().readValue(request, HostWrite.class);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
