package io.clusterapi.safety;

import static io.clusterapi.safety.ClusterGuards.condition;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ClusterFreshness;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.ClusterRollout;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The little that is kept of one cluster while the lists pass by. Of each kind only the object that
 * decides stays, so the size does not depend on the number of snapshots. Null stands for none.
 */
final class ClusterFacts {

  record Snapshot(String name, Instant takenAt) {}

  record Schedule(String name, String store, Duration every) {}

  /**
   * @param at null until the request is planned
   */
  record Deletion(String name, Instant at, Progress progress) {}

  record Rotation(String name, String phase, Progress progress) {
    boolean hasBegun() {
      return !phase.isEmpty() && !phase.equals("Checking");
    }
  }

  record Restore(String name, String phase, Progress progress) {
    boolean hasNoControlPlane() {
      return phase.equals("RemovingMachines") || phase.equals("Booting");
    }
  }

  /**
   * @param snapshotReason of the condition EtcdSnapshotsCurrent; empty without it
   * @param snapshotProblem the message of that condition; null unless it is false
   * @param missingEtcdutl why its image of etcd cannot restore; null if it can
   */
  record ControlPlane(
      boolean externalEtcd, String snapshotReason, String snapshotProblem, String missingEtcdutl) {}

  final String namespace;
  final String name;
  final String uid;
  final Instant createdAt;
  final Map<String, String> labels;
  final String controlPlaneKind;
  final String controlPlaneName;
  final boolean initialized;
  final boolean unavailable;
  final boolean deleting;
  final boolean paused;
  final boolean isProtected;
  final Optional<ClusterRollout> heldChange;
  final ClusterFreshness freshness;

  ControlPlane controlPlane;
  Snapshot snapshot;
  Schedule schedule;
  Deletion deletion;
  Rotation rotation;
  Restore restore;
  CertificateEnd certificate;

  /** A joined Machine whose certificates have no known end. */
  String undatedMachine;

  ClusterFacts(JsonNode cluster) {
    namespace = ClusterGuards.namespace(cluster);
    name = ClusterGuards.name(cluster);
    uid = cluster.at("/metadata/uid").asText();
    JsonNode created = cluster.at("/metadata/creationTimestamp");
    createdAt = created.isTextual() ? Instant.parse(created.asText()) : null;
    labels = LabelSelectors.labelsOf(cluster);
    controlPlaneKind = cluster.at("/spec/controlPlaneRef/kind").asText();
    controlPlaneName = cluster.at("/spec/controlPlaneRef/name").asText();
    initialized = cluster.at("/status/initialization/controlPlaneInitialized").asBoolean();
    unavailable =
        initialized
            && condition(cluster, "Available").path("status").asText().equals(Conditions.FALSE);
    deleting = ClusterGuards.isDeleting(cluster);
    paused =
        cluster.at("/spec/paused").asBoolean()
            || condition(cluster, "Paused").path("status").asText().equals(Conditions.TRUE);
    isProtected = Protection.isOn(cluster);
    JsonNode reported = cluster.at("/status/freshness");
    freshness = reported.isObject() ? Mapper.value(reported, ClusterFreshness.class) : null;
    heldChange =
        Optional.ofNullable(
                cluster.at("/metadata/annotations").path(RolloutAnnotations.STATE).textValue())
            .flatMap(state -> ClusterRollout.of(Map.of(RolloutAnnotations.STATE, state)))
            .map(ClusterRollout::inFront)
            .filter(state -> state.waiting() != null && state.change() != null);
  }

  boolean usesKubeadm() {
    return controlPlaneKind.equals("KubeadmControlPlane");
  }

  /** Whether the cloud runs the control plane, as with AWSManagedControlPlane. */
  boolean isManaged() {
    return controlPlaneKind.endsWith("ManagedControlPlane");
  }

  void addControlPlane(JsonNode plane) {
    JsonNode current = condition(plane, "EtcdSnapshotsCurrent");
    controlPlane =
        new ControlPlane(
            plane.at("/spec/kubeadmConfigSpec/clusterConfiguration/etcd").has("external"),
            current.path("reason").asText(),
            current.path("status").asText().equals(Conditions.FALSE)
                ? current.path("message").asText()
                : null,
            EtcdImages.findMissingEtcdutl(plane).orElse(null));
    CertificateEnd.ofControlPlane(plane).forEach(this::addCertificate);
  }

  void addMachine(JsonNode machine) {
    Optional<CertificateEnd> end = CertificateEnd.ofMachine(machine).findFirst();
    end.ifPresent(this::addCertificate);
    if (end.isEmpty()
        && machine.path("status").has("nodeRef")
        && !ClusterGuards.isDeleting(machine)) {
      undatedMachine = ClusterGuards.name(machine);
    }
  }

  private void addCertificate(CertificateEnd found) {
    if (certificate == null || found.end().isBefore(certificate.end())) {
      certificate = found;
    }
  }

  void addSnapshot(JsonNode found) {
    if (ClusterGuards.isReadable(found) && ClusterGuards.isSnapshotOf(found, uid)) {
      Instant takenAt = ClusterGuards.takenAt(found);
      if (snapshot == null || takenAt.isAfter(snapshot.takenAt())) {
        snapshot = new Snapshot(ClusterGuards.name(found), takenAt);
      }
    }
  }

  void addSchedule(Schedule found) {
    if (schedule == null || found.every().compareTo(schedule.every()) < 0) {
      schedule = found;
    }
  }

  /** A request that runs counts before one that is stalled, and then the earlier one. */
  void addDeletion(JsonNode request) {
    Progress progress = Progress.among(Conditions.read(request));
    if (!ClusterGuards.isOrderFor(request, uid)
        || ClusterGuards.isDeleting(request)
        || progress.isReady()) {
      return;
    }
    JsonNode at = request.at("/status/deleteAt");
    Deletion found =
        new Deletion(
            ClusterGuards.name(request),
            at.isTextual() ? Instant.parse(at.asText()) : null,
            progress);
    if (deletion == null || precedes(found, deletion)) {
      deletion = found;
    }
  }

  private static boolean precedes(Deletion one, Deletion other) {
    if (one.progress().isStalled() != other.progress().isStalled()) {
      return other.progress().isStalled();
    }
    return one.at() != null && (other.at() == null || one.at().isBefore(other.at()));
  }

  /** A restore that has removed the control plane counts before any other. */
  void addRestore(JsonNode found) {
    if (ClusterGuards.isOrderFor(found, uid)
        && ClusterGuards.isUnfinished(found)
        && (restore == null || !restore.hasNoControlPlane())) {
      restore =
          new Restore(
              ClusterGuards.name(found),
              found.at("/status/phase").asText(),
              Progress.among(Conditions.read(found)));
    }
  }

  /** At most one rotation has begun. The others wait for it. */
  void addRotation(JsonNode found) {
    if (ClusterGuards.isOrderFor(found, uid)
        && ClusterGuards.isUnfinished(found)
        && (rotation == null || !rotation.hasBegun())) {
      rotation =
          new Rotation(
              ClusterGuards.name(found),
              found.at("/status/phase").asText(),
              Progress.among(Conditions.read(found)));
    }
  }
}
