package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.MachineDeploymentClass;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.model.core.ClusterTopology.MachineDeploymentTopology;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.patch.TemplateUse;
import io.clusterapi.topology.plan.TopologyPlan.Unwanted;
import io.clusterapi.topology.variable.Variables;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a Cluster with {@code spec.topology} asks for now: its infrastructure, control plane,
 * MachineDeployments, MachineHealthChecks and the templates these refer to.
 */
public final class TopologyPlanner {
  private final Cluster cluster;
  private final ClusterClassSpec spec;
  private final CurrentTopology current;
  private final ClassTemplates templates;
  private final ObjectNode variables;
  private final UpgradeSteps upgrade;
  private final List<ObjectNode> objects = new ArrayList<>();
  private final List<Unwanted> unwanted = new ArrayList<>();
  private final Set<String> templatesInUse = new HashSet<>();
  private final Set<String> checks = new HashSet<>();
  private boolean leaving;

  private TopologyPlanner(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current,
      boolean atTheEnd) {
    this.cluster = cluster;
    this.spec = spec;
    this.current = current;
    this.templates = new ClassTemplates(cluster, spec, templates, current.templates());
    this.variables = Builtins.global(cluster);
    this.upgrade = upgrade(atTheEnd);
  }

  /**
   * Plans a Cluster that refers to its infrastructure and control plane by {@link TopologyNames}.
   *
   * @param spec of the class
   * @param templates of the class, in the versions in which it refers to them
   * @throws TopologyFailure when somebody has to change the Cluster, the class or a template
   */
  public static TopologyPlan plan(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current) {
    return new TopologyPlanner(completed(cluster, spec), spec, templates, current, false).plan();
  }

  /** What {@link #plan} will ask for when an upgrade has gone as far as it may. */
  public static TopologyPlan eventually(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current) {
    return new TopologyPlanner(completed(cluster, spec), spec, templates, current, true).plan();
  }

  /**
   * A copy with the defaults of the class as it is now: a variable may be newer than the Cluster.
   *
   * @throws TopologyFailure when a value does not fit the class
   */
  public static Cluster completed(Cluster cluster, ClusterClassSpec spec) {
    ObjectNode tree = Mapper.toTree(cluster);
    ObjectNode topology = (ObjectNode) tree.path("spec").path("topology");
    List<FieldError> errors = Variables.of(spec).complete(topology, Optional.empty());
    if (!errors.isEmpty()) {
      throw new TopologyFailure(
          String.join("; ", errors.stream().map(FieldError::toString).toList()));
    }
    return Mapper.fromTree(tree, Cluster.class);
  }

  private TopologyPlan plan() {
    infrastructure();
    controlPlane();
    for (MachineDeploymentTopology worker : workers()) {
      workers(worker);
    }
    leavers();
    List<ObjectNode> apply = new ArrayList<>(templates.copies());
    apply.addAll(objects);
    return new TopologyPlan(
        List.copyOf(apply),
        List.copyOf(unwanted),
        upgrade,
        leaving || !upgrade.reason().isEmpty(),
        templates.sources());
  }

  private ClusterTopology topology() {
    return cluster.getSpec().topology;
  }

  private List<MachineDeploymentTopology> workers() {
    return topology().workers == null || topology().workers.machineDeployments == null
        ? List.of()
        : topology().workers.machineDeployments;
  }

  // ---------------------------------------------------------------- versions

  private UpgradeSteps upgrade(boolean atTheEnd) {
    List<UpgradeSteps.Workers> states = new ArrayList<>();
    boolean held = false;
    for (MachineDeploymentTopology worker : workers()) {
      Map<String, String> annotations = Metadata.annotations(worker.metadata);
      held |= annotations.containsKey(TopologyLabels.HOLD_UPGRADES);
      Optional<MachineDeployment> existing = deployment(worker.name);
      states.add(
          new UpgradeSteps.Workers(
              worker.name,
              existing.map(one -> one.getMetadata().getName()).orElse(""),
              existing.map(one -> one.getSpec().template.spec.version).orElse(""),
              existing.map(this::isUpgrading).orElse(false),
              held || annotations.containsKey(TopologyLabels.DEFER_UPGRADE)));
    }
    UpgradeSteps now =
        UpgradeSteps.of(
            topology().version,
            spec.kubernetesVersions == null ? List.of() : spec.kubernetesVersions,
            concurrency(),
            current.controlPlane().map(TopologyPlanner::state),
            states);
    return atTheEnd ? now.atTheEnd(topology().version, states) : now;
  }

