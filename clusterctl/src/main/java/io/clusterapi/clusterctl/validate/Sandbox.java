package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.progress.Waiter;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/** The temporary namespace of one validation in the workload cluster. */
final class Sandbox {
  /** More than the number of waits in a validation. */
  private static final int TIMEOUTS_TO_LIVE = 12;

  private static final Duration MIN_CLEANUP_TIME = Duration.ofMinutes(5);
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final ApiClient api;
  private final Duration timeout;
  private final Waiter waiter;
  private final TestManifests manifests;
  private final String name = "clusterctl-validate-" + UUID.randomUUID().toString().substring(0, 8);
  private String ownerUid;
  private Watch watch;

  Sandbox(ApiClient api, ValidationRequest request) {
    this.api = api;
    this.timeout = request.timeout();
    this.waiter = new Waiter(timeout, INTERVAL);
    this.manifests = new TestManifests(name, request.image());
  }

  String name() {
    return name;
  }

  TestManifests manifests() {
    return manifests;
  }

  Waiter waiter() {
    return waiter;
  }

  void open() {
    JsonNode namespace = create(manifests.namespaceObject());
    create(manifests.serviceAccount());
    ownerUid =
        create(manifests.expiringOwner(timeout.multipliedBy(TIMEOUTS_TO_LIVE)))
            .at("/metadata/uid")
            .asText();
    watch = api.watch("v1", "Pod", name, "", waiter::wake, _ -> waiter.wake());
    removeExpired(createdAt(namespace));
  }

  /** Removes the namespaces of killed runs. A run that has just begun may not have its Job yet. */
  private void removeExpired(Instant now) {
    for (ObjectNode other :
        api.list("v1", "Namespace", "", TestManifests.LABEL + "=true").items()) {
      String otherName = MachineGroup.nameOf(other);
      if (otherName.startsWith("clusterctl-validate-")
          && !other.path("metadata").has("deletionTimestamp")
          && createdAt(other).plusSeconds(60).isBefore(now)
          && api.get("batch/v1", "Job", otherName, TestManifests.OWNER).isEmpty()) {
        api.delete("v1", "Namespace", "", otherName);
      }
    }
  }

  private static Instant createdAt(JsonNode object) {
    return Instant.parse(object.at("/metadata/creationTimestamp").asText());
  }

  /** Returns the stored object. */
  JsonNode create(ObjectNode manifest) {
    if (ownerUid != null) {
      manifest
          .withArray("/metadata/ownerReferences")
          .addObject()
          .put("apiVersion", "batch/v1")
          .put("kind", "Job")
          .put("name", TestManifests.OWNER)
          .put("uid", ownerUid);
    }
    return waiter.retry(() -> {
      api.create(manifest);
      return read(manifest);
    });
  }

  JsonNode read(JsonNode object) {
    String kind = object.path("kind").asText();
    return api.get(object.path("apiVersion").asText(), kind, name, MachineGroup.nameOf(object))
        .orElseThrow(() ->
            new Failure(
                "%s %s was deleted during the test.".formatted(kind, MachineGroup.nameOf(object)),
                ""));
  }

  /** Creates Pods, and waits until each has reached the goal or has ended. */
  List<PodStatus> run(List<ObjectNode> pods, Predicate<PodStatus> goal) {
    pods.forEach(this::create);
    return waiter.until(
        () -> pods.stream().map(this::read).map(PodStatus::of).toList(),
        all -> all.stream().allMatch(goal.or(PodStatus::isFinal)));
  }

  /** The newest warning about an object, as a suffix for a message; empty if there is none. */
  String lastWarning(String object) {
    return api.list("v1", "Event", name).items().stream()
        .filter(event -> event.at("/involvedObject/name").asText().equals(object))
        .filter(event -> event.path("type").asText().equals("Warning"))
        .max(Comparator.comparing(event -> event.path("lastTimestamp").asText("")))
        .map(event -> ". Last warning: " + event.path("message").asText())
        .orElse("");
  }

  /** Also waits for the volume, since a disk would outlive a cluster that is deleted next. */
  TestResult remove() {
    if (watch != null) {
      watch.close();
    }
    Waiter patient = new Waiter(Collections.max(List.of(timeout, MIN_CLEANUP_TIME)), INTERVAL);
    try {
      if (!patient.retry(() -> exists() && api.delete("v1", "Namespace", "", name))
          && ownerUid == null) {
        return Aspect.CLEANUP.skipped("Nothing was created");
      }
      List<String> left = patient.until(this::listRemains, List::isEmpty);
      return left.isEmpty()
          ? Aspect.CLEANUP.passed("All test objects are deleted")
          : Aspect.CLEANUP.failed(
              "Not yet deleted: " + Aspect.examples(left),
              "A Node, an aggregated API, the CSI driver or the cloud controller manager blocks the deletion."
                  + " Check the remaining test objects with kubectl describe.");
    } catch (Failure failure) {
      return Aspect.CLEANUP.failed(
          Validation.describe(failure),
          "The API server is down or rejects the request. Run kubectl delete namespace "
              + name
              + " in the cluster.");
    }
  }

  private boolean exists() {
    return api.get("v1", "Namespace", "", name).isPresent();
  }

  private List<String> listRemains() {
    return exists()
        ? List.of("Namespace " + name)
        : Validation.scan(
            api,
            "persistentvolumes",
            volume -> volume.at("/spec/claimRef/namespace").asText().equals(name),
            volume -> "PersistentVolume " + MachineGroup.nameOf(volume));
  }
}
