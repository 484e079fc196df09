package io.clusterapi.safety;

import static io.clusterapi.safety.Verdict.Safe;
import static io.clusterapi.safety.Verdict.Unknown;
import static io.clusterapi.safety.Verdict.Unsafe;
import static io.clusterapi.safety.Verdict.Warning;

import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.CredentialRotationSpec;
import io.clusterapi.model.operations.DeletionRequest;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import io.clusterapi.model.operations.EtcdSnapshotScheduleSpec;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutWait;
import io.clusterapi.safety.SafetyReport.Cell;
import io.clusterapi.safety.SafetyReport.Check;
import io.clusterapi.safety.SafetyReport.Finding;
import io.clusterapi.safety.SafetyReport.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Judges one cluster. Each check answers its cell, and notes a finding unless all is well. */
final class ClusterJudge {
  private static final Duration CERTIFICATE_WARNING = Duration.ofDays(30);
  private static final Cell NOTHING = cell(Safe, "-");
  private static final Cell UNKNOWN = cell(Unknown, "unknown");
  private static final Map<String, String> TARGETS =
      Map.of(
          "ca", CredentialRotationSpec.CLUSTER_CA,
          "etcd", CredentialRotationSpec.ETCD_CA,
          "proxy", CredentialRotationSpec.FRONT_PROXY_CA);

  private final ClusterFacts cluster;
  private final Surroundings around;
  private final List<Finding> findings = new ArrayList<>();

  /**
   * @param unread tells the types whose objects could not be listed in the cluster's namespace
   * @param store a usable SnapshotStore of that namespace
   */
  record Surroundings(
      Predicate<Class<?>> unread, Optional<String> store, SafetyLimits limits, Instant now) {}

  private ClusterJudge(ClusterFacts cluster, Surroundings around) {
    this.cluster = cluster;
    this.around = around;
  }

  static Row judge(ClusterFacts cluster, Surroundings around) {
    return new ClusterJudge(cluster, around).judge();
  }

  private Row judge() {
    Map<Check, Cell> cells = new EnumMap<>(Check.class);
    for (Check check : Check.values()) {
      // Nothing can save a cluster that is being deleted, so other findings would only distract.
      cells.put(check, cluster.deleting && check != Check.deletion ? NOTHING : run(check));
    }
    if (cluster.unavailable && !cluster.deleting) {
      // The verdict is about safeguards, and a rollout may make a cluster unavailable for a moment.
      find(Safe, "NotAvailable", "The cluster is not available.", describe());
    }
    findings.sort(Comparator.comparing(Finding::verdict));
    return new Row(
        cluster.namespace,
        cluster.name,
        cluster.createdAt,
        Verdict.worst(cells.values().stream().map(Cell::verdict)),
        cells,
        List.copyOf(findings));
  }

  private Cell run(Check check) {
    return switch (check) {
      case snapshot -> checkSnapshot();
      case schedule -> checkSchedule();
      case protection -> checkProtection();
      case deletion -> checkDeletion();
      case rotation -> checkRotation();
      case certificate -> checkCertificate();
      case hold -> checkHold();
    };
  }

  private Cell checkSnapshot() {
    if (cluster.isManaged()) {
      return cell(Safe, "managed");
    }
    if (!cluster.initialized) {
      return cell(Safe, "not yet");
    }
    if (!canHaveSnapshots()) {
      String why =
          cluster.usesKubeadm()
              ? "The cluster uses an external etcd, so no snapshots are taken. Back up etcd where"
                  + " it runs."
              : "Snapshots require a KubeadmControlPlane. Back up this cluster's etcd with other"
                  + " tools.";
      return cell(find(Warning, "SnapshotsNotSupported", why, describe()), "external");
    }
    if (isUnread(EtcdSnapshot.class)) {
      return UNKNOWN;
    }
    if (cluster.snapshot == null) {
      return checkMissingSnapshot();
    }
    String age = formatSpan(snapshotAge());
    Verdict verdict =
        snapshotAge().compareTo(around.limits().snapshotAge()) <= 0
            ? checkRestorable()
            : findLackOfSnapshot(
                "SnapshotTooOld",
                "The cluster's newest readable etcd snapshot is %s old, and the maximum allowed age is %s."
                    .formatted(age, formatSpan(around.limits().snapshotAge())));
    return new Cell(verdict, age, cluster.snapshot.name(), cluster.snapshot.takenAt());
  }

