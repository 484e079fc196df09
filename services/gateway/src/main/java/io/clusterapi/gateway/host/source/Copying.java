package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.gateway.host.source.CopyPlan.Facts;
import io.clusterapi.gateway.host.source.CopyPlan.State;
import io.clusterapi.gateway.reference.Source;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.redaction.TextRedaction;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Runs the steps of {@link CopyPlan}. Each step reads the current objects first, so it may run
 * twice. The gateway keeps no contents.
 */
final class Copying {
  private static final Logger LOG = Logger.getLogger(Copying.class);

  /** This annotation repeats the whole object. */
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private static final List<String> CONTENTS = List.of("type", "data", "binaryData", "immutable");

  /** The host or controlplane-svc. */
  private interface Side {
    Future<Answer> send(String method, ApiPath path, ObjectNode body);
  }

  /** A refusal that lasts until somebody removes its cause, such as a quota or a webhook. */
  static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Refused(String message) {
      super(message, null, false, false);
    }
  }

  private final Side host;
  private final Side service;
  private final KubeconfigCondition condition;

  Copying(HostApi api, Forwarding forwarding) {
    this.host = (method, path, body) -> api.send(method, ApiPaths.format(path), body);
    this.service =
        (method, path, body) -> {
          ApiCall call = ApiCall.of(method, Source.SECRET, path, HostSources.SELF);
          return forwarding.send(body == null ? call : call.withBody(ApiCall.JSON, body));
        };
    this.condition = new KubeconfigCondition(forwarding);
  }

  /** Runs the step that the facts call for; fails if the step has to run again. */
  Future<Void> runStep(Facts facts) {
    Source source = facts.source();
    return switch (CopyPlan.step(facts)) {
      case NOTHING -> Future.succeededFuture();
      case IMPORT -> importFromHost(source, false);
      case REPLACE -> importFromHost(source, true);
      case FORGET -> facts.named() ? forgetIfGone(source) : forget(source);
      case PUBLISH -> publish(source, facts.kubeconfig());
      case CLEAR_REFUSAL -> condition.clear(facts.refusalShown().orElseThrow());
    };
  }

  /**
   * @param replace whether to delete the stored object first
   */
  Future<Void> importFromHost(Source source, boolean replace) {
    return read(source, host)
        .compose(original -> write(source, copyOf(source, original, false), service, replace));
  }

  private Future<Void> publish(Source source, Optional<Kubeconfig> kubeconfig) {
    return read(source, service)
        .compose(original ->
            write(source, copyOf(source, original, true), host, false)
                .recover(failure ->
                    failure instanceof Refused && kubeconfig.isPresent()
                        ? condition
                            .show(kubeconfig.get(), TextRedaction.redact(failure.getMessage()))
                            .transform(_ -> Future.failedFuture(failure))
                        : Future.failedFuture(failure)));
  }

  /** Deletes a published Secret. If that fails, the host's garbage collector deletes it. */
  void withdraw(Source source, State published) {
    delete(source, published, host)
        .onFailure(failure ->
            LOG.infof("cannot delete %s in the host cluster: %s", source, failure.getMessage()));
  }

  private static Future<ObjectNode> read(Source source, Side side) {
    return side.send("GET", source.path(), null)
        .compose(answer -> check(answer).map(answer.body()));
  }

  private static Future<Void> write(Source source, ObjectNode copy, Side side, boolean replace) {
    Supplier<Future<Void>> create =
        () -> side.send("POST", source.collection(), copy).compose(Copying::check);
    return side.send("GET", source.path(), null)
        .compose(found -> {
          if (!found.ok()) {
            return found.code() == 404 ? create.get() : check(found);
          }
          State existing = State.of(found.body());
          if (existing.copyOf().equals(State.of(copy).copyOf())) {
            // Another gateway was faster.
            return Future.succeededFuture();
          }
          Supplier<Future<Void>> update =
              () -> {
                copy.withObject("/metadata").put("resourceVersion", existing.version());
                return side.send("PUT", source.path(), copy).compose(Copying::check);
              };
          if (replace) {
            // The users of the old object get the new one, so they must not hold the old. A Secret
            // with keys in use cannot be deleted, but accepts an edit that keeps them.
            return sendDeletion(source, optionsFor(existing).put("gracePeriodSeconds", 0), side)
                .compose(
                    _ -> create.get(),
                    failure ->
                        failure instanceof Refused ? update.get() : Future.failedFuture(failure));
          }
          if (existing.isOriginal()) {
            // Somebody has just created this object, and it is not the gateway's to change.
            return Future.succeededFuture();
          }
          return update.get();
        });
  }

  /** Asks the host first: its watch may not have delivered an original that was just imported. */
  private Future<Void> forgetIfGone(Source source) {
    return host.send("GET", source.path(), null)
        .compose(found ->
            found.code() == 404 || (found.ok() && !State.of(found.body()).isOriginal())
                ? forget(source)
                : check(found));
  }

  private Future<Void> forget(Source source) {
    return service
        .send("GET", source.path(), null)
        .compose(found -> {
          if (!found.ok()) {
            return found.code() == 404 ? Future.succeededFuture() : check(found);
          }
          State existing = State.of(found.body());
          return existing.isOriginal()
              ? Future.succeededFuture()
              : delete(source, existing, service);
        });
  }

  /** Deletes an object by its UID, so that a new object of the same name stays. */
  private static Future<Void> delete(Source source, State existing, Side side) {
    return sendDeletion(source, optionsFor(existing), side);
  }

  private static ObjectNode optionsFor(State existing) {
    ObjectNode options = Mapper.json().createObjectNode();
    options.put("apiVersion", "v1").put("kind", "DeleteOptions");
    options.putObject("preconditions").put("uid", existing.uid());
    return options;
  }

  private static Future<Void> sendDeletion(Source source, ObjectNode options, Side side) {
    return side.send("DELETE", source.path(), options)
        .compose(answer -> answer.code() == 404 ? Future.succeededFuture() : check(answer));
  }

  private static Future<Void> check(Answer answer) {
    if (answer.ok()) {
      return Future.succeededFuture();
    }
    // A webhook that is down gives 500, and its outage may last.
    boolean passes = answer.code() > 500 || Set.of(409, 423, 429).contains(answer.code());
    return passes
        ? Future.failedFuture(answer.message())
        : Future.failedFuture(new Refused(answer.message()));
  }

  /**
   * Builds the copy of an object, which names its original.
   *
   * @param withOwners whether the owners of the original own the copy too
   */
  private static ObjectNode copyOf(Source source, JsonNode original, boolean withOwners) {
    ObjectNode copy = Mapper.json().createObjectNode();
    copy.put("apiVersion", "v1").put("kind", source.kind().kind());
    ObjectNode metadata = copy.putObject("metadata");
    metadata.put("namespace", source.namespace()).put("name", source.name());
    JsonNode from = original.path("metadata");
    if (!from.path("labels").isEmpty()) {
      metadata.set("labels", from.path("labels"));
    }
    if (withOwners && !from.path("ownerReferences").isEmpty()) {
      metadata.set("ownerReferences", from.path("ownerReferences"));
    }
    ObjectNode annotations = metadata.putObject("annotations");
    from.path("annotations")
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
