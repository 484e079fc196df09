package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.util.function.Consumer;

/** EKS access entries and their policies. */
public final class EksAccessEntries {
  public void addTo(Actions actions) {
    actions
        .write("CreateAccessEntry", this::create)
        .read("DescribeAccessEntry", call -> object("accessEntry", require(call).shown()))
        .read(
            "ListAccessEntries",
            call ->
                object(
                    "accessEntries",
                    EksClusters.children(call, ResourceType.EKS_ACCESS_ENTRY, cluster(call))
                        .stream()
                        .map(entry -> entry.text("principalArn"))
                        .toList()))
        .write("UpdateAccessEntry", this::update)
        .write("DeleteAccessEntry", this::delete)
        .write("AssociateAccessPolicy", this::associate)
        .write("DisassociateAccessPolicy", call -> editPolicies(call, _ -> {}))
        .read(
            "ListAssociatedAccessPolicies",
            call ->
                object(
                    "associatedAccessPolicies",
                    items(require(call).hidden().path("policies")).toList()));
  }

  /** Gives the role of each node group an entry, if the cluster's mode has entries. */
  static void admitNodeGroups(Call call, Resource cluster) {
    if (!hasEntries(cluster)) {
      return;
    }
    for (Resource group : EksClusters.children(call, ResourceType.EKS_NODE_GROUP, cluster.id())) {
      String id = cluster.id() + "/" + group.text("nodeRole");
      if (call.find(ResourceType.EKS_ACCESS_ENTRY, id).isEmpty()) {
        Records.createPart(
            call,
            ResourceType.EKS_ACCESS_ENTRY,
            id,
            describe(call, cluster.id(), group.text("nodeRole"), "EC2_LINUX"));
      }
    }
  }

  /** Deletes the entry of a deleted group's role, unless another node group has that role. */
  static void dismiss(Call call, Resource deleted) {
    String cluster = deleted.text("clusterName");
    String role = deleted.text("nodeRole");
    if (EksClusters.children(call, ResourceType.EKS_NODE_GROUP, cluster).stream()
        .noneMatch(group -> group.text("nodeRole").equals(role))) {
      call.find(ResourceType.EKS_ACCESS_ENTRY, cluster + "/" + role)
          .ifPresent(entry -> Records.delete(call, ResourceType.EKS_ACCESS_ENTRY, entry));
    }
  }

  private static boolean hasEntries(Resource cluster) {
    return !cluster.shown().at("/accessConfig/authenticationMode").asText().equals("CONFIG_MAP");
  }

  private static ObjectNode describe(Call call, String cluster, String principal, String type) {
    return object(
        "clusterName",
        cluster,
        "principalArn",
        principal,
        "type",
        type,
        "username",
        principal,
        "accessEntryArn",
        EksClusters.arn(call, "access-entry/" + cluster + "/" + Ids.hex(16)));
  }

  private static String cluster(Call call) {
    Resource cluster = EksClusters.requireRunning(call);
    if (!hasEntries(cluster)) {
      throw new AwsError(
          "InvalidRequestException",
          "The cluster's authentication mode must be set to one of [API, API_AND_CONFIG_MAP] to perform this operation.");
    }
    return cluster.id();
  }

  private static String id(Call call) {
    return cluster(call) + "/" + call.json().path("principalArn").asText();
  }

  private static Resource require(Call call) {
    return call.require(ResourceType.EKS_ACCESS_ENTRY, id(call));
  }

  private static ObjectNode readUser(Call call, String type) {
    ObjectNode user = call.json().deepCopy().retain("username", "kubernetesGroups");
    if (items(user.path("kubernetesGroups"))
        .anyMatch(group -> group.asText().startsWith("system:"))) {
      throw EksProtocol.invalid("The kubernetes group name cannot start with system:");
    }
    if (!type.equals("STANDARD")
        && (user.has("username") || !user.path("kubernetesGroups").isEmpty())) {
      throw EksProtocol.invalid(
          "An access entry of the type " + type + " takes no username and no groups");
    }
    return user;
  }

  private ObjectNode create(Call call) {
    String principal = call.json().path("principalArn").asText();
    if (!principal.matches("arn:aws:iam::\\d{12}:(role|user)/.+")) {
      throw EksProtocol.invalid("The specified principalArn is invalid: " + principal);
    }
    String type = call.json().path("type").asText("STANDARD");
    ObjectNode shown = describe(call, cluster(call), principal, type).setAll(readUser(call, type));
    return object(
        "accessEntry",
        EksClusters.findRepeated(call, ResourceType.EKS_ACCESS_ENTRY, id(call))
            .orElseGet(() ->
                EksClusters.createTagged(call, ResourceType.EKS_ACCESS_ENTRY, id(call), shown))
            .shown());
  }

  private ObjectNode update(Call call) {
    Resource entry = require(call);
    return object(
        "accessEntry",
        call.transaction()
            .put(entry.with(shown -> shown.setAll(readUser(call, entry.text("type")))))
            .shown());
  }

  private ObjectNode delete(Call call) {
    Records.delete(call, ResourceType.EKS_ACCESS_ENTRY, require(call));
    return object();
  }

  private ObjectNode associate(Call call) {
    if (!call.json()
        .path("policyArn")
        .asText()
        .startsWith("arn:aws:eks::aws:cluster-access-policy/")) {
      throw EksProtocol.invalid("The policyArn parameter format is not valid");
    }
    return editPolicies(
        call, policies -> policies.add(call.json().deepCopy().retain("policyArn", "accessScope")));
  }

  /** Takes the call's policy off the entry, and then lets the caller add it. */
  private static ObjectNode editPolicies(Call call, Consumer<ArrayNode> add) {
    call.transaction()
        .put(
            require(call)
                .withHidden(hidden -> {
                  Documents.removeWhere(
                      Documents.list(hidden, "policies"),
                      "policyArn",
                      call.json().path("policyArn").asText());
                  add.accept(Documents.list(hidden, "policies"));
                }));
    return object();
  }
}
