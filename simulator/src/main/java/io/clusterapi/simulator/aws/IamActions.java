package io.clusterapi.simulator.aws;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.aws.balancer.ClassicLoadBalancers;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Caller;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.cloud.Strictness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The actions of IAM that a call needs: its own, and those that AWS takes in the caller's name. */
final class IamActions {
  private static final String PASS_ROLE = "iam:PassRole";

  /** The account counts as new, so it has no service-linked role yet. */
  private static final String LINK_ROLE = "iam:CreateServiceLinkedRole";

  private static final Map<String, String> OTHER_NAMES = Map.of("ListObjectsV2", "ListBucket");

  /** By service, the action that a creation with tags needs. */
  private static final Map<String, String> TAGGING =
      Map.of(
          "ec2", "CreateTags",
          "elasticloadbalancing", "AddTags",
          "autoscaling", "CreateOrUpdateTags",
          "secretsmanager", "TagResource",
          "ssm", "AddTagsToResource",
          "eks", "TagResource");

  private static final Map<String, List<String>> INDIRECT =
      Map.of(
          "CreateLoadBalancer",
          List.of(LINK_ROLE, "ec2:DescribeAccountAttributes", "ec2:DescribeInternetGateways"),
          "CreateAutoScalingGroup",
          List.of(LINK_ROLE, PASS_ROLE, "ec2:RunInstances"),
          "CreateCluster",
          List.of(LINK_ROLE, PASS_ROLE),
          "CreateNodegroup",
          List.of(
              LINK_ROLE,
              PASS_ROLE,
              "iam:GetRole",
              "iam:ListAttachedRolePolicies",
              "ec2:DescribeSubnets"),
          "CreatePodIdentityAssociation",
          List.of(PASS_ROLE, "iam:GetRole"),
          "UpdatePodIdentityAssociation",
          List.of(PASS_ROLE, "iam:GetRole"),
          "CreateFargateProfile",
          List.of(LINK_ROLE, PASS_ROLE));

  private static final Set<String> CREATING =
      Set.of("RunInstances", "AllocateAddress", "PutParameter");

  private IamActions() {}

  /**
   * Refuses a call that the caller's policy does not allow.
   *
   * @param json null for a query call
   */
  static void check(
      Strictness policy, Caller caller, String action, Parameters parameters, JsonNode json) {
    String service = caller.service().replace(ClassicLoadBalancers.SERVICE, "elasticloadbalancing");
    for (String needed : needed(service, action, parameters, json)) {
      if (!policy.allows(needed)) {
        throw refusal(service, caller, needed);
      }
    }
  }

  private static List<String> needed(
      String service, String action, Parameters parameters, JsonNode json) {
    List<String> all = new ArrayList<>();
    if (!action.equals("GetCallerIdentity")) {
      all.add(service + ":" + OTHER_NAMES.getOrDefault(action, action));
    }
    all.addAll(INDIRECT.getOrDefault(action, List.of()));
    boolean tags =
        json == null
            ? parameters.hasGroup("TagSpecification") || !parameters.groups("Tags").isEmpty()
            : !json.path("Tags").isEmpty() || !json.path("tags").isEmpty();
    if (tags && (action.startsWith("Create") || CREATING.contains(action))) {
      // IAM has an action for each kind: TagRole, TagOpenIDConnectProvider.
      all.add(service + ":" + TAGGING.getOrDefault(service, action.replace("Create", "Tag")));
    }
    if (parameters.hasGroup("IamInstanceProfile")
        || (json != null && json.has("serviceAccountRoleArn"))) {
      all.add(PASS_ROLE);
    }
    return all;
  }

  private static AwsError refusal(String service, Caller caller, String action) {
    String user =
        caller.sessionArn().isEmpty()
            ? "arn:aws:iam::" + caller.account() + ":user/simulated"
            : caller.sessionArn();
    String reason =
        "User: %s is not authorized to perform: %s because no identity-based policy allows the %s action"
            .formatted(user, action, action);
    return switch (Wire.of(service)) {
      case EC2 ->
          new AwsError(
              403,
              "UnauthorizedOperation",
              "You are not authorized to perform this operation. " + reason);
      case JSON -> new AwsError(400, "AccessDeniedException", reason);
      case EKS -> new AwsError(403, "AccessDeniedException", reason);
      default -> new AwsError(403, "AccessDenied", reason);
    };
  }
}
