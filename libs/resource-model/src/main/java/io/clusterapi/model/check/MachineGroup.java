package io.clusterapi.model.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Machines of one declaration.
 *
 * @param kind of the control plane, MachineDeployment, MachineSet, MachinePool or Machine
 * @param infrastructureKind of their template, or of the infrastructure pool or machine
 * @param failureDomains empty if the object names none
 * @param newMachines the machines that quotas must have room for, beyond those that exist
 */
public record MachineGroup(
    String kind,
    String name,
    boolean controlPlane,
    String infrastructureKind,
    String infrastructureName,
    String version,
    List<String> failureDomains,
    int newMachines) {
  private static final String MACHINE = "Machine";
  private static final String POOL = "MachinePool";
  private static final String CONTROL_PLANE = "KubeadmControlPlane";

  /** The kinds whose objects name their Cluster. */
  public static final List<String> WORKER_KINDS =
      List.of("MachineDeployment", "MachineSet", POOL, MACHINE);

  /** The machines of an object in its storage version; empty if it declares none. */
  public static Optional<MachineGroup> of(JsonNode object) {
    String kind = object.path("kind").asText();
    if (!WORKER_KINDS.contains(kind) && !kind.equals(CONTROL_PLANE)) {
      return Optional.empty();
    }
    JsonNode machine = object.at("/" + machinePath(kind).replace('.', '/'));
    int existing =
        kind.equals(MACHINE) && object.path("spec").has("providerID")
            ? 1
            : object.at("/status/replicas").asInt();
    return Optional.of(
        new MachineGroup(
            kind,
            object.at("/metadata/name").asText(),
            kind.equals(CONTROL_PLANE),
            machine.at("/infrastructureRef/kind").asText(),
            machine.at("/infrastructureRef/name").asText(),
            machine.path("version").asText(object.at("/spec/version").asText()),
            Stream.concat(
                    object.at("/spec/failureDomains").valueStream(),
                    Stream.of(machine.path("failureDomain")))
                .map(JsonNode::asText)
                .filter(domain -> !domain.isEmpty())
                .distinct()
                .toList(),
            Math.max(0, object.at("/spec/replicas").asInt(1) - existing)));
  }

  private static String machinePath(String kind) {
    return switch (kind) {
      case MACHINE -> "spec";
      case CONTROL_PLANE -> "spec.machineTemplate.spec";
      default -> "spec.template.spec";
    };
  }

  /** The group with another template or infrastructure pool, and other new machines. */
  public MachineGroup with(String otherInfrastructure, int machines) {
    return new MachineGroup(
        kind,
        name,
        controlPlane,
        infrastructureKind,
        otherInfrastructure,
        version,
        failureDomains,
        machines);
  }

  public FieldRef infrastructureField() {
    return new FieldRef(kind, name, machinePath(kind) + ".infrastructureRef");
  }

  public FieldRef versionField() {
    return new FieldRef(kind, name, (controlPlane ? "spec" : machinePath(kind)) + ".version");
  }

  public FieldRef replicasField() {
    return new FieldRef(kind, name, kind.equals(MACHINE) ? "" : "spec.replicas");
  }

  public FieldRef failureDomainField() {
    return new FieldRef(
        kind,
        name,
        kind.equals(POOL) ? "spec.failureDomains" : machinePath(kind) + ".failureDomain");
  }
}
