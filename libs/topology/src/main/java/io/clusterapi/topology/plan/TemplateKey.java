package io.clusterapi.topology.plan;

import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Names a template in the API version in which a class refers to it.
 *
 * @param name empty for an inline template
 */
public record TemplateKey(String apiVersion, String kind, String name) {

  public static TemplateKey of(TemplateRef reference) {
    return new TemplateKey(reference.apiVersion, reference.kind, reference.name);
  }

  /** The template objects that a class refers to. */
  public static Set<TemplateKey> all(ClusterClassSpec spec) {
    Set<TemplateKey> keys = allWithInline(spec);
    keys.removeIf(TemplateKey::isInline);
    return keys;
  }

  public static Set<TemplateKey> allWithInline(ClusterClassSpec spec) {
    Set<TemplateKey> keys = new LinkedHashSet<>();
    keys.add(of(spec.infrastructure.source()));
    keys.add(of(spec.controlPlane.source()));
    if (spec.controlPlane.machineInfrastructure != null) {
      keys.add(of(spec.controlPlane.machineInfrastructure.source()));
    }
    if (spec.workers != null && spec.workers.machineDeployments != null) {
      spec.workers.machineDeployments.forEach(worker -> {
        keys.add(of(worker.bootstrap.source()));
        keys.add(of(worker.infrastructure.source()));
      });
    }
    keys.addAll(ofPools(spec));
    return keys;
  }

  /** The templates of the pool classes. */
  static Set<TemplateKey> ofPools(ClusterClassSpec spec) {
    Set<TemplateKey> keys = new LinkedHashSet<>();
    if (spec.workers != null && spec.workers.machinePools != null) {
      for (ClusterClassSpec.MachinePoolClass pool : spec.workers.machinePools) {
        if (needsBootstrap(pool)) {
          keys.add(of(pool.bootstrap.source()));
        }
        keys.add(of(pool.infrastructure.source()));
      }
    }
    return keys;
  }

  /**
   * The schema makes each pool class name a bootstrap template, even if the cloud boots the nodes.
   */
  static boolean needsBootstrap(ClusterClassSpec.MachinePoolClass pool) {
    return ManagedService.findBooting(pool.infrastructure.source().kind).isEmpty();
  }

  boolean isInline() {
    return name.isEmpty();
  }

  /** Names the template in a message. */
  String title() {
    return isInline() ? "inline " + kind : kind + " " + name;
  }

  /** Whether the template is in the host cluster. */
  public boolean isForeign() {
    return ForeignKinds.isForeign(apiVersion, kind);
  }

  /** The kind of the objects that are made from the template. */
  String instanceKind() {
    return kind.replaceFirst("Template$", "");
  }
}
