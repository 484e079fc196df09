package io.clusterapi.model.core;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Stream;

/** The two kinds of workers of a topology, with their names in classes, topologies and patches. */
public enum WorkerKind {
  DEPLOYMENT("MachineDeployment", "machineDeployment", "deployment-name", "MachineTemplate"),
  POOL("MachinePool", "machinePool", "pool-name", "MachinePoolTemplate");

  private final String kind;
  private final String field;
  private final String label;
  private final String templateEnding;

  WorkerKind(String kind, String field, String label, String templateEnding) {
    this.kind = kind;
    this.field = field;
    this.label = "topology.cluster.x-k8s.io/" + label;
    this.templateEnding = templateEnding;
  }

  /** Empty for the name of any other kind. */
  public static Optional<WorkerKind> find(String kind) {
    return Stream.of(values()).filter(workers -> workers.kind.equals(kind)).findFirst();
  }

  public String kind() {
    return kind;
  }

  /** Its name in {@code builtin} and in templates of names. */
  public String field() {
    return field;
  }

  /** The path of its list, in the spec of a class and in {@code spec.topology}. */
  public String path() {
    return "workers." + field + "s";
  }

  /** The entries of its list, in the spec of a class or in {@code spec.topology}. */
  public JsonNode entries(JsonNode holder) {
    return holder.path("workers").path(field + "s");
  }

  /** The label with the name of its entry in the topology. */
  public String label() {
    return label;
  }

  /** The end of the kinds of its infrastructure templates. */
  public String templateEnding() {
    return templateEnding;
  }

  /** Tells an entry of a topology from an entry of the other kind with the same name. */
  public String key(String topologyName) {
    return this == POOL ? "pool " + topologyName : topologyName;
  }
}
