package io.clusterapi.model;

import static io.clusterapi.model.KindEntry.AGE;
import static io.clusterapi.model.KindEntry.column;
import static io.clusterapi.model.KindEntry.condition;
import static io.clusterapi.model.KindEntry.entry;
import static io.clusterapi.model.KindEntry.wide;

import io.clusterapi.model.operations.AccessGrant;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.DeletionRequest;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.model.operations.UpgradeCheck;
import io.clusterapi.model.operations.WorkloadCheck;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of {@link Kinds} for {@code operations.clusterapi.io}. An object with {@code
 * spec.clusterName} is planned with that cluster; all others are shared in their namespace.
 */
public final class OperationKinds {
  private static final String READY = ".status.conditions[?(@.type==\"Ready\")]";
  private static final Column CLUSTER = column("Cluster", "string", ".spec.clusterName");
  private static final Column STORE = column("Store", "string", ".spec.storeName");

  private static final List<Column> COVERAGE =
      List.of(
          column("Clusters", "integer", ".status.clusters"),
          column("Coverage", "string", ".status.conditions[?(@.type==\"CoversClusters\")].reason"));

  static final List<Kind> ALL =
      List.of(
          row(
              SnapshotStore.class,
              "snapshotstores",
              Owner.CONTROLPLANE,
              column("Location", "string", ".status.location")),
          safeguard(
              EtcdSnapshotSchedule.class,
              "etcdsnapshotschedules",
              Owner.CONTROLPLANE,
              STORE,
              column("Every", "string", ".spec.every")),
          row(
              EtcdSnapshot.class,
              "etcdsnapshots",
              Owner.CONTROLPLANE,
              CLUSTER,
              STORE,
              column("Version", "string", ".status.kubernetesVersion"),
              column("Bytes", "integer", ".status.sizeBytes"),
              wide("Revision", "integer", ".status.revision"),
              wide("Key", "string", ".status.keyID")),
          row(
              EtcdRestore.class,
              "etcdrestores",
              Owner.CONTROLPLANE,
              CLUSTER,
              column("Snapshot", "string", ".spec.snapshotName"),
              column("Phase", "string", ".status.phase")),
          row(
              CredentialRotation.class,
              "credentialrotations",
              Owner.CONTROLPLANE,
              CLUSTER,
              column("Phase", "string", ".status.phase"),
              column("Step", "string", ".status.step")),
          row(
              AccessGrant.class,
              "accessgrants",
              Owner.CONTROLPLANE,
              CLUSTER,
              column("User", "string", ".spec.user"),
              column("Role", "string", ".spec.role"),
              column("Expires", "string", ".status.expiresAt")),
          row(
              DeletionRequest.class,
              "deletionrequests",
              Owner.CLUSTER,
              CLUSTER,
              column("Delete at", "string", ".status.deleteAt")),
          safeguard(
              RolloutPolicy.class,
              "rolloutpolicies",
              Owner.CLUSTER,
              column("Stage", "string", ".status.currentStage")),
          safeguard(
              MaintenanceWindow.class,
              "maintenancewindows",
              Owner.CLUSTER,
              column("Open", "boolean", ".status.open"),
              column("Opens", "string", ".status.opensAt"),
              column("Closes", "string", ".status.closesAt"),
              wide("Zone", "string", ".spec.timeZone")),
          safeguard(WorkloadCheck.class, "workloadchecks", Owner.CLUSTER),
          row(
              UpgradeCheck.class,
              "upgradechecks",
              Owner.CLUSTER,
              CLUSTER,
              column("Version", "string", ".status.version"),
              column("Checked", "date", ".status.checkedAt")));

  private OperationKinds() {}

  /** Whether a kind of this name is in the group. */
  public static boolean contains(String kind) {
    return Kinds.find(Groups.OPERATIONS, kind).isPresent();
  }

  /** Whether it is in the group and names no Cluster, so that many Clusters may use one object. */
  public static boolean isShared(String kind) {
    return Kinds.find(Groups.OPERATIONS, kind)
        .filter(found -> !found.columns().contains(CLUSTER))
        .isPresent();
  }

  private static Kind row(
      Class<? extends HasMetadata> type, String plural, Owner owner, Column... own) {
    return row(type, plural, owner, List.of(own), List.of());
  }

  /** A kind that selects the Clusters that it guards. */
  private static Kind safeguard(
      Class<? extends HasMetadata> type, String plural, Owner owner, Column... own) {
    return row(type, plural, owner, List.of(own), COVERAGE);
  }

  private static Kind row(
      Class<? extends HasMetadata> type,
      String plural,
      Owner owner,
      List<Column> own,
      List<Column> coverage) {
    Stream<List<Column>> columns =
        Stream.of(
            own,
            List.of(condition("Ready", "Ready"), column("Reason", "string", READY + ".reason")),
            coverage,
            List.of(AGE, wide("Message", "string", READY + ".message")));
    return entry(type, Groups.OPERATIONS, owner)
        .plural(plural)
        .onlyVersion(Groups.V1ALPHA1)
        .specRequired()
        .status()
        .columns(columns.flatMap(List::stream).toArray(Column[]::new))
        .build();
  }
}
