package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.waiting.ApiWaitSource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.waiting.WaitSource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads objects in small pages. A refusal or an outage becomes a gap. */
final class ObjectReader {
  private static final int PAGE = 100;

  private final ApiClient api;
  private final Gaps gaps;
  private final PlaneReport plane;

  /** Services that do not answer. Each further request might wait for a minute. */
  private final Set<String> away = new HashSet<>();

  ObjectReader(ApiClient api, Gaps gaps, PlaneReport plane) {
    this.api = api;
    this.gaps = gaps;
    this.plane = plane;
    away.addAll(plane.silentServices());
  }

  /** Whether a request to this service may succeed. If not, that is a gap. */
  boolean answers(Owner owner, String what) {
    if (away.contains(owner.service())) {
      gaps.add(what, owner.service() + " does not respond");
      return false;
    }
    return true;
  }

  /**
   * @param namespace empty for all
   * @param take returns whether it wants another object
   */
  void list(Kind kind, String namespace, String selector, Predicate<ObjectNode> take) {
    if (!plane.mayRun(kind.owner()) || !answers(kind.owner(), objectsOf(kind))) {
      return;
    }
    String path =
        "/apis/%s/%s%s?limit=%d&labelSelector=%s&continue="
            .formatted(
                kind.apiVersion(),
                kind.namespaced() ? inNamespace(namespace) : "",
                kind.plural(),
                PAGE,
                encode(selector));
    String next = "";
    try {
      do {
        ObjectNode page = api.read(path + encode(next), "list them");
        for (JsonNode item : page.path("items")) {
          if (!take.test(
              ((ObjectNode) item).put("apiVersion", kind.apiVersion()).put("kind", kind.kind()))) {
            return;
          }
        }
        next = page.at("/metadata/continue").asText();
      } while (!next.isEmpty());
    } catch (Failure failure) {
      failed(kind, failure);
    }
  }

  /**
   * @param missing runs if the API says that the object does not exist
   */
  Optional<ObjectNode> get(Kind kind, String namespace, String name, Runnable missing) {
    if (!answers(kind.owner(), objectsOf(kind))) {
      return Optional.empty();
    }
    try {
      Optional<ObjectNode> found = api.get(kind.apiVersion(), kind.kind(), namespace, name);
      if (found.isEmpty()) {
        missing.run();
      }
      return found;
    } catch (Failure failure) {
      failed(kind, failure);
      return Optional.empty();
    }
  }

  /** An object of another project's provider. No rule knows its status, so only conditions stay. */
  Optional<ObjectNode> getForeign(String group, String kind, String namespace, String name) {
    Optional<ObjectNode> found =
        gaps.read(
                kind + " objects",
                () ->
                    api.typeInGroup(group, kind)
                        .flatMap(type -> api.get(type.apiVersion(), kind, namespace, name)))
            .flatMap(object -> object);
    if (found.isPresent() && found.get().path("status") instanceof ObjectNode status) {
      status.retain("conditions");
    }
    return found;
  }

  /** The objects for a cluster's answer. It spares the services that do not answer. */
  WaitSource asWaitSource(List<ObjectNode> known) {
    WaitSource source = new ApiWaitSource(api, known, Set.of());
    return new WaitSource() {
      @Override
      public Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
        requireOwner(group, kind);
        return source.find(group, kind, namespace, name);
      }

      @Override
      public Stream<ObjectNode> list(String group, String kind, String namespace, String selector) {
        requireOwner(group, kind);
        return source.list(group, kind, namespace, selector);
      }
    };
  }

  private void requireOwner(String group, String kind) {
    if (Kinds.find(group, kind).filter(own -> away.contains(own.owner().service())).isPresent()) {
      throw new WaitSource.Unreadable();
    }
  }

  private void failed(Kind kind, Failure failure) {
    int code = failure instanceof ApiFailure refusal ? refusal.code() : 503;
    if (code >= 502) {
      away.add(kind.owner().service());
      gaps.add(objectsOf(kind), failure.getMessage());
    } else if (code != 404) {
      // A plane without the kind's provider answers 404.
      gaps.add(kind.kind() + " objects", failure.getMessage());
    }
  }

  private static String objectsOf(Kind kind) {
    return "The objects of " + kind.owner().service();
  }

  static String inNamespace(String namespace) {
    return namespace.isEmpty() ? "" : "namespaces/" + encode(namespace) + "/";
  }

  static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
