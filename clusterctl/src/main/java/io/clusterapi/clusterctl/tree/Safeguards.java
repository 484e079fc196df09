package io.clusterapi.clusterctl.tree;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.CertificateRenewal;
import io.clusterapi.model.operations.Protection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A cluster's protection, pending deletions, snapshots, expiring certificates, running restore,
 * rotation and stage, as {@code describe} shows them below the tree. A cluster that has none of
 * them gets no line.
 */
public final class Safeguards {
  private static final List<String> KINDS =
      List.of(
          "DeletionRequest", "EtcdSnapshot", "EtcdRestore", "CredentialRotation", "UpgradeCheck");

  private static final int LABEL_WIDTH = 12;

  private final ClusterObjects objects;
  private final List<ObjectNode> related;
  private final RolloutNotes rollout;

  private Safeguards(ClusterObjects objects, List<ObjectNode> related) {
    this.objects = objects;
    this.related = related;
    this.rollout = new RolloutNotes(objects.cluster(), related);
  }

  public static Safeguards fetch(ApiClient api, ClusterObjects objects) {
    String namespace = objects.cluster().at("/metadata/namespace").asText();
    String selector = ClusterObjects.selector(Rows.name(objects.cluster()));
    try (Reads reads = new Reads()) {
      var lists =
          KINDS.stream()
              .map(kind ->
                  reads.start(() ->
                      ClusterObjects.listIfAllowed(
                          api, api.type(OperationObjects.API_VERSION, kind), namespace, selector)))
              .toList();
      List<ObjectNode> related =
          new ArrayList<>(RolloutNotes.fetchPolicies(api, objects.cluster()));
      lists.forEach(list -> related.addAll(Reads.result(list)));
      return new Safeguards(objects, related);
    }
  }

  /** The objects of a past moment include these kinds. */
  public static Safeguards ofPast(ClusterObjects objects) {
    return new Safeguards(objects, objects.referenced());
  }

  /** The facts as data. Absent ones have no field. */
  public ObjectNode document() {
    ObjectNode facts = Mapper.json().createObjectNode();
    if (Protection.isOn(objects.cluster())) {
      facts.put("protected", true);
    }
    ClusterObjects.ofKind(related, "DeletionRequest").stream()
        .filter(
            request -> request.at("/spec/clusterUID").equals(objects.cluster().at("/metadata/uid")))
        .forEach(request ->
            fill(facts.withArray("/deletions").addObject(), request)
                .put("deleteAt", request.at("/status/deleteAt").asText()));
    List<ObjectNode> snapshots =
        ClusterObjects.ofKind(related, "EtcdSnapshot").stream()
            .filter(one -> OperationObjects.isOf(one, objects.cluster()))
            .toList();
    OperationObjects.findNewest(snapshots)
        .ifPresent(newest ->
            facts
                .putObject("newestSnapshot")
                .put("name", Rows.name(newest))
                .put("takenAt", OperationObjects.takenAt(newest).toString()));
    findProblem(snapshots).ifPresent(problem -> facts.put("snapshotProblem", problem));
    findUnmet(CertificateRenewal.CONDITION)
        .ifPresent(problem -> facts.put("certificateProblem", problem));
    related.stream()
        .filter(one ->
            OperationObjects.isRunningRestore(one)
                || (one.path("kind").asText().equals("EtcdRestore")
                    && OperationObjects.isHeld(one)))
        .forEach(restore -> fill(facts.withArray("/restores").addObject(), restore));
    related.stream()
        .filter(OperationObjects::isUnfinishedRotation)
        .forEach(rotation -> fill(facts.withArray("/rotations").addObject(), rotation));
    rollout.addTo(facts);
    return facts;
  }

  public List<String> lines(Instant now) {
    ObjectNode facts = document();
    List<String> lines = new ArrayList<>(rollout.lines());
    if (facts.has("protected")) {
      lines.add("Protection: the cluster cannot be deleted");
    }
    facts.path("deletions").forEach(request -> lines.add("Deletion:   " + text(request)));
    JsonNode newest = facts.path("newestSnapshot");
    if (newest.isObject()) {
      Duration age = Duration.between(Instant.parse(newest.path("takenAt").asText()), now);
      lines.add("Snapshot:   %s, %s old".formatted(newest.path("name").asText(), Ages.of(age)));
    }
    for (String problem : List.of("snapshotProblem", "certificateProblem")) {
      if (facts.has(problem)) {
        lines.add("Warning:    " + facts.path(problem).asText());
      }
    }
    facts.path("restores").forEach(restore -> lines.add("Restore:    " + text(restore)));
    facts.path("rotations").forEach(rotation -> lines.add("Rotation:   " + text(rotation)));
    if (!lines.isEmpty()) {
      lines.addFirst("");
    }
    return lines;
  }

  /**
   * @param columns of the terminal; 0 for no limit
   */
  public List<String> lines(Instant now, int columns) {
    List<String> lines = new ArrayList<>();
    for (String line : lines(now)) {
      if (columns < 2 * LABEL_WIDTH || line.length() <= columns) {
        lines.add(line);
        continue;
      }
      String label = line.substring(0, LABEL_WIDTH);
      for (String part :
          ConditionText.paragraph(line.substring(LABEL_WIDTH), columns - LABEL_WIDTH)) {
        lines.add(label + part);
        label = " ".repeat(LABEL_WIDTH);
      }
    }
    return lines;
  }

  private Optional<String> findUnmet(String type) {
    return objects
        .controlPlane()
        .flatMap(plane -> Rows.condition(plane, type))
        .filter(current -> Conditions.FALSE.equals(current.getStatus()))
        .map(current -> current.getReason() + ": " + current.getMessage().replace('\n', ' '));
  }

  /** A schedule reports on the control plane. Without one, the last snapshot tells. */
  private Optional<String> findProblem(List<ObjectNode> snapshots) {
    return findUnmet("EtcdSnapshotsCurrent")
        .or(() ->
            snapshots.stream()
                .filter(one -> !one.path("spec").has("storedID"))
                .max(OperationObjects.OLDEST_FIRST)
                .filter(last -> OperationObjects.progress(last).isStalled())
                .map(last ->
                    "snapshot " + Rows.name(last) + ", " + OperationObjects.describe(last)));
  }

  private static ObjectNode fill(ObjectNode fact, ObjectNode object) {
    return fact.put("name", Rows.name(object)).put("state", OperationObjects.describe(object));
  }

  private static String text(JsonNode fact) {
    return fact.path("name").asText() + ", " + fact.path("state").asText();
  }
}
