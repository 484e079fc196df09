package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.Config;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The user whom a kubeconfig acts as: its {@code as}, {@code as-groups}, {@code as-user-extra}. */
record Impersonation(String user, List<String> groups, Map<String, List<String>> extras) {
  static Optional<Impersonation> of(JsonNode entry) {
    Map<String, List<String>> extras = new TreeMap<>();
    entry.path("as-user-extra").forEachEntry((key, values) -> extras.put(key, texts(values)));
    return Optional.of(entry.path("as").asText(""))
        .filter(user -> !user.isEmpty())
        .map(user -> new Impersonation(user, texts(entry.path("as-groups")), extras));
  }

  void applyTo(Config config) {
    config.setImpersonateUsername(user);
    config.setImpersonateGroups(groups.toArray(String[]::new));
    config.setImpersonateExtras(extras);
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }
}
