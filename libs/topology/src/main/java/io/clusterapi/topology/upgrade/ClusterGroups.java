package io.clusterapi.topology.upgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/** A Cluster with the objects that make up its {@link MachineGroup}s. */
public interface ClusterGroups {
  ObjectNode cluster();

  /** The object of controlPlaneRef, if it exists. */
  Optional<ObjectNode> controlPlane();

  List<ObjectNode> machineDeployments();

  List<ObjectNode> machinePools();

  List<ObjectNode> machines();
}
