package io.clusterapi.controlplane.planning.machines;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.loop.plan.InPlaceOrder;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.RefreshStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which Machines match the spec, and how the others differ.
 *
 * @param differences lines for the user by the Machine's name; an empty list if it is up to date
 */
public record UpToDate(Map<String, List<String>> differences) {
  static final String OTHER_CONFIG = "KubeadmConfig is not up-to-date";
  static final String EXPIRING = "Certificates will expire soon";
  static final String TOO_OLD = "KubeadmControlPlane spec.rollout.after expired";

  static final String ROTATED = "A CredentialRotation has changed the credentials";
  static final String REFRESHED = MachineRefresh.OUTDATED;

  static UpToDate of(
      KubeadmControlPlane controlPlane,
      ControlPlaneMemory memory,
      List<ControlPlaneMachine> machines,
      Instant now) {
    Map<String, List<String>> differences = new HashMap<>();
    ObjectNode init = comparable(MachineConfigs.initSpec(controlPlane));
    ObjectNode join = comparable(MachineConfigs.joinSpec(controlPlane));
    for (ControlPlaneMachine machine : machines) {
      boolean first =
          machine
              .config()
              .filter(config -> MachineConfigs.canInitialize(config.getSpec()))
              .isPresent();
      differences.put(
          machine.name(), differences(controlPlane, memory, machine, first ? init : join, now));
    }
    return new UpToDate(Map.copyOf(differences));
  }

  /** The same with some of the differences. */
  UpToDate only(Predicate<String> counts) {
    Map<String, List<String>> some = new HashMap<>(differences);
    some.replaceAll((_, lines) -> lines.stream().filter(counts).toList());
    return new UpToDate(some);
  }

  public boolean test(ControlPlaneMachine machine) {
    return differences.getOrDefault(machine.name(), List.of()).isEmpty();
  }

  /** True from the order until machine-svc has reported the end of that same order. */
  public static boolean isUpdating(ControlPlaneMachine machine) {
    Map<String, String> own = ControlPlaneMachine.annotations(machine);
    return !machine.deleting()
        && (InPlaceMarks.isUpdating(own)
            || machine
                .config()
                .flatMap(config -> InPlaceOrder.findOpen(Metadata.annotations(config), own))
                .isPresent());
  }

  private static List<String> differences(
      KubeadmControlPlane controlPlane,
      ControlPlaneMemory memory,
      ControlPlaneMachine machine,
      ObjectNode wantedConfig,
      Instant now) {
    List<String> found = new ArrayList<>();
    String version = controlPlane.getSpec().version;
    String actual =
        machine.pending()
            ? machine
                .config()
                .map(config -> Metadata.annotations(config).get(Labels.KUBERNETES_VERSION))
                .orElse("")
            : machine.version();
    if (!actual.equals(version)) {
      found.add("Version " + actual + ", " + version + " required");
    }
    machine
        .config()
        .filter(config -> !comparable(config.getSpec()).equals(wantedConfig))
        .ifPresent(_ -> found.add(OTHER_CONFIG));
    ContractVersionedObjectReference template =
        controlPlane.getSpec().machineTemplate.spec.infrastructureRef;
    String wanted = wantedTemplate(controlPlane);
    template(machine)
        .filter(used -> !used.equals(wanted))
        .ifPresent(_ -> found.add(template.kind + " is not up-to-date"));
    if (CertificateExpiry.needsReplacement(controlPlane, machine, memory, now)) {
      found.add(EXPIRING);
    }
    if (isTooOld(machine, rolloutAfter(controlPlane), now)) {
      found.add(TOO_OLD);
    }
    if (Rotations.isOutdated(machine, Rotations.stepOf(controlPlane))) {
      found.add(ROTATED);
    }
    if (RefreshStart.of(controlPlane)
        .filter(start -> requestedAt(machine).isBefore(start.at()))
        .isPresent()) {
      found.add(REFRESHED);
    }
    if (isUpdating(machine)) {
      found.add(InPlaceMarks.MESSAGE);
    }
    return List.copyOf(found);
  }

