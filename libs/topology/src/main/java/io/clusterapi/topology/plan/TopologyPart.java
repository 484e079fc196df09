package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * A part of a topology: the infrastructure, the control plane, one MachineDeployment or one
 * MachinePool.
 */
interface TopologyPart {

  /** How far a part follows the topology now. */
  enum State {
    /** The part gets every change. */
    FOLLOWING,
    /** The part waits for its upgrade. Only its health check changes, which replaces no Machine. */
    WAITING_FOR_UPGRADE,
    /** The part is being deleted. It is created again when it is gone. */
    DELETING
  }

  State state();

  /** The part's object and templates, as the class and the topology describe them. */
  PartPlan computeDesired();

  /** The names of the templates, or of the objects of a pool, that the stored object refers to. */
  List<String> currentTemplates();

  /** The MachineHealthCheck that the part should have. */
  Optional<ObjectNode> computeHealthCheck();
}
