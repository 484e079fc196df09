package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.BootstrapEdits;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Rules for a NodeadmConfig or its template.
 *
 * @param path of the NodeadmConfig's spec in the object
 */
record NodeadmConfigRules(String path) implements Rules {
  private static final Set<String> FEATURES = Set.of("InstanceIdNodeName", "FastImagePull");

  /** The types of these lists are those of KubeadmConfig, which has these fields in addition. */
  private static final Map<String, String> OF_KUBEADM =
      new TreeMap<>(
          Map.of(
              "files",
              "contentFormat",
              "diskSetup.partitions",
              "diskLayout",
              "diskSetup.filesystems",
              "replaceFS"));

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = Trees.at(object, path);
    TemplateRules.metadata(object, problems);
    spec.path("featureGates")
        .fieldNames()
        .forEachRemaining(gate -> {
          if (!FEATURES.contains(gate)) {
            problems.invalid(
                path + ".featureGates", gate, "must be InstanceIdNodeName or FastImagePull");
          }
        });
    for (String field : List.of("kubelet.config", "containerd.baseRuntimeSpec")) {
      JsonNode value = Trees.at(spec, field);
      if (!value.isMissingNode() && !value.isObject()) {
        problems.invalid(path + "." + field, value, "must be an object");
      }
    }
    OF_KUBEADM.forEach((list, field) ->
        refuse(
            spec,
            list,
            field,
            entry -> entry.has(field),
            "not supported in a NodeadmConfig: leave it out",
            problems));
    refuse(
        spec,
        "files",
        "contentFrom",
        file -> file.has("content") && file.has("contentFrom"),
        "only one of content and contentFrom may be set",
        problems);
    refuse(
        spec,
        "users",
        "passwdFrom",
        user -> user.has("passwd") && user.has("passwdFrom"),
        "only one of passwd and passwdFrom may be set",
        problems);
    BootstrapEdits.findLate(object, existing)
        .forEach(field -> problems.forbidden(field, BootstrapEdits.TOO_LATE));
  }

  private void refuse(
      JsonNode spec,
      String list,
      String field,
      Predicate<JsonNode> wrong,
      String why,
      Problems problems) {
    JsonNode entries = Trees.at(spec, list);
    for (int i = 0; i < entries.size(); i++) {
      if (wrong.test(entries.get(i))) {
        problems.forbidden("%s.%s[%d].%s".formatted(path, list, i, field), why);
      }
    }
  }
}