  private int concurrency() {
    Map<String, String> annotations = cluster.getMetadata().getAnnotations();
    String text = annotations == null ? null : annotations.get(TopologyLabels.CONCURRENCY);
    return text != null && text.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(text) : 1;
  }

  private static UpgradeSteps.ControlPlane state(KubeadmControlPlane controlPlane) {
    var status = controlPlane.getStatus();
    boolean initialized =
        status != null
            && status.initialization != null
            && Boolean.TRUE.equals(status.initialization.controlPlaneInitialized);
    return new UpgradeSteps.ControlPlane(
        controlPlane.getKind(),
        controlPlane.getSpec().version,
        status == null || status.version == null ? "" : status.version,
        initialized);
  }

  /** Whether Machines of another version are left. */
  private boolean isUpgrading(MachineDeployment deployment) {
    String uid = deployment.getMetadata().getUid();
    return current.sets().stream()
        .filter(set -> isOwnedBy(set, uid))
        .filter(set -> set.getStatus() != null && set.getStatus().replicas != null)
        .filter(set -> set.getStatus().replicas > 0)
        .anyMatch(
            set ->
                !deployment
                    .getSpec()
                    .template
                    .spec
                    .version
                    .equals(set.getSpec().template.spec.version));
  }

  private static boolean isOwnedBy(HasMetadata object, String uid) {
    return object.getMetadata().getOwnerReferences() != null
        && object.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> owner.getUid().equals(uid));
  }

  private Optional<MachineDeployment> deployment(String topologyName) {
    return current.deployments().stream()
        .filter(one -> topologyName.equals(label(one, TopologyLabels.DEPLOYMENT)))
        .findFirst();
  }

  private static String label(HasMetadata object, String label) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels == null ? null : labels.get(label);
  }

  // ---------------------------------------------------------------- infrastructure, control plane

  private void infrastructure() {
    ObjectNode template =
        templates.patched(spec.infrastructure.templateRef, TemplateUse.INFRASTRUCTURE, variables);
    var reference = cluster.getSpec().infrastructureRef;
    ObjectNode object = fromTemplate(template, reference.kind, reference.name);
    ClassTemplates.clonedFrom(
        (ObjectNode) object.path("metadata"), spec.infrastructure.templateRef);
    ClassTemplates.admitted(object, spec.infrastructure.templateRef);
    objects.add(object);
  }

  /** The object that a template describes. */
  private ObjectNode fromTemplate(ObjectNode template, String kind, String name) {
    if (!template.path("kind").asText().equals(kind + "Template")) {
      throw new TopologyFailure(
          "the Cluster has a "
              + kind
              + ", and its ClusterClass one made from "
              + template.path("kind").asText()
              + ": choose a class with the same kinds");
    }
    JsonNode inner = template.path("spec").path("template");
    ObjectNode object = object(template.path("apiVersion").asText(), kind, name);
    Metadata.add(object, inner.path("metadata"));
    object.set("spec", inner.path("spec").isObject() ? inner.path("spec").deepCopy() : empty());
    return object;
  }

  private ObjectNode object(String apiVersion, String kind, String name) {
    ObjectNode object = empty().put("apiVersion", apiVersion).put("kind", kind);
    object
        .putObject("metadata")
        .put("name", name)
        .put("namespace", cluster.getMetadata().getNamespace())
        .putObject("labels")
        .put(Groups.CLUSTER_NAME_LABEL, cluster.getMetadata().getName())
        .put(TopologyLabels.OWNED, "");
    return object;
  }

  private static ObjectNode empty() {
    return JsonNodeFactory.instance.objectNode();
  }

  private void controlPlane() {
    if (upgrade.controlPlaneWaits()) {
      current
          .controlPlane()
          .ifPresent(
              one -> templatesInUse.add(one.getSpec().machineTemplate.spec.infrastructureRef.name));
      if (healthCheckOfControlPlane() != null) {
        checks.add(cluster.getSpec().controlPlaneRef.name);
      }
      return;
    }
    ClusterClassSpec.ControlPlaneClass given = spec.controlPlane;
    ClusterTopology.ControlPlaneTopology chosen =
        topology().controlPlane == null
            ? new ClusterTopology.ControlPlaneTopology()
            : topology().controlPlane;
    var reference = cluster.getSpec().controlPlaneRef;
    ObjectNode labels = Metadata.labels(chosen.metadata, given.metadata);
    ObjectNode annotations = Metadata.annotations(chosen.metadata, given.metadata);

    ObjectNode seen = Builtins.overridden(variables, chosen.variables);
    ObjectNode builtin = seen.withObjectProperty("builtin").putObject("controlPlane");
    builtin.put("name", reference.name).put("version", upgrade.controlPlane());
    if (chosen.replicas != null) {
      builtin.put("replicas", chosen.replicas);
    }
    ObjectNode shown = object("", reference.kind, reference.name);
    Metadata.add(shown, labels, annotations);
    builtin.set("metadata", Metadata.shown(shown));
    var hosts = given.machineInfrastructure.templateRef;
    String copy =
        templates.copy(
            hosts,
            templates.patched(hosts, TemplateUse.CONTROL_PLANE, seen),
            cluster.getMetadata().getName(),
            current
                .controlPlane()
                .map(one -> one.getSpec().machineTemplate.spec.infrastructureRef.name)
                .orElse(""),
            "");
    templatesInUse.add(copy);
    builtin.putObject("machineTemplate").putObject("infrastructureRef").put("name", copy);

    ObjectNode template = templates.patched(given.templateRef, TemplateUse.CONTROL_PLANE, seen);
    ObjectNode object = fromTemplate(template, reference.kind, reference.name);
    Metadata.add(object, labels, annotations);
    ClassTemplates.clonedFrom((ObjectNode) object.path("metadata"), given.templateRef);
    ObjectNode own = (ObjectNode) object.path("spec");
    own.put("version", upgrade.controlPlane());
    if (chosen.replicas != null) {
      own.put("replicas", chosen.replicas);
    }
    if (chosen.rollout != null && chosen.rollout.after != null) {
      own.withObjectProperty("rollout").put("after", chosen.rollout.after);
    }
    ObjectNode machines = own.withObjectProperty("machineTemplate");
    Metadata.merge(machines, Metadata.of(object));
    ObjectNode machine = machines.withObjectProperty("spec");
    machine
        .putObject("infrastructureRef")
        .put("apiGroup", Groups.INFRASTRUCTURE)
        .put("kind", hosts.kind)
        .put("name", copy);
    Fields.put(machine, "readinessGates", chosen.readinessGates, given.readinessGates);
    Fields.put(machine, "taints", chosen.taints, given.taints);
    Fields.merge(machine, "deletion", chosen.deletion, given.deletion);
    ClassTemplates.admitted(object, given.templateRef);
    objects.add(object);
    JsonNode check = healthCheckOfControlPlane();
    if (check != null) {
      healthCheck(reference.name, check, Map.of(Groups.CONTROL_PLANE_LABEL, ""));
    }
  }

  private JsonNode healthCheckOfControlPlane() {
    var chosen = topology().controlPlane == null ? null : topology().controlPlane.healthCheck;
    return HealthChecks.choose(
        chosen, spec.controlPlane.healthCheck, "spec.topology.controlPlane.healthCheck");
  }

  private void healthCheck(String name, JsonNode check, Map<String, String> selector) {
    ObjectNode object = object(Groups.CLUSTER + "/" + Groups.V1BETA2, "MachineHealthCheck", name);
    ObjectNode own = object.putObject("spec");
    own.put("clusterName", cluster.getMetadata().getName());
    own.putObject("selector").set("matchLabels", Mapper.json().valueToTree(selector));
    own.setAll((ObjectNode) check);
    checks.add(name);
    objects.add(object);
  }

  // ---------------------------------------------------------------- workers

  private void workers(MachineDeploymentTopology chosen) {
    Optional<MachineDeployment> existing = deployment(chosen.name);
    String path = "spec.topology.workers.machineDeployments[" + chosen.name + "]";
    MachineDeploymentClass given = workerClass(chosen, path);
    JsonNode check =
        HealthChecks.choose(chosen.healthCheck, given.healthCheck, path + ".healthCheck");
    boolean dying =
        existing.map(one -> one.getMetadata().getDeletionTimestamp() != null).orElse(false);
    if (dying || upgrade.workers().get(chosen.name).waits()) {
      leaving |= dying;
      existing.ifPresent(
          one -> {
            use(one.getSpec().template.spec);
            if (check != null) {
              checks.add(one.getMetadata().getName());
            }
          });
      return;
    }
    WorkerObjects.Names names =
        new WorkerObjects.Names(
            existing
                .map(one -> one.getMetadata().getName())
                .orElseGet(() -> TopologyNames.deployment(cluster, given.naming, chosen.name)),
            existing.map(one -> one.getSpec().template.spec.infrastructureRef.name).orElse(""),
            existing.map(one -> one.getSpec().template.spec.bootstrap.configRef.name).orElse(""));
    WorkerObjects worker =
        new WorkerObjects(
            cluster,
            chosen,
            given,
            upgrade.workers().get(chosen.name).version(),
            names,
            object(Groups.CLUSTER + "/" + Groups.V1BETA2, "MachineDeployment", names.deployment()));
    ObjectNode object = worker.deployment(templates, variables);
    objects.add(object);
    JsonNode machine = object.at("/spec/template/spec");
    templatesInUse.add(machine.at("/infrastructureRef/name").asText());
    templatesInUse.add(machine.at("/bootstrap/configRef/name").asText());
    if (check != null) {
      healthCheck(
          names.deployment(),
          check,
          Map.of(TopologyLabels.OWNED, "", TopologyLabels.DEPLOYMENT, chosen.name));
    }
  }

  private MachineDeploymentClass workerClass(MachineDeploymentTopology chosen, String path) {
    List<MachineDeploymentClass> classes =
        spec.workers == null || spec.workers.machineDeployments == null
            ? List.of()
            : spec.workers.machineDeployments;
    return classes.stream()
        .filter(one -> one.className.equals(chosen.className))
        .findFirst()
        .orElseThrow(
            () ->
                new TopologyFailure(
                    path
                        + ".class: the ClusterClass has no class "
                        + chosen.className
                        + "; it has "
                        + classes.stream().map(one -> one.className).toList()));
  }

  private void use(MachineSpec machine) {
    templatesInUse.add(machine.infrastructureRef.name);
    if (machine.bootstrap.configRef != null) {
      templatesInUse.add(machine.bootstrap.configRef.name);
    }
  }

  // ---------------------------------------------------------------- what is to go

  private void leavers() {
    Set<String> wanted = new HashSet<>();
    workers().forEach(worker -> wanted.add(worker.name));
    for (MachineDeployment deployment : current.deployments()) {
      String name = label(deployment, TopologyLabels.DEPLOYMENT);
      if (name == null || !wanted.contains(name)) {
        use(deployment.getSpec().template.spec);
        leaving = true;
        if (deployment.getMetadata().getDeletionTimestamp() == null) {
          unwanted.add(
              new Unwanted(
                  "MachineDeployment",
                  deployment.getMetadata().getName(),
                  "spec.topology no longer has it"));
        }
      }
    }
    int wantedTemplates = templatesInUse.size();
    for (MachineSet set : current.sets()) {
      use(set.getSpec().template.spec);
    }
    // The templates of an old MachineSet go when it has gone.
    leaving |= templatesInUse.size() > wantedTemplates;
    for (String check : current.healthChecks()) {
      if (!checks.contains(check)) {
        unwanted.add(
            new Unwanted("MachineHealthCheck", check, "neither class nor topology asks for it"));
      }
    }
    for (ObjectNode template : current.templates()) {
      String name = template.path("metadata").path("name").asText();
      if (!templatesInUse.contains(name)) {
        unwanted.add(new Unwanted(template.path("kind").asText(), name, "nothing refers to it"));
      }
    }
  }
}
