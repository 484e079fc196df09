package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.topology.explain.Origins;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OriginsTest {
  private final ExampleClass world;

  OriginsTest() throws IOException {
    world = new ExampleClass();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 | spec.region | patch variable cluster | spec.topology.variables
          1 | spec.template.spec.instanceType | patch variable class | the default in spec.variables
          1 | spec.template.spec.iamInstanceProfile | template | AWSMachineTemplate aws-worker
          0 | spec.template.spec.iamInstanceProfile | template | AWSMachineTemplate aws-control-plane
          4 | spec.version | cluster | spec.topology.version
          5 | spec.replicas | cluster | spec.topology.workers.machineDeployments[md-0].replicas
          6 | spec.checks.unhealthyNodeConditions[0].type | class | [worker].healthCheck.checks
          5 | spec.clusterName | topology | sets to link
          5 | spec.paused | other | outside the topology
          """)
  void aValueIsTracedToItsSource(int object, String path, String sources, String last) {
    List<Origins.Origin> chain = chain(object, path);

    assertThat(chain).extracting(Origins.Origin::source).containsExactly(sources.split(" "));
    assertThat(chain.getLast().detail()).contains(last);
  }

  @Test
  void aPatchThatWritesWhatWasThereStillDecides() {
    world
        .template("AWSMachineTemplate", "aws-worker")
        .withObject("/spec/template/spec")
        .put("instanceType", "m5.large");

    assertThat(chain(1, "spec.template.spec.instanceType").getFirst().detail())
        .isEqualTo("machines, definitions[0].jsonPatches[0]");
  }

  private List<Origins.Origin> chain(int object, String path) {
    TopologyPlan plan = world.plan();
    return new Origins(world.cluster, world.clusterClass.getSpec(), plan, plan.apply().get(object))
        .of(path);
  }
}
