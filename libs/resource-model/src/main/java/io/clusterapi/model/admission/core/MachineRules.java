package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.admission.CertificateAnnotationRules;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TaintRules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.admission.Versions;
import java.util.Optional;

/** Upstream's webhook for Machine. */
public final class MachineRules implements Rules {
  /** Default time for deleting the Node of a deleted Machine, in seconds. */
  private static final int NODE_DELETION_TIMEOUT_SECONDS = 10;

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    MachineSpecRules.labelWithCluster(object);
    Versions.prefix(object, "spec.version");
    Trees.setDefault(
        object, "spec.deletion.nodeDeletionTimeoutSeconds", NODE_DELETION_TIMEOUT_SECONDS);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    boolean ofPool = object.path("metadata").path("labels").has(Groups.POOL_NAME_LABEL);
    boolean ofControlPlane = object.path("metadata").path("labels").has(Groups.CONTROL_PLANE_LABEL);
    if (!ofPool) {
      MachineSpecRules.bootstrap(object, "spec", problems);
    }
    MachineSpecRules.clusterNameUnchanged(object, existing, problems);
    CertificateAnnotationRules.checkMachine(object, problems);
    Versions.check(object, "spec.version", problems);
    TaintRules.check(Trees.at(object, "spec.taints"), "spec.taints", ofControlPlane, problems);
  }
}
