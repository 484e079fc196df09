package io.clusterapi.simulator.aws.account;

import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The roles that callers make, and their attached policies. Only AWS' own policies exist. */
public final class IamRoles {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final ResourceType TYPE = ResourceType.IAM_ROLE;
  private static final int MOST_POLICIES = 10;

  void addTo(Actions actions) {
    actions
        .write("CreateRole", this::create)
        .write("TagRole", call -> Iam.tag(call, require(call)))
        .write("UntagRole", call -> Iam.tag(call, require(call)))
        .read(
            "ListAttachedRolePolicies",
            call -> object("AttachedPolicies", policies(require(call)), "IsTruncated", false))
        .write("AttachRolePolicy", this::attach)
        .write("DetachRolePolicy", this::detach)
        .write("DeleteRole", this::delete);
  }

  public static Optional<Resource> find(Call call, String name) {
    return call.find(TYPE, name);
  }

  private static Resource require(Call call) {
    return call.named(TYPE, "RoleName");
  }

  private static List<JsonNode> policies(Resource role) {
    return items(role.hidden().path("policies")).toList();
  }

  private ObjectNode create(Call call) {
    String name = call.parameters().require("RoleName");
    if (!name.matches("[\\w+=,.@-]{1,64}")) {
      throw new AwsError("ValidationError", "The specified value for roleName is invalid.");
    }
    try {
      JSON.readTree(call.parameters().require("AssumeRolePolicyDocument"));
    } catch (JsonProcessingException _) {
      throw new AwsError("MalformedPolicyDocument", "The trust policy is no JSON");
    }
    String arn = Iam.roleArn(call.account(), name);
    if (Iam.isRole(call, arn)) {
      throw new AwsError(409, "EntityAlreadyExists", "Role with name " + name + " already exists.");
    }
    Map<String, String> tags = Tags.read(call.parameters().groups("Tags"), "InvalidInput");
    ObjectNode shown =
        object(
            "Path",
            "/",
            "RoleName",
            name,
            "Arn",
            arn,
            "AssumeRolePolicyDocument",
            URLEncoder.encode(
                call.parameters().require("AssumeRolePolicyDocument"), StandardCharsets.UTF_8),
            "Tags",
            Tags.set(tags, "Key", "Value"));
    call.transaction()
        .put(
            Records.create(call, TYPE, name, shown, tags)
                .withHidden(hidden -> hidden.set("tags", Tags.set(tags))));
    return object("Role", shown);
  }

  private ObjectNode attach(Call call) {
    Resource role = require(call);
    String policy = call.parameters().require("PolicyArn");
    if (!policy.matches("arn(:[^:]*){4}:.+")) {
      throw new AwsError("ValidationError", policy + " is no ARN");
    }
    if (!policy.startsWith("arn:aws:iam::aws:policy/")) {
      throw new AwsError(
          404, "NoSuchEntity", "Policy " + policy + " does not exist or is not attachable.");
    }
    if (!has(role, policy)) {
      if (policies(role).size() == MOST_POLICIES) {
        throw new AwsError(
            409, "LimitExceeded", "Cannot exceed quota for PoliciesPerRole: " + MOST_POLICIES);
      }
      call.transaction()
          .put(
              role.withHidden(
                  hidden -> Documents.list(hidden, "policies").add(object("PolicyArn", policy))));
    }
    return object();
  }

  private ObjectNode detach(Call call) {
    Resource role = require(call);
    String policy = call.parameters().require("PolicyArn");
    if (!has(role, policy)) {
      throw new AwsError(404, "NoSuchEntity", "Policy " + policy + " was not found.");
    }
    call.transaction()
        .put(
            role.withHidden(hidden ->
                Documents.removeWhere(Documents.list(hidden, "policies"), "PolicyArn", policy)));
    return object();
  }

  private static boolean has(Resource role, String policy) {
    return Documents.anyWhere(role.hidden().path("policies"), "PolicyArn", policy);
  }

  private ObjectNode delete(Call call) {
    Resource role = require(call);
    if (!policies(role).isEmpty()) {
      throw new AwsError(
          409, "DeleteConflict", "Cannot delete entity, must detach all policies first.");
    }
    if (!call.list(
            ResourceType.EKS_NODE_GROUP, group -> group.text("nodeRole").equals(role.text("Arn")))
        .isEmpty()) {
      throw new AwsError(
          409,
          "DeleteConflict",
          "Cannot delete entity, must remove roles from instance profile first.");
    }
    Records.delete(call, TYPE, role);
    return object();
  }
}
