package io.clusterapi.model.core;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds a deleted MachineDeployment or MachineSet of a topology until its templates are deleted.
 * machine-svc sets it. cluster-svc deletes the templates and then removes it.
 */
public enum TopologyFinalizer {
  DEPLOYMENT("MachineDeployment", "machinedeployment"),
  SET("MachineSet", "machineset");

  /** In the summary of a Cluster's workers while this finalizer is the last to hold an object. */
  public static final String CONDITION = "DeletingTemplates";

  private final String kind;
  private final String singular;

  TopologyFinalizer(String kind, String singular) {
    this.kind = kind;
    this.singular = singular;
  }

  public static Optional<TopologyFinalizer> ofKind(String kind) {
    return Stream.of(values()).filter(finalizer -> finalizer.kind.equals(kind)).findFirst();
  }

  /** The entry in {@code metadata.finalizers}. */
  public String key() {
    return singular + ".topology." + Groups.CLUSTER;
  }

  /** Whether a deleted object has no Machines left, and waits for the deletion of its templates. */
  public static boolean isDue(HasMetadata object) {
    return object.isMarkedForDeletion()
        && ofKind(object.getKind())
            .filter(finalizer -> object.hasFinalizer(finalizer.key()))
            .filter(finalizer -> !object.hasFinalizer(Groups.CLUSTER + "/" + finalizer.singular))
            .isPresent();
  }
}
