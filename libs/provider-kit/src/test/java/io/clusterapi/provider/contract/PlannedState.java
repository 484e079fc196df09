package io.clusterapi.provider.contract;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The result of planning a cluster.
 *
 * @param parts the existing parts, by the owner's kind, its name and the part's key
 * @param reports the statuses, accounts and published records
 */
record PlannedState(Map<String, Part> parts, Set<String> reports) {
  /**
   * @param values its parameters, and the parts that it depends on as {@code inputs}
   */
  record Part(String kind, int incarnation, ObjectNode values) {}

  static PlannedState of(ProviderCluster snapshot) {
    Map<String, Part> parts = new TreeMap<>();
    Set<String> reports = new TreeSet<>();
    for (HasMetadata object : snapshot.objects().values()) {
      String owner = object.getKind() + "/" + object.getMetadata().getName() + "/";
      reports.add(owner + withoutCounters(Mapper.toTree(object).path("status")));
      snapshot.memory(object, JsonNode.class).stream()
          .flatMap(memory -> memory.path("parts").valueStream())
          .map(part -> Mapper.json().convertValue(part, PartState.class))
          .filter(PartState::exists)
          .forEach(part -> parts.put(owner + part.key(), read(part)));
    }
    snapshot.watchers().stream()
        .flatMap(uid -> snapshot.watchRequests(uid).values().stream())
        .filter(PartWatchRequest.class::isInstance)
        .forEach(request -> reports.add(((PartWatchRequest) request).account().toString()));
    Topics.recordClasses()
        .flatMap(record -> snapshot.views(record).stream())
        .forEach(view -> reports.add(withoutCounters(view)));
    return new PlannedState(parts, reports);
  }

  /** Each edit raises these numbers, even one without an effect. */
  private static String withoutCounters(Object report) {
    return report.toString().replaceAll("([gG]eneration|resourceVersion)\": ?\\d+", "$1");
  }

  private static Part read(PartState part) {
    try {
      ObjectNode values = Mapper.json().createObjectNode();
      if (Mapper.json().readTree(part.parameters()) instanceof ObjectNode parameters) {
        values.setAll(parameters);
      }
      values.set("inputs", Mapper.valueToTree(part.inputs()));
      return new Part(part.kind(), part.incarnation(), values);
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }

  /** A part that was only made again, as for the replaced machines, is no difference. */
  boolean differsFrom(PlannedState other) {
    return !reports.equals(other.reports) || !differences(other).isEmpty();
  }

  /** Each differing value as {@code kind path}, and each part that one state lacks as its kind. */
  Set<String> differences(PlannedState other) {
    Set<String> found = new TreeSet<>();
    parts.forEach((key, part) -> {
      Part same = other.parts.get(key);
      found.addAll(same == null ? Set.of(part.kind) : changed(part, same));
    });
    other.parts.entrySet().stream()
        .filter(part -> !parts.containsKey(part.getKey()))
        .forEach(part -> found.add(part.getValue().kind));
    return found;
  }

  /**
   * The values that drivers must change in existing parts of this owner to reach the next state.
   */
  Set<String> updates(PlannedState next, String ownerKind) {
    Set<String> found = new TreeSet<>();
    parts.forEach((key, part) -> {
      Part same = next.parts.get(key);
      if (key.startsWith(ownerKind + "/") && same != null && same.incarnation == part.incarnation) {
        found.addAll(changed(part, same));
      }
    });
    return found;
  }

  private static Set<String> changed(Part one, Part other) {
    Set<String> found = new TreeSet<>();
    if (!one.kind.equals(other.kind)) {
      found.add(one.kind + " kind");
    }
    for (String path : ChangedPaths.between(one.values, other.values, "")) {
      String plain = path.substring(1).replaceAll("\\[\\d+]", "");
      found.add(one.kind + " " + plain.replaceAll("(inputs|[tT]ags|labels)\\..*", "$1"));
    }
    return found;
  }
}
