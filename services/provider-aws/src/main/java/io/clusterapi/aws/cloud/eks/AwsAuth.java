package io.clusterapi.aws.cloud.eks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.aws.planning.EksWorkers;
import io.clusterapi.aws.planning.NodeadmData;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.clusterapi.workload.api.WorkloadException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Edits the ConfigMap aws-auth, which EKS and users write too. Their entries stay. */
final class AwsAuth {
  static final String NAME = "aws-auth";

  /**
   * Annotation with the ARNs that were declared, so that their entries go when the declaration
   * does.
   */
  private static final String DECLARED = "capi.clusterapi.io/declared-principals";

  private static final YAMLMapper YAML = new YAMLMapper();

  private AwsAuth() {}

  /** Lets a role register Nodes, unless it has an entry. */
  static void admitNodes(ConfigMap map, String roleArn) {
    ObjectNode entry =
        YAML.createObjectNode()
            .put("rolearn", EksWorkers.withoutPath(roleArn))
            .put("username", "system:node:{{EC2PrivateDNSName}}");
    EksWorkers.GROUPS.forEach(entry.putArray("groups")::add);
    if (findEntries(map, roleArn).isEmpty()) {
      edit(map, "mapRoles", entries -> entries.add(entry));
    }
  }

  /** Whether an entry lets the role register Nodes. */
  static boolean admitsNodes(ConfigMap map, String roleArn) {
    return findEntries(map, roleArn).stream()
        .flatMap(entry -> entry.path("groups").valueStream())
        .anyMatch(group -> group.asText().equals(EksWorkers.NODES));
  }

  private static List<JsonNode> findEntries(ConfigMap map, String roleArn) {
    String arn = EksWorkers.withoutPath(roleArn);
    return read(map, "mapRoles").stream().filter(entry -> principal(entry).equals(arn)).toList();
  }

  /** Replaces the entries that were declared before by those that are declared now. */
  static void declare(ConfigMap map, AWSManagedControlPlaneSpec.IAMAuthenticatorConfig mappings) {
    JsonNode declared = mappings == null ? YAML.createObjectNode() : Mapper.valueToTree(mappings);
    Map<String, String> annotations = map.getMetadata().getAnnotations();
    List<String> now =
        declared
            .valueStream()
            .flatMap(JsonNode::valueStream)
            .map(AwsAuth::principal)
            .sorted()
            .toList();
    List<String> before = annotations.getOrDefault(DECLARED, "").lines().toList();
    for (String list : List.of("mapRoles", "mapUsers")) {
      edit(
          map,
          list,
          entries -> {
            entries.removeIf(
                one -> now.contains(principal(one)) || before.contains(principal(one)));
            declared.path(list).forEach(entries::add);
          });
    }
    annotations.compute(DECLARED, (_, _) -> now.isEmpty() ? null : String.join("\n", now));
  }

  private static String principal(JsonNode entry) {
    return entry.path("rolearn").asText(entry.path("userarn").asText());
  }

  private static void edit(ConfigMap map, String list, Consumer<List<JsonNode>> change) {
    List<JsonNode> before = read(map, list);
    List<JsonNode> after = new ArrayList<>(before);
    change.accept(after);
    if (!after.equals(before)) {
      map.getData().put(list, NodeadmData.yaml(YAML.createArrayNode().addAll(after)));
    }
  }

  private static List<JsonNode> read(ConfigMap map, String list) {
    try {
      JsonNode entries = YAML.readTree(map.getData().getOrDefault(list, ""));
      if (entries.isArray() || entries.isMissingNode() || entries.isNull()) {
        return entries.valueStream().toList();
      }
    } catch (JsonProcessingException _) {
      // refused below
    }
    throw new WorkloadException(
        WorkloadException.Problem.OTHER,
        "The key %s in the workload cluster's ConfigMap kube-system/aws-auth is not a YAML list: correct it"
            .formatted(list));
  }
}