  /** Whether it is outdated by its age, which no update in place changes. */
  public boolean needsNewHost(ControlPlaneMachine machine) {
    List<String> found = differences.getOrDefault(machine.name(), List.of());
    return found.contains(EXPIRING)
        || found.contains(TOO_OLD)
        || found.contains(ROTATED)
        || found.contains(REFRESHED);
  }

  /** The template of the hosts, as {@code Kind.group/name}. */
  public static String wantedTemplate(KubeadmControlPlane controlPlane) {
    ContractVersionedObjectReference template =
        controlPlane.getSpec().machineTemplate.spec.infrastructureRef;
    return template.kind + "." + template.apiGroup + "/" + template.name;
  }

  public static Optional<String> template(ControlPlaneMachine machine) {
    return machine
        .desired()
        .map(desired -> desired.getMeta().getAnnotations().get(Labels.INFRASTRUCTURE_TEMPLATE));
  }

  /**
   * Whether the Machine was created before a deadline that has passed. A rollout before the
   * deadline would create Machines that are too old as well.
   */
  private static boolean isTooOld(
      ControlPlaneMachine machine, Optional<Instant> deadline, Instant now) {
    return deadline
        .filter(at -> !now.isBefore(at))
        .filter(at -> requestedAt(machine).isBefore(at))
        .isPresent();
  }

  /**
   * When the Machine was requested, by this service's clock, which also times rollouts.
   * machine-svc's clock may be behind, and would make the replacement look too old as well.
   */
  public static Instant requestedAt(ControlPlaneMachine machine) {
    return machine
        .config()
        .map(config -> Instant.parse(config.getMetadata().getCreationTimestamp()))
        .orElse(machine.createdAt());
  }

  /** The times at which Machines may become outdated. */
  public static Stream<Instant> deadlines(
      KubeadmControlPlane controlPlane, List<ControlPlaneMachine> machines) {
    return Stream.concat(
        rolloutAfter(controlPlane).stream(),
        machines.stream().flatMap(machine -> RenewalSchedule.due(controlPlane, machine).stream()));
  }

  /** Machines that were created before this time are replaced once it has passed. */
  private static Optional<Instant> rolloutAfter(KubeadmControlPlane controlPlane) {
    return Optional.ofNullable(controlPlane.getSpec().rollout)
        .map(rollout -> rollout.after)
        .map(after -> java.time.OffsetDateTime.parse(after).toInstant());
  }

  /** Leaves out dns, which the CoreDNS upgrade changes in place, as upstream does. */
  static ObjectNode comparable(KubeadmConfigSpec spec) {
    ObjectNode tree = Mapper.valueToTree(spec == null ? new KubeadmConfigSpec() : spec);
    if (tree.path("clusterConfiguration") instanceof ObjectNode cluster) {
      cluster.remove("dns");
    }
    // The configuration of an adopted Machine may have both parts, and the token that it joined
    // with.
    if (MachineConfigs.canInitialize(spec)) {
      tree.remove("joinConfiguration");
    } else if (tree.path("joinConfiguration") instanceof ObjectNode join) {
      join.remove("discovery");
    }
    return withoutEmpty(tree);
  }

  /** Absent and empty mean the same (upstream). */
  static ObjectNode withoutEmpty(ObjectNode tree) {
    List<String> empty = new ArrayList<>();
    tree.properties()
        .forEach(field -> {
          if (field.getValue() instanceof ObjectNode object) {
            withoutEmpty(object);
          }
          if (field.getValue().isNull()
              || (field.getValue().isContainerNode() && field.getValue().isEmpty())) {
            empty.add(field.getKey());
          }
        });
    tree.remove(empty);
    return tree;
  }
}
