package io.clusterapi.safety;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The objects of the safe cluster "shop", which tests then change. */
final class TestFleet implements SafetySurvey.Pages {
  static final Instant NOW = Instant.parse("2027-01-04T09:00:00Z");
  static final String READY = "{type: Ready, status: 'True', reason: Fine, message: fine}";

  final Set<String> forbidden = new HashSet<>();
  private final Map<String, ObjectNode> objects = new TreeMap<>();

  TestFleet() {
    put(
        "Cluster/shop",
        """
        metadata: {uid: u1, annotations: {operations.clusterapi.io/deletion-protection: 'true'}}
        spec: {controlPlaneRef: {kind: KubeadmControlPlane, name: cp}}
        status: {initialization: {controlPlaneInitialized: true}}
        """);
    put(
        "KubeadmControlPlane/cp",
        """
        metadata:
          labels: {cluster.x-k8s.io/cluster-name: shop}
          annotations: {operations.clusterapi.io/certificate-ends: 'ca=2036-01-01T00:00:00Z'}
        """);
    put(
        "Machine/m1",
        "{spec: {clusterName: shop}, status: {certificatesExpiryDate: '2027-12-01T09:00:00Z'}}");
    put("SnapshotStore/main", "status: {conditions: [" + READY + "]}");
    put(
        "EtcdSnapshotSchedule/hourly",
        "{spec: {clusterSelector: {}, storeName: main, every: 1h}, status: {conditions: [%s, %s]}}"
            .formatted(READY, coverage("True", "Covering", "covers 1 Cluster")));
    putSnapshot("s1", Duration.ofMinutes(20));
  }

  static String coverage(String status, String reason, String message) {
    return "{type: CoversClusters, status: '%s', reason: %s, message: '%s', observedGeneration: 1}"
        .formatted(status, reason, message);
  }

  void putSnapshot(String name, Duration age) {
    put(
        "EtcdSnapshot/" + name,
        "{spec: {clusterName: shop}, status: {clusterUID: u1, takenAt: '%s', conditions: [%s]}}"
            .formatted(NOW.minus(age), READY));
  }

  /** Merges fields into the object {@code KIND/NAME}, which is made if it is missing. */
  void put(String key, String yaml) {
    ObjectNode object = objects.computeIfAbsent(key, _ -> Mapper.json().createObjectNode());
    object
        .withObject("/metadata")
        .put("namespace", "retail")
        .put("name", key.split("/", 2)[1])
        .put("generation", 1);
    merge(object, Manifests.value(yaml, Limits.DEFAULT));
  }

  private static void merge(ObjectNode into, JsonNode fields) {
    fields.forEachEntry((name, value) -> {
      if (value.isObject()) {
        merge(into.withObjectProperty(name), value);
      } else {
        into.set(name, value);
      }
    });
  }

  ObjectNode get(String key) {
    return objects.get(key);
  }

  void remove(String key) {
    objects.remove(key);
  }

  SafetyReport report() {
    return SafetySurvey.run(this, List.of("retail"), "", SafetyLimits.DEFAULT, NOW);
  }

  @Override
  public JsonNode read(Kind kind, String namespace, Map<String, String> query) {
    if (forbidden.contains(kind.kind())) {
      throw new SafetySurvey.Unreadable(kind.plural() + " is forbidden");
    }
    ObjectNode page = Mapper.json().createObjectNode();
    objects.forEach((key, object) -> {
      if (key.startsWith(kind.kind() + "/")) {
        page.withArray("/items").add(object);
      }
    });
    return page;
  }
}
