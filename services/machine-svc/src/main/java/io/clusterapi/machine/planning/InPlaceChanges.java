package io.clusterapi.machine.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.MachineTemplate;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.TemplateMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What of its owner's template reaches a Machine without replacing it: labels, annotations,
 * minReadySeconds, readiness gates, timeouts of the deletion, taints. A Machine that is being
 * deleted gets them too, or the drain somebody sets a timeout for would never hear of it, but no
 * labels and annotations: a hook that was taken off it to let it go would come back.
 *
 * @param before what the template had last time; keys that it has lost since leave the Machine
 */
record InPlaceChanges(
    Map<String, String> labels,
    Map<String, String> annotations,
    MachineSpec spec,
    TemplateKeys before) {

  /**
   * @param fresh a Machine as the set would make it now
   */
  static InPlaceChanges of(MachineSet set, Machine fresh, TemplateKeys before) {
    TemplateMetadata metadata = set.getSpec().template.metadata;
    return new InPlaceChanges(
        Objects.labels(fresh),
        metadata == null || metadata.annotations == null ? Map.of() : metadata.annotations,
        fresh.getSpec(),
        before);
  }

  /** Of a control plane, which says nothing of minReadySeconds. */
  static InPlaceChanges of(MachineTemplate template, Machine machine, TemplateKeys before) {
    MachineSpec spec = new MachineSpec();
    spec.minReadySeconds = machine.getSpec().minReadySeconds;
    spec.readinessGates =
        MachineCommands.readinessGates(
            template.getReadinessGates(), template.getNegativeReadinessGates());
    spec.deletion = MachineCommands.deletion(template.getDeletionTimeouts());
    spec.taints =
        template.getTaints() == null
            ? machine.getSpec().taints
            : MachineCommands.taints(template.getTaints());
    return new InPlaceChanges(template.getLabels(), template.getAnnotations(), spec, before);
  }

  TemplateKeys keys() {
    return new TemplateKeys(
        labels.keySet().stream().sorted().toList(),
        annotations.keySet().stream().sorted().toList());
  }

  /** Whether the Machine is as its owner wants it now. */
  boolean areMade(Machine machine) {
    return (Objects.isDeleting(machine)
            || (has(Objects.labels(machine), labels, before.labels())
                && has(Objects.annotations(machine), annotations, before.annotations())))
        && changeable(machine.getSpec()).equals(changeable(spec));
  }

  /** Changes the planner's own copy. */
  void make(Machine machine) {
    if (!Objects.isDeleting(machine)) {
      machine.getMetadata().setLabels(merged(Objects.labels(machine), labels, before.labels()));
      machine
          .getMetadata()
          .setAnnotations(merged(Objects.annotations(machine), annotations, before.annotations()));
    }
    machine.getSpec().minReadySeconds = spec.minReadySeconds;
    machine.getSpec().readinessGates = spec.readinessGates;
    machine.getSpec().deletion = spec.deletion;
    machine.getSpec().taints = spec.taints;
  }

  private static JsonNode changeable(MachineSpec spec) {
    MachineSpec part = new MachineSpec();
    part.minReadySeconds = spec.minReadySeconds;
    part.readinessGates = spec.readinessGates;
    part.deletion = spec.deletion;
    part.taints = spec.taints;
    return Mapper.json().valueToTree(part);
  }

  private static boolean has(
      Map<String, String> all, Map<String, String> some, List<String> before) {
    return all.entrySet().containsAll(some.entrySet())
        && before.stream().allMatch(key -> some.containsKey(key) || !all.containsKey(key));
  }

  private static Map<String, String> merged(
      Map<String, String> one, Map<String, String> over, List<String> before) {
    Map<String, String> both = new HashMap<>(one);
    before.forEach(both::remove);
    both.putAll(over);
    return both;
  }
}
