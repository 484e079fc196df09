package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.rollout.RolloutStates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gets the rollout states of a fleet from the gateway, and asks again only about what has changed.
 * It runs the gateway's code here if the user's roles do not allow the route.
 */
public final class RolloutClient {
  private static final String PATH = "/apis/" + CheckRequest.API_VERSION + "/rollouts";

  private final ApiClient api;
  private final RolloutStates known = new RolloutStates(new TreeMap<>(), new TreeMap<>());
  private final Changes clusters = new Changes();
  private final Changes policies = new Changes();
  private boolean served = true;

  /** The objects of one kind whose states have to be asked for. */
  private static final class Changes {
    private final Set<String> stale = new TreeSet<>();
    private Map<String, JsonNode> versions = Map.of();

    void note(List<ObjectNode> objects) {
      Map<String, JsonNode> before = versions;
      versions = new HashMap<>();
      for (ObjectNode object : objects) {
        JsonNode version = object.at("/metadata/resourceVersion");
        versions.put(Fleet.key(object), version);
        if (!version.equals(before.get(Fleet.key(object)))) {
          stale.add(Fleet.key(object));
        }
      }
      before.keySet().stream().filter(key -> !versions.containsKey(key)).forEach(stale::add);
    }

    List<String> findStale(int most) {
      return stale.stream().limit(most).toList();
    }
  }

  public RolloutClient(ApiClient api) {
    this.api = api;
  }

  public RolloutStates read(Fleet fleet) {
    try {
      return served ? ask(fleet) : compute(fleet);
    } catch (ApiFailure failure) {
      if (failure.code() != 403) {
        throw failure;
      }
      served = false;
      return compute(fleet);
    }
  }

  private static RolloutStates compute(Fleet fleet) {
    RolloutStates.Collector states =
        new RolloutStates.Collector(key -> fleet.find(Fleet.POLICY, key));
    fleet.all(Fleet.POLICY).forEach(policy -> states.addPolicy(Fleet.key(policy)));
    fleet.clusters().forEach(states::addCluster);
    return states.states();
  }

  private RolloutStates ask(Fleet fleet) {
    clusters.note(fleet.clusters());
    policies.note(fleet.all(Fleet.POLICY));
    while (!clusters.stale.isEmpty() || !policies.stale.isEmpty()) {
      List<String> policyKeys = policies.findStale(RolloutStates.MAX_NAMES);
      List<String> clusterKeys = clusters.findStale(RolloutStates.MAX_NAMES - policyKeys.size());
      JsonNode request =
          Mapper.valueToTree(Map.of("clusters", clusterKeys, "policies", policyKeys));
      RolloutStates answer =
          Mapper.value(api.post(PATH, request, "read the rollouts"), RolloutStates.class);
      // Only now, so that the next read repeats a question that has failed.
      policyKeys.forEach(policies.stale::remove);
      clusterKeys.forEach(clusters.stale::remove);
      Stream.concat(policyKeys.stream(), answer.policies().keySet().stream())
          .distinct()
          .forEach(key -> takePolicy(key, answer));
      clusterKeys.forEach(known.clusters()::remove);
      known.clusters().putAll(answer.clusters());
    }
    known.clusters().keySet().retainAll(clusters.versions.keySet());
    return known;
  }

  private void takePolicy(String key, RolloutStates answer) {
    Map<String, String> before = marksOf(known.policies().remove(key));
    Map<String, String> after = marksOf(answer.policies().get(key));
    if (answer.policies().containsKey(key)) {
      known.policies().put(key, answer.policies().get(key));
    }
    Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(cluster -> !Objects.equals(before.get(cluster), after.get(cluster)))
        .filter(cluster -> known.clusters().containsKey(cluster))
        .filter(cluster -> !answer.clusters().containsKey(cluster))
        .forEach(clusters.stale::add);
  }

  private static Map<String, String> marksOf(RolloutStates.OfPolicy policy) {
    return policy == null ? Map.of() : policy.marks();
  }
}
