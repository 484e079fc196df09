package io.clusterapi.clusterctl.waiting;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.waiting.WaitSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The objects from which clusterctl computes an answer.
 *
 * @param known objects of the cluster that the command has just read
 * @param complete the kinds of which {@code known} has all
 */
public record ApiWaitSource(ApiClient api, List<ObjectNode> known, Set<String> complete)
    implements WaitSource {
  public ApiWaitSource(ApiClient api) {
    this(api, List.of(), Set.of());
  }

  @Override
  public Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
    return WaitSource.of(known)
        .find(group, kind, namespace, name)
        .or(() ->
            read(() ->
                api.typeInGroup(group, kind)
                    .flatMap(type -> api.get(type.apiVersion(), kind, namespace, name))));
  }

  @Override
  public Stream<ObjectNode> list(String group, String kind, String namespace, String selector) {
    if (complete.contains(kind)) {
      return WaitSource.of(known).list(group, kind, namespace, selector);
    }
    return read(() ->
        api.typeInGroup(group, kind)
            .map(type -> api.list(type.apiVersion(), kind, namespace, selector).items())
            .orElse(List.of()))
        .stream();
  }

  private static <T> T read(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (ApiFailure _) {
      throw new Unreadable();
    }
  }
}
