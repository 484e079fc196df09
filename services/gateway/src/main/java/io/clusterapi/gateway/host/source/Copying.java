package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.follow.CollectionApi.Reply;
import io.clusterapi.gateway.host.HostClient;
import io.clusterapi.gateway.host.source.CopyPlan.State;
import io.clusterapi.gateway.host.source.CopyPlan.Step;
import io.clusterapi.gateway.http.OwnerClient;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Copies one Secret or ConfigMap from one side to the other. Contents are not kept. */
final class Copying {
  private static final Logger LOG = Logger.getLogger(Copying.class);

  /** Of an annotation that repeats the whole object. */
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private static final List<String> CONTENTS = List.of("type", "data", "binaryData", "immutable");

  private final HostClient host;
  private final OwnerClient client;

  Copying(HostClient host, OwnerClient client) {
    this.host = host;
    this.client = client;
  }

  /** One of the two sides. */
  private interface Side {
    Future<Reply> send(HttpMethod method, String path, ObjectNode body);
  }

  /**
   * Does a step.
   *
   * @return what the side that was written to has then; fails when it should be tried again
   */
  Future<Optional<State>> run(Source source, Step step) {
    return switch (step) {
      case NOTHING -> Future.failedFuture("nothing is to be done with " + source);
      case TAKE, TAKE_AGAIN, REPLACE ->
          read(source, host::send)
              .map(original -> copyOf(source, original, false))
              .compose(copy -> write(source, copy, this::toService, step == Step.REPLACE));
      case PUBLISH, PUBLISH_AGAIN ->
          read(source, this::toService)
              .map(original -> copyOf(source, original, true))
              .compose(copy -> write(source, copy, host::send, false));
      case FORGET -> forget(source);
    };
  }

  /** Removes a kubeconfig from the host whose cluster is gone. */
  void withdraw(Source source, State published) {
    host.send(HttpMethod.DELETE, source.path(), exactly(published))
        .onSuccess(
            reply -> {
              if (!reply.ok() && reply.code() != 404 && reply.code() != 409) {
                LOG.warnf("cannot delete %s in the host cluster: %s", source, reply.message());
              }
            })
        .onFailure(
            away ->
                LOG.debugf("%s stays until the garbage collector of the host takes it", source));
  }

  private Future<Reply> toService(HttpMethod method, String path, ObjectNode body) {
    return client
        .send(
            Source.SECRET,
            method,
            path,
            body == null ? null : "application/json",
            body == null ? null : Mapper.toBytes(body),
            HostSources.SELF.name())
        .map(reply -> new Reply(reply.code(), reply.body()));
  }

  private static Future<ObjectNode> read(Source source, Side from) {
    return from.send(HttpMethod.GET, source.path(), null)
        .compose(reply -> reply.ok() ? Future.succeededFuture(reply.body()) : again(reply));
  }

  private static Future<Optional<State>> write(
      Source source, ObjectNode copy, Side to, boolean anew) {
    return to.send(HttpMethod.GET, source.path(), null)
        .compose(there -> write(source, copy, there, to, anew));
  }

  private static Future<Optional<State>> write(
      Source source, ObjectNode copy, Reply there, Side to, boolean anew) {
    if (there.code() == 404) {
      return to.send(HttpMethod.POST, source.collection(), copy)
          .compose(reply -> written(source, reply, copy));
    }
    if (!there.ok()) {
      return again(there);
    }
    State known = State.of(there.body());
    if (anew) {
      return to.send(HttpMethod.DELETE, source.path(), exactly(known))
          .compose(
              reply ->
                  reply.ok() || reply.code() == 404
                      ? to.send(HttpMethod.POST, source.collection(), copy)
                      : again(reply))
          .compose(reply -> written(source, reply, copy));
    }
    if (known.original()) {
      // Made since this side was looked at; it is nobody's copy.
      return Future.succeededFuture(Optional.of(known));
    }
    ((ObjectNode) copy.get("metadata")).put("resourceVersion", known.version());
    return to.send(HttpMethod.PUT, source.path(), copy)
        .compose(reply -> written(source, reply, copy));
  }

  private static Future<Optional<State>> written(Source source, Reply reply, ObjectNode copy) {
    if (reply.ok()) {
      return Future.succeededFuture(Optional.of(State.of(reply.body())));
    }
    if (reply.code() >= 500 || reply.code() == 409 || reply.code() == 423 || reply.code() == 429) {
      return again(reply);
    }
    LOG.warnf("cannot copy %s: %s", source, reply.message());
    // The same would be refused again, until one side changes.
    return Future.succeededFuture(Optional.of(State.of(copy)));
  }

  private Future<Optional<State>> forget(Source source) {
    return toService(HttpMethod.GET, source.path(), null)
        .compose(
            there -> {
              if (there.code() == 404) {
                return Future.succeededFuture(Optional.<State>empty());
              }
              if (!there.ok()) {
                return again(there);
              }
              State known = State.of(there.body());
              return known.original()
                  ? Future.succeededFuture(Optional.of(known))
                  : toService(HttpMethod.DELETE, source.path(), exactly(known))
                      .compose(
                          reply ->
                              reply.ok() || reply.code() == 404
                                  ? Future.succeededFuture(Optional.<State>empty())
                                  : again(reply));
            });
  }

  private static <T> Future<T> again(Reply reply) {
    return Future.failedFuture(reply.message());
  }

  /** Options of a deletion that must not hit what has taken the object's place. */
  private static ObjectNode exactly(State state) {
    ObjectNode options = Mapper.json().createObjectNode();
    options.put("apiVersion", "v1").put("kind", "DeleteOptions");
    options.putObject("preconditions").put("uid", state.uid());
    return options;
  }

  /**
   * The copy of an object, which names its original.
   *
   * @param withOwners whether those who own the original own the copy
   */
  static ObjectNode copyOf(Source source, JsonNode original, boolean withOwners) {
    ObjectNode copy = Mapper.json().createObjectNode();
    copy.put("apiVersion", "v1").put("kind", source.kind().kind());
    ObjectNode metadata = copy.putObject("metadata");
    metadata.put("namespace", source.namespace()).put("name", source.name());
    JsonNode known = original.path("metadata");
    if (!known.path("labels").isEmpty()) {
      metadata.set("labels", known.path("labels"));
    }
    if (withOwners && !known.path("ownerReferences").isEmpty()) {
      metadata.set("ownerReferences", known.path("ownerReferences"));
    }
    ObjectNode annotations = metadata.putObject("annotations");
    known
        .path("annotations")
        .properties()
        .forEach(entry -> annotations.set(entry.getKey(), entry.getValue()));
    annotations.remove(LAST_APPLIED);
    annotations.put(CopyPlan.COPY_OF, State.of(original).id());
    for (String field : CONTENTS) {
      if (original.has(field)) {
        copy.set(field, original.get(field));
      }
    }
    return copy;
  }
}