  /** The host may have its own etcdutl, which the plane cannot know. */
  private Verdict checkRestorable() {
    if (cluster.controlPlane == null) {
      return Unknown;
    }
    String problem = cluster.controlPlane.missingEtcdutl();
    String edit =
        "kubectl edit kubeadmcontrolplane %s -n %s"
            .formatted(cluster.controlPlaneName, cluster.namespace);
    return problem == null ? Safe : find(Unknown, "EtcdutlMissing", problem, edit);
  }

  private Cell checkMissingSnapshot() {
    // Without the control plane, an external etcd looks the same.
    if (isUnread(KubeadmControlPlane.class)) {
      return UNKNOWN;
    }
    return cell(findLackOfSnapshot("NoSnapshot", "It has no readable snapshot."), "none");
  }

  private Verdict findLackOfSnapshot(String reason, String message) {
    if (around.store().isEmpty() && !isUnread(SnapshotStore.class)) {
      return find(
          Unsafe,
          reason,
          message + " Its namespace has no usable SnapshotStore: create or repair one.",
          "clusterctl snapshot stores -n " + cluster.namespace);
    }
    return find(
        Unsafe,
        reason,
        message,
        command("snapshot take") + around.store().map(name -> " --store " + name).orElse(""));
  }

  private Cell checkSchedule() {
    if (!canHaveSnapshots()) {
      return NOTHING;
    }
    if (isUnread(EtcdSnapshotSchedule.class) || isUnread(KubeadmControlPlane.class)) {
      return UNKNOWN;
    }
    if (cluster.schedule == null) {
      return cell(
          find(
              Warning,
              "NoSchedule",
              "No EtcdSnapshotSchedule selects the cluster. Create one, or label the Cluster to"
                  + " match one.",
              "clusterctl snapshot schedules -n " + cluster.namespace),
          "none");
    }
    String name = cluster.schedule.name();
    String problem = cluster.controlPlane == null ? null : cluster.controlPlane.snapshotProblem();
    if (isOverdue()) {
      String message =
          "The snapshot of EtcdSnapshotSchedule %s is overdue.%s"
              .formatted(name, problem == null ? "" : " " + problem);
      return new Cell(find(Unsafe, "SnapshotOverdue", message, describe()), "overdue", name, null);
    }
    if (problem != null) {
      String message = "Its scheduled snapshots fail: " + problem;
      return new Cell(find(Warning, "SnapshotsFail", message, describe()), "failing", name, null);
    }
    return new Cell(Safe, formatSpan(cluster.schedule.every()), name, null);
  }

  /** The age counts too: the condition stands still when planning does, and a failure hides it. */
  private boolean isOverdue() {
    return (cluster.controlPlane != null
            && cluster.controlPlane.snapshotReason().equals("SnapshotLate"))
        || (cluster.snapshot != null
            && !isUnread(EtcdSnapshot.class)
            && snapshotAge()
                    .minus(cluster.schedule.every())
                    .compareTo(EtcdSnapshotScheduleSpec.grace(cluster.schedule.every()))
                >= 0);
  }

  private Cell checkProtection() {
    if (cluster.isProtected) {
      return cell(Safe, "yes");
    }
    String annotate =
        "kubectl annotate cluster %s -n %s --overwrite %s=true"
            .formatted(cluster.name, cluster.namespace, Protection.ANNOTATION);
    if ("true".equals(cluster.labels.get(Protection.ANNOTATION))) {
      String why =
          "Deletion protection is set as a label, which has no effect. Set it as an annotation instead.";
      return cell(find(Unsafe, "ProtectionIsALabel", why, annotate), "no");
    }
    return cell(find(Warning, "NotProtected", "It has no deletion protection.", annotate), "no");
  }

