package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.NewValues;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;

/**
 * Upstream's webhook for AzureClusterTemplate. It sets no default names, since they derive from the
 * cluster's name.
 */
final class AzureClusterTemplateRules implements Rules {
  private static final String SPEC = "spec.template.spec";

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    ObjectNode spec = Trees.objectAt(object, SPEC);
    if (spec != null) {
      Trees.setDefault(spec, "azureEnvironment", "AzurePublicCloud");
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    AzureClusterSpecRules.check(Trees.at(object, SPEC), SPEC, problems);
    AzureClusterSpecRules.checkNesting(Trees.at(object, SPEC), SPEC, problems);
    NewValues.refuse(
        object, existing, one -> AzureRefusals.ofCluster(Trees.at(one, SPEC), SPEC), problems);
    TemplateRules.metadata(object, problems);
    TemplateRules.immutable(object, existing, SPEC, problems);
  }
}
