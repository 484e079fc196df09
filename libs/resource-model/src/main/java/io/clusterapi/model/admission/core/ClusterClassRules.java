package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.NameTemplate;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.UnservedKinds;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.admission.Versions;
import io.clusterapi.model.core.InlineTemplate;
import io.clusterapi.model.core.WorkerKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.semver4j.Semver;

/**
 * Upstream's webhook for ClusterClass, as far as it looks at the class alone. Schemas of variables
 * and templates of patches are checked where they are evaluated, in cluster-svc.
 */
public final class ClusterClassRules implements Rules {

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = object.path("spec");
    templates(spec, problems);
    naming(spec, "infrastructure", Set.of(), problems);
    naming(spec, "controlPlane", Set.of(), problems);
    String controlPlane = "spec.controlPlane";
    TopologyRules.machines(spec.path("controlPlane"), controlPlane, true, problems);
    for (WorkerKind kind : WorkerKind.values()) {
      JsonNode workers = kind.entries(spec);
      for (int i = 0; i < workers.size(); i++) {
        String path = "spec." + kind.path() + "[" + i + "]";
        TopologyRules.machines(workers.get(i), path, false, problems);
        name(
            Trees.text(workers.get(i), "naming.template"),
            path + ".naming.template",
            Set.of(kind.field() + ".topologyName"),
            problems);
      }
    }
    unique(spec.path("variables"), "spec.variables", problems);
    unique(spec.path("patches"), "spec.patches", problems);
    versions(spec.path("kubernetesVersions"), problems);
    PatchRules.check(spec, problems);
    PatchRules.checkHandler(
        spec.at("/upgrade/external"),
        "spec.upgrade.external",
        "generateUpgradePlanExtension",
        problems);
    existing.ifPresent(old -> sameKinds(old.path("spec"), spec, problems));
  }

  private static void templates(JsonNode spec, Problems problems) {
    String infrastructure = Groups.INFRASTRUCTURE;
    JsonNode controlPlane = spec.path("controlPlane");
    template(
        spec.path("infrastructure"),
        "spec.infrastructure",
        infrastructure,
        "ClusterTemplate",
        problems);
    template(controlPlane, "spec.controlPlane", Groups.CONTROL_PLANE, "Template", problems);
    if (controlPlane.has("machineInfrastructure")) {
      template(
          controlPlane.path("machineInfrastructure"),
          "spec.controlPlane.machineInfrastructure",
          infrastructure,
          "MachineTemplate",
          problems);
      requireKnownContract(controlPlane.path("template"), problems);
    } else if (hasMachines(InlineTemplate.sourceOf(controlPlane))) {
      problems.required(
          "spec.controlPlane.machineInfrastructure",
          "the control plane needs an infrastructure machine template");
    } else if (controlPlane.has("healthCheck")) {
      problems.forbidden(
          "spec.controlPlane.healthCheck",
          "this kind of control plane has no Machines, so a health check does not apply; remove this field");
    }
    for (WorkerKind kind : WorkerKind.values()) {
      workerTemplates(kind, kind.entries(spec), problems);
    }
  }

  /** The bridge tells the contract, and so the form of machineTemplate, only with an object. */
  private static void requireKnownContract(JsonNode inline, Problems problems) {
    if (inline.isObject() && ForeignKinds.areBridged() && ForeignKinds.isForeign(inline)) {
      problems.forbidden(
          "spec.controlPlane.template",
          "an inline template is not supported for a foreign (third-party) control plane that has"
              + " Machines: create the template in the host cluster, where that provider runs, and use templateRef");
    }
  }

  private static void workerTemplates(WorkerKind kind, JsonNode workers, Problems problems) {
    for (int i = 0; i < workers.size(); i++) {
      JsonNode bootstrap = workers.get(i).path("bootstrap");
      JsonNode hosts = workers.get(i).path("infrastructure");
      String path = "spec." + kind.path() + "[" + i + "]";
      Optional<ManagedService> booting = ManagedService.findBooting(kindOf(hosts));
      if (booting.isEmpty()) {
        template(bootstrap, path + ".bootstrap", Groups.BOOTSTRAP, "Template", problems);
      } else if (hasOneTemplate(bootstrap, path + ".bootstrap", problems)
          && bootstrap.has("templateRef")
          && Kinds.find(Groups.BOOTSTRAP, kindOf(bootstrap)).isEmpty()) {
        problems.warn(
            ("%1$s.bootstrap.templateRef: the referenced %3$s is not used and need not exist, because"
                    + " %2$s bootstraps these nodes itself")
                .formatted(path, booting.get().name(), kindOf(bootstrap)));
      }
      template(
          hosts, path + ".infrastructure", Groups.INFRASTRUCTURE, kind.templateEnding(), problems);
    }
  }

  private static String kindOf(JsonNode holder) {
    return InlineTemplate.sourceOf(holder).path("kind").asText();
  }

  /**
   * By Cluster API's contract, a control plane with Machines has fields in {@code
   * spec.machineTemplate}.
   */
  private static boolean hasMachines(JsonNode templateRef) {
    String kind = templateRef.path("kind").asText().replaceFirst("Template$", "");
    return Kinds.findByApiVersion(templateRef.path("apiVersion").asText(), kind)
        .map(found ->
            Schemas.of(found)
                .document()
                .at("/properties/spec/properties/machineTemplate")
                .has("properties"))
        .orElse(false);
  }

  private static void template(
      JsonNode holder, String path, String group, String ending, Problems problems) {
    if (hasOneTemplate(holder, path, problems)) {
      String field = InlineTemplate.fieldOf(holder);
      reference(holder.path(field), path + "." + field, group, ending, problems);
    }
  }

  private static boolean hasOneTemplate(JsonNode holder, String path, Problems problems) {
    if (holder.has("template") && holder.has("templateRef")) {
      problems.forbidden(
          path + ".template", "cannot be set together with templateRef; remove one of them");
    } else if (!holder.has("template") && !holder.has("templateRef") && holder.isObject()) {
      problems.required(path + ".templateRef", "one of templateRef and template must be set");
    }
    return holder.has("template") != holder.has("templateRef");
  }

  private static void reference(
      JsonNode reference, String path, String group, String ending, Problems problems) {
    String apiVersion = reference.path("apiVersion").asText();
    String kind = reference.path("kind").asText();
    Optional<Kind> found = Kinds.findByApiVersion(apiVersion, kind);
    if (ForeignKinds.areBridged() && ForeignKinds.isForeign(apiVersion, kind)) {
      foreignReference(apiVersion, kind, path, group, ending, problems);
    } else if (found.isEmpty()) {
      problems.invalid(
          path,
          apiVersion + " " + kind,
          UnservedKinds.refusal(apiVersion, kind)
              .orElse("must be a kind that the management API serves; see kubectl api-resources"));
    } else if (!roleOf(found.get()).equals(group) || !kind.endsWith(ending)) {
      problems.invalid(
          path + ".kind",
          kind,
          "must be a kind in the API group " + group + " that ends in " + ending);
    }
  }

  /** A managed control plane counts as a kind of the control planes' group. */
  private static String roleOf(Kind kind) {
    return ManagedService.of(kind.kind()).isPresent() ? Groups.CONTROL_PLANE : kind.group();
  }

  /** A provider may have a group of its own, but a topology knows a control plane by its group. */
  private static void foreignReference(
      String apiVersion, String kind, String path, String group, String ending, Problems problems) {
    if (path.startsWith("spec." + WorkerKind.POOL.path())) {
      problems.invalid(
          path + ".kind",
          kind,
          "is a kind of a foreign (third-party) provider, which MachinePools do not support;"
              + " define this worker class under spec.workers.machineDeployments instead");
    } else if (!kind.endsWith(ending)) {
      problems.invalid(path + ".kind", kind, "must end in " + ending);
    } else if (apiVersion.startsWith(Groups.CONTROL_PLANE + "/")
        != group.equals(Groups.CONTROL_PLANE)) {
      problems.invalid(
          path + ".apiVersion",
          apiVersion,
          "must be in the API group "
              + Groups.CONTROL_PLANE
              + " for a control plane template, and in a different API group for any other template");
    }
  }

  private static void naming(
      JsonNode spec, String holder, Set<String> variables, Problems problems) {
    name(
        Trees.text(spec, holder + ".naming.template"),
        "spec." + holder + ".naming.template",
        variables,
        problems);
  }

  /** Checks a template of names by rendering a sample. */
  private static void name(String template, String path, Set<String> more, Problems problems) {
    if (template.isEmpty()) {
      return;
    }
    Set<String> variables = new HashSet<>(more);
    variables.addAll(List.of("cluster.name", "random"));
    try {
      NameTemplate parsed = NameTemplate.parse(template, variables);
      if (!parsed.uses("cluster.name") && !parsed.uses("random")) {
        problems.invalid(
            path,
            template,
            "must contain {{ .cluster.name }} or {{ .random }}, or names would collide");
      }
      Map<String, String> sample =
          new HashMap<>(Map.of("cluster.name", "cluster", "random", "x5x5x"));
      more.forEach(variable -> sample.put(variable, "workers"));
      Names.dnsSubdomain(parsed.render(sample))
          .ifPresent(
              why -> problems.invalid(path, template, "names generated from this template " + why));
    } catch (IllegalArgumentException e) {
      problems.invalid(path, template, e.getMessage());
    }
  }

  private static void unique(JsonNode list, String path, Problems problems) {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < list.size(); i++) {
      String name = list.get(i).path("name").asText();
      if (!names.add(name)) {
        problems.invalid(path + "[" + i + "].name", name, "is used twice; choose another name");
      }
    }
  }

  /** Upgrades walk through the list: it has to rise and to have every minor version. */
  private static void versions(JsonNode versions, Problems problems) {
    Semver last = null;
    for (int i = 0; i < versions.size(); i++) {
      String path = "spec.kubernetesVersions[" + i + "]";
      Semver version = Versions.parse(versions.get(i).asText());
      if (version == null) {
        problems.invalid(
            path, versions.get(i), "must be 'v' and a semantic version, such as v1.33.1");
        return;
      }
      if (last != null && version.compareTo(last) <= 0 && !version.isEquivalentTo(last)) {
        problems.invalid(path, versions.get(i), "must be greater than v" + last);
      } else if (last != null && version.getMinor() > last.getMinor() + 1) {
        problems.invalid(
            path,
            versions.get(i),
            "skips the minor version after v"
                + last
                + "; upgrades must go through every minor version");
      }
      last = version;
    }
  }

  /** Clusters of the class keep their objects; those cannot become objects of another kind. */
  private static void sameKinds(JsonNode old, JsonNode spec, Problems problems) {
    for (String holder : new String[] {"infrastructure", "controlPlane"}) {
      String before = kindOf(old.path(holder));
      if (!before.equals(kindOf(spec.path(holder)))) {
        problems.forbidden(
            "spec." + holder + "." + InlineTemplate.fieldOf(spec.path(holder)) + ".kind",
            "cannot change; stored is " + before);
      }
    }
  }
}
