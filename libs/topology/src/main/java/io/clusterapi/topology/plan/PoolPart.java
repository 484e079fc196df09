package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.MachinePoolClass;
import io.clusterapi.model.core.ClusterTopology.MachinePoolTopology;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.topology.patch.TemplateUse;
import java.util.List;
import java.util.Optional;

/**
 * One MachinePool of a topology. A pool names objects, not templates: its infrastructure pool and
 * its bootstrap configuration change in place, and their owners replace the instances.
 *
 * @param variables the variables of the Cluster, without the overrides of this entry
 */
record PoolPart(
    Cluster cluster,
    MachinePoolTopology topology,
    MachinePoolClass definition,
    Optional<MachinePool> existing,
    UpgradeSteps.Step step,
    ClassTemplates templates,
    ObjectNode variables)
    implements TopologyPart {

  /** The pool class that an entry of the topology names. */
  static MachinePoolClass findClass(ClusterClassSpec spec, MachinePoolTopology entry) {
    List<MachinePoolClass> classes =
        spec.workers == null || spec.workers.machinePools == null
            ? List.of()
            : spec.workers.machinePools;
    return classes.stream()
        .filter(poolClass -> poolClass.className.equals(entry.className))
        .findFirst()
        .orElseThrow(() ->
            new TopologyFailure(
                "%s.class: the ClusterClass has no class %s; it defines %s"
                    .formatted(
                        path(entry),
                        entry.className,
                        classes.stream().map(poolClass -> poolClass.className).toList())));
  }

  private static String path(MachinePoolTopology entry) {
    return "spec.topology.workers.machinePools[" + entry.name + "]";
  }

  @Override
  public State state() {
    if (existing.filter(MachinePool::isMarkedForDeletion).isPresent()) {
      return State.DELETING;
    }
    return step.waits() ? State.WAITING_FOR_UPGRADE : State.FOLLOWING;
  }

  @Override
  public PartPlan computeDesired() {
    ObjectNode pool =
        ClusterObjects.create(cluster, ClusterObjects.CORE_VERSION, "MachinePool", name());
    Metadata.add(pool, topology.metadata, definition.metadata);
    pool.withObject("/metadata/labels").put(TopologyLabels.POOL, topology.name);
    TemplateRef hostsRef = definition.infrastructure.source();
    TemplateRef bootstrapRef = definition.bootstrap.source();
    ContractVersionedObjectReference hosts = infrastructure(hostsRef);
    ContractVersionedObjectReference bootstrap =
        TopologyNames.instanceOf(
            bootstrapRef,
            stored()
                .map(machine -> machine.bootstrap.configRef)
                .map(config -> config.name)
                .orElseGet(this::name));
    ObjectNode visible = visibleVariables(pool, hosts.name, bootstrap.name);
    TemplateUse use = TemplateUse.pool(definition.className);
    PatchedTemplate hostsTemplate = templates.patch(hostsRef, use, visible);
    if (!TemplateKey.needsBootstrap(definition)) {
      setSpec(pool, hosts, pool.objectNode().put("dataSecretName", ""));
      ClassTemplates.admit(pool, hostsRef);
      return PartPlan.applying(
          pool, List.of(instantiate(hostsRef, hostsTemplate, hosts)), List.of(hostsTemplate));
    }
    PatchedTemplate bootstrapTemplate = templates.patch(bootstrapRef, use, visible);
    setSpec(pool, hosts, pool.objectNode().set("configRef", Mapper.valueToTree(bootstrap)));
    ClassTemplates.admit(pool, hostsRef);
    return PartPlan.applying(
        pool,
        List.of(
            instantiate(hostsRef, hostsTemplate, hosts),
            instantiate(bootstrapRef, bootstrapTemplate, bootstrap)),
        List.of(hostsTemplate, bootstrapTemplate));
  }

  @Override
  public List<String> currentTemplates() {
    return stored().map(CurrentTopology::templateNames).orElse(List.of());
  }

  @Override
  public Optional<ObjectNode> computeHealthCheck() {
    return Optional.empty();
  }

  private Optional<MachineSpec> stored() {
    return existing.map(pool -> pool.getSpec().template.spec);
  }

  private String name() {
    return existing
        .map(pool -> pool.getMetadata().getName())
        .orElseGet(() ->
            TopologyNames.workers(cluster, WorkerKind.POOL, definition.naming, topology.name));
  }

  /** A pool keeps its infrastructure pool for life. */
  private ContractVersionedObjectReference infrastructure(TemplateRef template) {
    ContractVersionedObjectReference reference =
        stored()
            .map(machine -> machine.infrastructureRef)
            .orElseGet(() -> TopologyNames.instanceOf(template, name()));
    if (!template.kind.equals(reference.kind + "Template")) {
      throw new TopologyFailure(
          ("%s: the existing pool has the infrastructure kind %s, which cannot change, but the"
                  + " class %s has a template of kind %s; add a pool entry with another name, and remove this entry")
              .formatted(path(topology), reference.kind, definition.className, template.kind));
    }
    return reference;
  }

  private ObjectNode instantiate(
      TemplateRef source, PatchedTemplate template, ContractVersionedObjectReference reference) {
    ObjectNode object = ClusterObjects.fromTemplate(cluster, template.result(), reference);
    object.withObject("/metadata/labels").put(TopologyLabels.POOL, topology.name);
    Metadata.markClonedFrom(object, source);
    if (reference.kind.equals("KubeadmConfig") && object.path("spec").isEmpty()) {
      // The API rejects an empty spec, so the default format stands for one.
      object.withObject("/spec").put("format", "cloud-config");
    }
    ClassTemplates.admit(object, source);
    return object;
  }

  private ObjectNode visibleVariables(ObjectNode pool, String infrastructure, String bootstrap) {
    ObjectNode visible = Builtins.withOverrides(variables, topology.variables);
    ObjectNode builtin = visible.withObjectProperty("builtin").putObject("machinePool");
    builtin.put("version", step.version()).put("class", topology.className);
    builtin.put("name", name()).put("topologyName", topology.name);
    if (topology.replicas != null) {
      builtin.put("replicas", topology.replicas);
    }
    builtin.set("metadata", Metadata.labelsAndAnnotations(pool));
    builtin.putObject("infrastructureRef").put("name", infrastructure);
    builtin.withObject("/bootstrap/configRef").put("name", bootstrap);
    return visible;
  }

  private void setSpec(
      ObjectNode pool, ContractVersionedObjectReference infrastructure, ObjectNode bootstrap) {
    ObjectNode spec = pool.putObject("spec");
    spec.put("clusterName", cluster.getMetadata().getName());
    if (topology.replicas != null && !isScaledByCloud()) {
      spec.put("replicas", topology.replicas);
    }
    Fields.put(spec, "failureDomains", topology.failureDomains, definition.failureDomains);
    ObjectNode template = spec.putObject("template");
    Metadata.propagate(pool, template);
    ObjectNode machine = template.putObject("spec");
    machine.put("clusterName", cluster.getMetadata().getName()).put("version", step.version());
    machine.set("bootstrap", bootstrap);
    machine.set("infrastructureRef", Mapper.valueToTree(infrastructure));
    Fields.put(machine, "minReadySeconds", topology.minReadySeconds, definition.minReadySeconds);
    Fields.put(machine, "taints", topology.taints, definition.taints);
    Fields.merge(machine, "deletion", topology.deletion, definition.deletion);
  }

  /** The declared replicas are only the first size of a pool that its cloud scales. */
  private boolean isScaledByCloud() {
    return !TemplateKey.needsBootstrap(definition)
        && existing
            .map(pool -> pool.getMetadata().getAnnotations())
            .map(annotations -> annotations.get(Groups.REPLICAS_MANAGED_BY_ANNOTATION))
            .filter(autoscaler -> !autoscaler.equals("false"))
            .isPresent();
  }
}
