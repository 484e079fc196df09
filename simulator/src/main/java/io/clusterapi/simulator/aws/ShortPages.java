package io.clusterapi.simulator.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.cloud.PageCuts;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Cuts an answer into two pages, as AWS may with any list that has a token. The first page holds
 * the smaller half, so it is empty for one item.
 */
final class ShortPages {
  /** The actions that have a token in AWS's models. */
  private static final Set<String> LISTS =
      Set.of(
          "DescribeAutoScalingGroups",
          "DescribeCapacityReservations",
          "DescribeDhcpOptions",
          "DescribeEgressOnlyInternetGateways",
          "DescribeHosts",
          "DescribeImages",
          "DescribeInstanceRefreshes",
          "DescribeInstanceTypeOfferings",
          "DescribeInstanceTypes",
          "DescribeInstances",
          "DescribeInternetGateways",
          "DescribeLaunchTemplateVersions",
          "DescribeLaunchTemplates",
          "DescribeListeners",
          "DescribeLoadBalancers",
          "DescribeNatGateways",
          "DescribeNetworkInterfaces",
          "DescribeRouteTables",
          "DescribeScalingActivities",
          "DescribeSecurityGroupRules",
          "DescribeSecurityGroups",
          "DescribeSubnets",
          "DescribeTargetGroups",
          "DescribeVolumes",
          "DescribeVpcs",
          "ListAccessEntries",
          "ListAddons",
          "ListAssociatedAccessPolicies",
          "ListClusters",
          "ListFargateProfiles",
          "ListNodegroups",
          "ListObjectsV2",
          "ListPodIdentityAssociations",
          "ListSecrets",
          "ListUpdates");

  private final PageCuts<ObjectNode> cuts = new PageCuts<>();

  /** The answer's first page. */
  ObjectNode cut(Wire wire, String action, ObjectNode answer) {
    boolean paged = LISTS.contains(action) || (wire == Wire.EC2 && action.equals("DescribeTags"));
    Optional<String> list =
        answer.properties().stream()
            .filter(field -> field.getValue().isArray() && !field.getValue().isEmpty())
            .map(Map.Entry::getKey)
            .findFirst();
    if (!paged || list.isEmpty() || !cuts.isDue(wire + action)) {
      return answer;
    }
    ObjectNode first = answer.objectNode().setAll(answer);
    ObjectNode rest = answer.objectNode().setAll(answer);
    ArrayNode before = first.putArray(list.get());
    ArrayNode after = rest.putArray(list.get());
    JsonNode items = answer.get(list.get());
    items.forEach(item -> (before.size() < items.size() / 2 ? before : after).add(item));
    if (wire == Wire.S3) {
      first.put("KeyCount", before.size()).put("IsTruncated", true);
      rest.put("KeyCount", after.size());
    }
    return first.put(tokenName(wire), cuts.keep(rest));
  }

  /** The second page, if the call asks for one. */
  Optional<ObjectNode> findRest(Wire wire, Parameters parameters, ObjectNode json) {
    String token =
        switch (wire) {
          case S3 -> json.at("/Query/continuation-token").asText();
          case EKS, JSON -> json.path(tokenName(wire)).asText();
          case BALANCING, CLASSIC -> parameters.get("Marker", "");
          default -> parameters.get("NextToken", "");
        };
    Optional<ObjectNode> rest = cuts.find(token);
    if (PageCuts.isToken(token) && rest.isEmpty()) {
      throw AwsError.invalid("The pagination token has expired");
    }
    return rest;
  }

  private static String tokenName(Wire wire) {
    return switch (wire) {
      case EC2, EKS -> "nextToken";
      case BALANCING, CLASSIC -> "NextMarker";
      case S3 -> "NextContinuationToken";
      default -> "NextToken";
    };
  }
}
