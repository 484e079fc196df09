package io.clusterapi.simulator.aws.account;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Strictness;
import io.clusterapi.simulator.cloud.Strictness.Trait;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** IAM: the roles that every simulated account has, and OIDC providers. */
public final class Iam {
  private static final String SUFFIX = ".cluster-api-provider-aws.sigs.k8s.io";
  private static final List<String> ROLES =
      Stream.of(
              "control-plane",
              "controllers",
              "nodes",
              "eks-controlplane",
              "eks-nodegroup",
              "eks-fargate")
          .map(name -> name + SUFFIX)
          .toList();

  private final Faults faults;

  public Iam(Faults faults) {
    this.faults = faults;
  }

  public void addTo(Actions actions) {
    new IamRoles().addTo(actions);
    actions
        .read("GetRole", this::describeRole)
        .read("GetInstanceProfile", this::profile)
        .write("CreateOpenIDConnectProvider", this::createProvider)
        .read("GetOpenIDConnectProvider", call -> provider(call).shown())
        .write("TagOpenIDConnectProvider", call -> tag(call, provider(call)))
        .write("UntagOpenIDConnectProvider", call -> tag(call, provider(call)))
        .write("DeleteOpenIDConnectProvider", this::deleteProvider);
  }

  /** The role of an instance profile has the profile's name. */
  public static String roleArn(String account, String name) {
    return "arn:aws:iam::" + account + ":role/" + name;
  }

  /** Whether the caller's account has this role. */
  public static boolean isRole(Call call, String arn) {
    return ROLES.stream().anyMatch(name -> roleArn(call.account(), name).equals(arn))
        || IamRoles.find(call, arn.replaceFirst(".*/", ""))
            .filter(role -> role.text("Arn").equals(arn))
            .isPresent();
  }

  /** Whether EKS Pod Identity may assume a role. Of clusterawsadm's roles, it may assume one. */
  public static boolean trustsPods(Call call, String arn) {
    return arn.equals(roleArn(call.account(), "controllers" + SUFFIX))
        || IamRoles.find(call, arn.replaceFirst(".*/", ""))
            .filter(
                role -> role.text("AssumeRolePolicyDocument").contains("pods.eks.amazonaws.com"))
            .isPresent();
  }

  private ObjectNode describeRole(Call call) {
    return object(
        "Role",
        IamRoles.find(call, call.parameters().require("RoleName"))
            .map(Resource::shown)
            .orElseGet(() -> role(call, require(call, "RoleName", existingRoles()))));
  }

  private List<String> existingRoles() {
    boolean all = !faults.strictness().has(Trait.DEFAULT_IAM_STACK);
    return ROLES.stream()
        .filter(name -> all || !name.matches("eks-(nodegroup|fargate)\\..*"))
        .toList();
  }

  /** Whether a principal is a node role that lacks the provider's permissions. */
  static boolean isLimitedToNodes(String arn, Strictness account) {
    String name = arn.replaceFirst(".*/", "");
    return name.equals("nodes" + SUFFIX)
        || name.equals("eks-nodegroup" + SUFFIX)
        || (name.equals("control-plane" + SUFFIX) && !account.has(Trait.DEFAULT_IAM_STACK));
  }

  private static String require(Call call, String parameter, List<String> known) {
    String name = call.parameters().require(parameter);
    if (!known.contains(name)) {
      throw new AwsError(404, "NoSuchEntity", parameter + " " + name + " cannot be found.");
    }
    return name;
  }

  private static ObjectNode role(Call call, String name) {
    return object("Path", "/", "RoleName", name, "Arn", roleArn(call.account(), name));
  }

  private ObjectNode profile(Call call) {
    String name = require(call, "InstanceProfileName", Inventory.instanceProfiles());
    return object(
        "InstanceProfile",
        object("Path", "/", "InstanceProfileName", name, "Roles", array(role(call, name))));
  }

  private ObjectNode createProvider(Call call) {
    String url = call.parameters().require("Url");
    if (!url.startsWith("https://")) {
      throw new AwsError("ValidationError", "The URL must begin with https://");
    }
    String issuer = url.substring("https://".length());
    String arn = "arn:aws:iam::" + call.account() + ":oidc-provider/" + issuer;
    if (call.find(ResourceType.OIDC_PROVIDER, arn).isPresent()) {
      throw new AwsError(
          409, "EntityAlreadyExists", "Provider with url " + url + " already exists.");
    }
    Map<String, String> tags = Tags.read(call.parameters().groups("Tags.member"), "InvalidInput");
    ObjectNode shown =
        object(
            "Url",
            issuer,
            "ClientIDList",
            call.parameters().list("ClientIDList.member"),
            "Tags",
            Tags.set(tags, "Key", "Value"));
    call.transaction()
        .put(
            Records.create(call, ResourceType.OIDC_PROVIDER, arn, shown, tags)
                .withHidden(hidden -> hidden.set("tags", Tags.set(tags))));
    return object("OpenIDConnectProviderArn", arn);
  }

  private static Resource provider(Call call) {
    return call.named(ResourceType.OIDC_PROVIDER, "OpenIDConnectProviderArn");
  }

  private ObjectNode deleteProvider(Call call) {
    Records.delete(call, ResourceType.OIDC_PROVIDER, provider(call));
    return object();
  }

  /** Adds the call's Tags, and removes its TagKeys. */
  static ObjectNode tag(Call call, Resource resource) {
    Map<String, String> tags = Tags.of(resource.shown().path("Tags"), "Key", "Value");
    tags.putAll(Tags.read(call.parameters().groups("Tags"), "InvalidInput"));
    call.parameters().list("TagKeys").forEach(tags::remove);
    Tags.check(tags, "LimitExceeded");
    call.transaction()
        .put(resource.with(shown -> shown.set("Tags", Tags.set(tags, "Key", "Value"))));
    return object();
  }
}
