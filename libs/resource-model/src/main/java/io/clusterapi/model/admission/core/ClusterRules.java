package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.UnservedKinds;
import io.clusterapi.model.admission.CertificateAnnotationRules;
import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.admission.Versions;
import java.util.Optional;

/** Upstream's webhook for Cluster, as far as it looks at the Cluster alone. */
public final class ClusterRules implements Rules {

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (object.path("spec").path("topology").isObject()) {
      Versions.prefix(object, "spec.topology.version");
    }
    // An older Cluster stays without the label, or selectors of add-ons could begin to match it.
    String name = Trees.text(object, "metadata.name");
    if (existing.map(old -> old.at("/metadata/labels").has(Groups.CLUSTER_NAME_LABEL)).orElse(true)
        && !object.at("/metadata/labels").has(Groups.CLUSTER_NAME_LABEL)
        && !name.isEmpty()
        && Names.labelValue(name).isEmpty()) {
      MachineSpecRules.putLabel(object, "metadata.labels", Groups.CLUSTER_NAME_LABEL, name);
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    CertificateAnnotationRules.checkCluster(object, problems);
    HelmChartProxyRules.checkGeneratedAdoption(object, problems);
    for (String reference : new String[] {"infrastructureRef", "controlPlaneRef"}) {
      boolean had = existing.filter(old -> old.path("spec").has(reference)).isPresent();
      if (had && !object.path("spec").has(reference)) {
        problems.forbidden("spec." + reference, "cannot be removed once set");
      }
      JsonNode named = object.path("spec").path(reference);
      if (!ForeignKinds.areBridged()
          && existing.filter(old -> old.path("spec").path(reference).equals(named)).isEmpty()) {
        UnservedKinds.refusal(named.path("apiGroup").asText(), named.path("kind").asText())
            .ifPresent(refusal -> problems.forbidden("spec." + reference, refusal));
      }
    }
    if (object.has("spec")
        && !object.path("spec").has("infrastructureRef")
        && !object.path("spec").has("controlPlaneRef")
        && !object.path("spec").has("topology")) {
      problems.forbidden(
          "spec", "topology, infrastructureRef or controlPlaneRef must be set, found none");
    }
    TopologyRules.validate(object, existing, problems);
    existing.ifPresent(old -> RunningNetwork.of(old).checkEdit(object, old, problems));
    for (String range : new String[] {"pods", "services"}) {
      String path = "spec.clusterNetwork." + range + ".cidrBlocks";
      Cidrs.checkAll(Trees.at(object, path), path, problems);
    }
  }
}
