package io.clusterapi.benchmarks.clusters;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A mistake in a class or a Cluster that would cost unbounded time or memory without a limit. */
public enum CostlyInput {
  MILLION_REPLICAS("a million replicas", "at most 5000") {
    @Override
    void addTo(ObjectNode clusterClass, ObjectNode topology) {
      topology.withObject("/workers/machineDeployments/0").put("replicas", 1_000_000);
    }
  },
  LONG_WORK("costly template", "units of work") {
    @Override
    void addTo(ObjectNode clusterClass, ObjectNode topology) {
      setTemplate(
          clusterClass,
          "{{ range until 9999 }}{{ range until 90 }}{{ $sum := repeat 1000000 `x` | sha256sum }}{{ end }}{{ end }}");
    }
  },
  DOUBLED_TEXT("doubled text", "the limit is 2 MiB") {
    @Override
    void addTo(ObjectNode clusterClass, ObjectNode topology) {
      setTemplate(
          clusterClass,
          "{{ $line := `-` }}{{ range until 40 }}{{ $line = print $line $line }}{{ end }}");
    }
  },
  LONG_RANGE("lists.range", "is too expensive to evaluate") {
    @Override
    void addTo(ObjectNode clusterClass, ObjectNode topology) {
      clusterClass
          .withArray("/variables")
          .addObject()
          .put("name", "count")
          .put("required", false)
          .withObject("/schema/openAPIV3Schema")
          .put("type", "integer")
          .withArray("/x-kubernetes-validations")
          .addObject()
          .put("rule", "lists.range(self).size() > 0");
      topology.withArray("/variables").addObject().put("name", "count").put("value", 2_000_000_000);
    }
  },
  MAP_IN_ITSELF("map in itself", "contains itself") {
    @Override
    void addTo(ObjectNode clusterClass, ObjectNode topology) {
      setTemplate(clusterClass, "{{ $map := dict }}{{ $_ := set $map `self` $map }}{{ $map }}");
    }
  };

  private final String title;
  private final String limit;

  CostlyInput(String title, String limit) {
    this.title = title;
    this.limit = limit;
  }

  public String title() {
    return title;
  }

  /** The words of the right answer that name the limit. */
  String limit() {
    return limit;
  }

  /** Changes the spec of the example's class and the topology of its Cluster. */
  abstract void addTo(ObjectNode clusterClass, ObjectNode topology);

  private static void setTemplate(ObjectNode clusterClass, String template) {
    clusterClass.withObject("/patches/0").put("enabledIf", template);
  }
}