  private Cell checkDeletion() {
    if (cluster.deleting) {
      return cell(
          find(Warning, "Deleting", "The cluster is being deleted.", describe()), "running");
    }
    if (isUnread(DeletionRequest.class)) {
      return UNKNOWN;
    }
    ClusterFacts.Deletion deletion = cluster.deletion;
    if (deletion == null) {
      return NOTHING;
    }
    String request = "DeletionRequest " + deletion.name();
    String cancel = command("delete cluster") + " --cancel";
    if (deletion.progress().isStalled()) {
      String why = request + " is waiting to delete the cluster. " + deletion.progress().message();
      return new Cell(
          find(Warning, "DeletionWaits", why, cancel), "waits", deletion.name(), deletion.at());
    }
    boolean ahead = deletion.at() != null && deletion.at().isAfter(around.now());
    String why =
        "%s will delete the cluster %s. You can cancel the deletion."
            .formatted(request, ahead ? "at " + deletion.at() : "soon");
    return new Cell(
        find(Unsafe, "DeletionScheduled", why, cancel),
        ahead ? "in " + formatSpan(Duration.between(around.now(), deletion.at())) : "due",
        deletion.name(),
        deletion.at());
  }

  private Cell checkRotation() {
    if (!cluster.usesKubeadm()) {
      return NOTHING;
    }
    if (isUnread(CredentialRotation.class)) {
      return UNKNOWN;
    }
    ClusterFacts.Rotation rotation = cluster.rotation;
    if (rotation == null) {
      return NOTHING;
    }
    String subject = "CredentialRotation " + rotation.name();
    String phase = rotation.phase();
    Verdict verdict;
    if (rotation.progress().isReady()) {
      verdict =
          find(
              Warning,
              "RotationRests",
              ("%s is paused after phase %s, so the old credentials still work."
                      + " Fetch the cluster's kubeconfigs again before you continue the rotation.")
                  .formatted(subject, phase),
              command("rotate cluster")
                  + (phase.equals(CredentialRotationSpec.TRUST) ? " --to switch" : " --to retire"));
    } else {
      boolean stalled = rotation.progress().isStalled();
      String state = rotation.hasBegun() ? "is in phase " + phase : "has not begun";
      verdict =
          find(
              stalled && rotation.hasBegun() ? Unsafe : Warning,
              stalled ? "RotationStalled" : "RotationRuns",
              "%s %s. %s".formatted(subject, state, rotation.progress().message()),
              describe());
    }
    String text =
        switch (phase) {
          case "SwitchBack", "DropNew" -> "undo";
          default -> rotation.hasBegun() ? phase.toLowerCase(Locale.ROOT) : "waits";
        };
    return new Cell(verdict, text, rotation.name(), null);
  }

  private Cell checkCertificate() {
    if (cluster.isManaged()) {
      return cell(Safe, "managed");
    }
    if (!cluster.usesKubeadm() || !cluster.initialized) {
      return NOTHING;
    }
    CertificateEnd first = cluster.certificate;
    boolean partial = isUnread(KubeadmControlPlane.class) || isUnread(Machine.class);
    if (first == null) {
      String why = "The cluster's control plane has not reported when its certificates expire.";
      return partial
          ? UNKNOWN
          : cell(find(Unknown, "CertificatesUnknown", why, describe()), UNKNOWN.text());
    }
    Duration left = Duration.between(around.now(), first.end());
    boolean tooShort = left.compareTo(around.limits().certificateLife()) < 0;
    if (partial && !tooShort) {
      return UNKNOWN;
    }
    if (cluster.undatedMachine != null && !tooShort) {
      String why =
          ("The management plane has not been able to read the expiry date of the certificates of"
                  + " Machine %s, so it cannot renew them in time.")
              .formatted(cluster.undatedMachine);
      return cell(find(Unknown, "CertificatesUnknown", why, describe()), UNKNOWN.text());
    }
    Verdict verdict = Safe;
    if (tooShort || left.compareTo(CERTIFICATE_WARNING) < 0) {
      verdict =
          find(
              tooShort ? Unsafe : Warning,
              "CertificateEnds",
              "The certificate of %s %s at %s."
                  .formatted(
                      first.holder(), left.isNegative() ? "expired" : "expires", first.end()),
              // Neither a rollout nor a rotation works in a cluster that has expired.
              left.isNegative() ? describe() : renewal(first));
    }
    return new Cell(
        verdict, left.isNegative() ? "ended" : formatSpan(left), first.holder(), first.end());
  }

