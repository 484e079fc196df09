package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.gateway.host.client.HostApi.Resource;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** The host's objects of a kind that configures admission, kept up to date by a watch. */
final class AdmissionObjects implements CollectionListener {
  private final Resource resource;
  private final Predicate<JsonNode> relevant;
  private final Map<String, JsonNode> objects = new ConcurrentSkipListMap<>();

  /** Why the objects are not known; empty once they are. */
  private volatile String problem;

  private volatile boolean answered;

  /**
   * @param relevant selects the objects to keep
   */
  AdmissionObjects(Resource resource, Predicate<JsonNode> relevant) {
    this.resource = resource;
    this.relevant = relevant;
    this.problem =
        "the gateway has not read the host cluster's %s yet".formatted(resource.plural());
  }

  void start(HostApi api) {
    api.watch(resource, Content.WHOLE, this);
  }

  /** All objects, ordered by name. */
  Collection<JsonNode> all() {
    return objects.values();
  }

  Optional<JsonNode> find(String name) {
    return Optional.ofNullable(objects.get(name));
  }

  Optional<String> problem() {
    return Optional.of(problem).filter(text -> !text.isEmpty());
  }

  /** Whether the host has answered the first list, even if with a refusal. */
  boolean isAnswered() {
    return answered;
  }

  @Override
  public void onChanged(ObjectNode object) {
    if (relevant.test(object)) {
      object.withObject("/metadata").retain("name", "namespace");
      objects.put(CollectionListener.key(object), object);
    } else {
      onDeleted(object);
    }
  }

  @Override
  public void onDeleted(ObjectNode object) {
    objects.remove(CollectionListener.key(object));
  }

  @Override
  public void onListed() {
    problem = "";
    answered = true;
  }

  /** A host without the API has no such objects. After any other refusal, writes must wait. */
  @Override
  public void onRefused(int code, String message) {
    if (!problem.isEmpty()) {
      problem = code == 404 ? "" : message;
    }
    answered = true;
  }
}
