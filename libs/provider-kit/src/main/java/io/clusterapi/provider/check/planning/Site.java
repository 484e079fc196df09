package io.clusterapi.provider.check.planning;

import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DryRunObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * An infrastructure cluster, machine or pool, with the object in which the user declares it.
 *
 * @param group empty for the cluster
 * @param newMachines the share of the group's new machines
 */
public record Site(DryRunObject dryRun, Optional<MachineGroup> group, int newMachines) {
  public HasMetadata object() {
    return dryRun.object();
  }

  public Account account() {
    return dryRun.account();
  }

  /** The user's field for a path in {@link #object}. A machine's fields are in its template. */
  public FieldRef field(String path) {
    return group
        .filter(machines -> machines.infrastructureKind().endsWith("Template"))
        .map(machines ->
            new FieldRef(
                machines.infrastructureKind(),
                machines.infrastructureName(),
                path.isEmpty() ? "" : "spec.template." + path))
        .orElseGet(() -> new FieldRef(object().getKind(), object().getMetadata().getName(), path));
  }

  public Question question(String subject, String path, String remedy) {
    return new Question(subject, field(path), remedy);
  }

  /** The field with the number of machines; the whole object for the cluster. */
  public FieldRef replicasField() {
    return group.map(MachineGroup::replicasField).orElseGet(() -> field(""));
  }
}
