package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Summary;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;

/** Condition types and reasons of the vSphere provider, as upstream names them. */
final class VSphereConditions {
  static final String READY = "Ready";
  static final String VCENTER = "VCenterAvailable";
  static final String FAILURE_DOMAINS = "FailureDomainsReady";
  static final String PLACEMENT = "PlacementConstraintReady";
  static final String DOMAIN_VALIDATED = "FailureDomainValidated";
  static final String MODULES = "ClusterModulesReady";
  static final String PROVISIONED = "VirtualMachineProvisioned";
  static final String POWERED_OFF = "GuestSoftPowerOffSucceeded";

  /** It only exists while the removal fails, and is no part of Ready. Upstream lacks it. */
  static final String DATA_REMOVED = "BootstrapDataRemoved";

  static final String AVAILABLE = "Available";
  static final String UNREACHABLE = "VCenterUnreachable";
  static final String DELETING = "Deleting";

  private final Long generation;
  private final Instant now;
  private List<Condition> conditions;

  VSphereConditions(List<Condition> before, Long generation, Instant now) {
    this.conditions = before;
    this.generation = generation;
    this.now = now;
  }

  VSphereConditions set(String type, boolean status, String reason, String message) {
    conditions =
        Conditions.set(conditions, Conditions.of(type, status, reason, message), generation, now);
    return this;
  }

  VSphereConditions remove(String type) {
    conditions = Conditions.remove(conditions, type);
    return this;
  }

  /** Sets Ready to True when all these conditions are; missing optional ones are ignored. */
  VSphereConditions summarize(String first, String... optional) {
    String[] all = new String[optional.length + 1];
    all[0] = first;
    System.arraycopy(optional, 0, all, 1, optional.length);
    Condition ready = Summary.of(all).ignoreIfMissing(optional).condition(READY, conditions);
    conditions = Conditions.set(conditions, ready, generation, now);
    return this;
  }

  List<Condition> list() {
    return conditions;
  }
}
