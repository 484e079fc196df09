package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.List;
import java.util.Optional;

/** A HelmReleaseProxy only shows a release, so no user's spec could take effect. */
public final class HelmReleaseProxyRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    for (String label : List.of(HelmReleaseProxy.CHART_LABEL, Groups.CLUSTER_NAME_LABEL)) {
      JsonNode value = object.at("/metadata/labels").path(label);
      if (value.isMissingNode()
          || existing
              .filter(old -> !old.at("/metadata/labels").path(label).equals(value))
              .isPresent()) {
        problems.forbidden(
            "metadata.labels",
            "only the management plane creates a HelmReleaseProxy and sets its label "
                + label
                + "; create a HelmChartProxy instead");
      }
    }
    if (existing.filter(old -> !old.path("spec").equals(object.path("spec"))).isPresent()) {
      problems.forbidden("spec", "is managed by the HelmChartProxy; edit that object instead");
    }
  }
}
