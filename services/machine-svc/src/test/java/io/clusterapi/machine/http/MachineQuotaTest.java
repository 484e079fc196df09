package io.clusterapi.machine.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineQuotaTest {
  @Test
  void eachDeclaredMachineCountsOnce() {
    List<ObjectNode> objects =
        List.of(
            object("MachineDeployment", "md", "cluster", 3),
            object("MachineSet", "old", "md", 3),
            object("MachineSet", "surge", "md", 1),
            object("Machine", "worker", "old", 1),
            object("MachineSet", "orphan", "missing", 10),
            object("MachinePool", "pool", "cluster", 2),
            object("Machine", "instance", "pool", 1),
            object("Machine", "member", "control-plane", 1));

    assertThat(MachineQuota.countDeclared(objects)).isEqualTo(16);
  }

  private static ObjectNode object(String kind, String uid, String controller, int replicas) {
    ObjectNode object = Mapper.json().createObjectNode().put("kind", kind);
    object
        .putObject("metadata")
        .put("uid", uid)
        .putArray("ownerReferences")
        .addObject()
        .put("uid", controller)
        .put("controller", true);
    object.putObject("spec").put("replicas", replicas);
    return object;
  }
}