  /** The control plane renews the kubeconfig by itself, so its description tells why it has not. */
  private String renewal(CertificateEnd certificate) {
    if (certificate.purpose().isEmpty()) {
      return "clusterctl rollout restart kcp/%s -n %s"
          .formatted(cluster.controlPlaneName, cluster.namespace);
    }
    String target = TARGETS.get(certificate.purpose());
    return target == null ? describe() : command("rotate cluster") + " --targets " + target;
  }

  private Cell checkRestore(ClusterFacts.Restore restore) {
    boolean down = restore.hasNoControlPlane();
    String why =
        "EtcdRestore %s %s. %s"
            .formatted(
                restore.name(),
                down ? "is replacing its control plane" : "is unfinished",
                restore.progress().message());
    return new Cell(
        find(down ? Unsafe : Warning, "RestoreRuns", why, describe()),
        "restore",
        restore.name(),
        null);
  }

  private Cell checkHold() {
    if (cluster.restore != null) {
      return checkRestore(cluster.restore);
    }
    if (cluster.paused) {
      String why =
          cluster.isManaged()
              ? "The cluster is paused, so changes are not applied to it, and its kubeconfig is not renewed."
              : "The cluster is paused, so snapshots, Machine repairs and certificate renewal are suspended.";
      return cell(find(Warning, "Paused", why, describe()), "paused");
    }
    if (cluster.usesKubeadm() && isUnread(EtcdRestore.class)) {
      return UNKNOWN;
    }
    if (cluster.heldChange.isEmpty()) {
      return NOTHING;
    }
    // A hold is a safeguard at work, so it is only a note.
    ClusterRollout held = cluster.heldChange.get();
    return new Cell(
        find(Safe, "ChangeHeld", held.describeWait().orElseThrow() + ".", describe()),
        RolloutWait.WINDOW.equals(held.waiting().reason())
            ? "window"
            : Clearance.isHolding(held) ? "check" : "policy",
        null,
        held.waiting().until());
  }

  private boolean canHaveSnapshots() {
    return cluster.usesKubeadm()
        && (cluster.controlPlane == null || !cluster.controlPlane.externalEtcd());
  }

  private Duration snapshotAge() {
    return Duration.between(cluster.snapshot.takenAt(), around.now());
  }

  private boolean isUnread(Class<?> type) {
    return around.unread().test(type);
  }

  private Verdict find(Verdict verdict, String reason, String message, String next) {
    findings.add(new Finding(verdict, reason, message, next));
    return verdict;
  }

  private String describe() {
    return command("describe cluster");
  }

  private String command(String words) {
    return "clusterctl %s %s -n %s".formatted(words, cluster.name, cluster.namespace);
  }

  private static Cell cell(Verdict verdict, String text) {
    return new Cell(verdict, text, null, null);
  }

  /** A span in one unit, rounded down. */
  static String formatSpan(Duration span) {
    if (span.toHours() >= 48) {
      return span.toDays() + "d";
    }
    if (span.toHours() >= 2 || (span.toHours() == 1 && span.toMinutesPart() == 0)) {
      return span.toHours() + "h";
    }
    return span.toMinutes() >= 1 ? span.toMinutes() + "m" : Math.max(0, span.toSeconds()) + "s";
  }
}
