package io.clusterapi.workload.survey;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.ListAndWatch;
import io.clusterapi.workload.api.WorkloadException;
import io.vertx.core.buffer.Buffer;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Finds and watches the objects of a kind that a user has named. */
public final class AnyObjects {
  private static final int PAGE_ITEMS = 50;
  private static final int PAGE_BYTES = 4 << 20;

  private final ApiConnection api;

  /**
   * A collection of the API server. It is never a subresource.
   *
   * @param plural such as {@code deployments}
   */
  public record Resource(String apiVersion, String plural, boolean namespaced) {}

  public AnyObjects(ApiConnection api) {
    this.api = api;
  }

  /** Empty if the cluster does not serve the kind. It does not block. */
  public CompletionStage<Optional<Resource>> find(String apiVersion, String kind) {
    return api.fetch(root(apiVersion))
        .handle((body, failure) -> {
          if (failure == null) {
            return findIn(body, apiVersion, kind);
          }
          WorkloadException known = WorkloadException.of("look up " + apiVersion, failure);
          if (known.problem() != WorkloadException.Problem.NOT_FOUND) {
            throw known;
          }
          return Optional.empty();
        });
  }

  private static Optional<Resource> findIn(Buffer discovery, String apiVersion, String kind) {
    ListedFields resources = new ListedFields(".resources", List.of("kind", "name", "namespaced"));
    resources.addPage(discovery.getBytes());
    return resources.items().stream()
        .filter(item -> item.get(0).equals(kind) && item.get(1).matches("[-a-z0-9]+"))
        .findFirst()
        .map(item -> new Resource(apiVersion, item.get(1), Boolean.parseBoolean(item.get(2))));
  }

  /**
   * A watch that the caller starts. Its list is a consistent read.
   *
   * @param namespace empty for all, as are name and selector
   */
  public ListAndWatch watch(
      Resource resource,
      String namespace,
      String name,
      String selector,
      ListAndWatch.Receiver receiver) {
    List<String> query = new ArrayList<>();
    if (!name.isEmpty()) {
      query.add("fieldSelector=" + encode("metadata.name=" + name));
    }
    if (!selector.isEmpty()) {
      query.add("labelSelector=" + encode(selector));
    }
    String path =
        root(resource.apiVersion())
            + (namespace.isEmpty() ? "" : "/namespaces/" + encode(namespace))
            + "/"
            + resource.plural()
            + (query.isEmpty() ? "" : "?" + String.join("&", query));
    return new ListAndWatch(api, path, PAGE_ITEMS, PAGE_BYTES, receiver);
  }

  private static String root(String apiVersion) {
    return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
