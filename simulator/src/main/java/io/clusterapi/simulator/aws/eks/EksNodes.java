package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.aws.call.Later;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.instance.InstanceStates;
import io.clusterapi.simulator.aws.instance.ScalingActivities;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps the launch template and the Auto Scaling group of each node group, and replaces outdated
 * instances one at a time. Unlike EKS, it adds none beforehand and drains none.
 */
public final class EksNodes {
  private static final ResourceType TYPE = ResourceType.EKS_NODE_GROUP;
  private static final Pattern BOUNDARY = Pattern.compile("boundary=\"?([^\"\\s]+)");
  private static final Map<String, String> EFFECTS =
      Map.of(
          "NO_SCHEDULE",
          "NoSchedule",
          "NO_EXECUTE",
          "NoExecute",
          "PREFER_NO_SCHEDULE",
          "PreferNoSchedule");

  private final Actions scaling;
  private final ScalingActivities activities;
  private final Later later;

  public EksNodes(Actions scaling, ScalingActivities activities, Later later) {
    this.scaling = scaling;
    this.activities = activities;
    this.later = later;
  }

  private static String groupName(Resource group) {
    return group.shown().at("/resources/autoScalingGroups/0/name").asText();
  }

  /** The description, with the size and the failed launches of the Auto Scaling group. */
  static ObjectNode document(Call call, Resource group) {
    ObjectNode document = group.shown().deepCopy();
    ArrayNode issues = document.putObject("health").putArray("issues");
    Optional<Resource> scalingGroup = call.find(ResourceType.SCALING_GROUP, groupName(group));
    scalingGroup.ifPresent(found ->
        document
            .withObjectProperty("scalingConfig")
            .set("desiredSize", found.shown().get("DesiredCapacity")));
    String failure =
        scalingGroup
            .map(found -> found.hidden().at("/failure/StatusMessage").asText())
            .orElse(group.secret("failure"));
    if (!failure.isEmpty()) {
      issues.add(object("code", "AsgInstanceLaunchFailures", "message", failure));
      String status = group.text("status");
      document.put(
          "status",
          Map.of("CREATING", "CREATE_FAILED", "ACTIVE", "DEGRADED", "UPDATING", "DEGRADED")
              .getOrDefault(status, status));
    }
    return document;
  }

  void schedule(Call call, String id) {
    later.after(
        call,
        Duration.ZERO,
        next -> next.find(TYPE, id).ifPresent(group -> step(next, group)),
        (next, error) ->
            next.find(TYPE, id)
                .ifPresent(group ->
                    next.transaction()
                        .put(
                            group.withHidden(
                                hidden -> hidden.put("failure", error.getMessage())))));
  }

  public void instanceChanged(Call call, Resource instance) {
    String name = ScalingActivities.groupOf(instance);
    if (!name.isEmpty()) {
      call.mentioning(TYPE, name, group -> groupName(group).equals(name))
          .forEach(group -> schedule(call, group.id()));
    }
  }

  /** Passes a finished update on to a group's instances, or to a cluster's entries and issuer. */
  public void updated(Call call, Resource target) {
    if (target.key().type().equals(TYPE.type())) {
      step(call, configure(call, target, "UpdateAutoScalingGroup"));
    } else if (target.key().type().equals(ResourceType.EKS_CLUSTER.type())) {
      EksAccessEntries.admitNodeGroups(call, target);
      EksIdentityProviders.updated(call, target);
    }
  }

  public void resume(World world) {
    world
        .everywhere(Call.CLOUD, TYPE.type())
        .forEach(group ->
            later.resume(
                group.key(),
                Duration.ZERO,
                call -> {
                  call.find(ResourceType.EKS_CLUSTER, group.text("clusterName"))
                      .ifPresent(cluster -> EksAccessEntries.admitNodeGroups(call, cluster));
                  schedule(call, group.id());
                }));
  }

  private void step(Call call, Resource group) {
    String name = groupName(group);
    Optional<Resource> scalingGroup = call.find(ResourceType.SCALING_GROUP, name);
    List<Resource> members = ScalingActivities.members(call, name);
    if (group.text("status").equals("DELETING")) {
      remove(call, group, scalingGroup, members.isEmpty());
      return;
    }
    if (scalingGroup.isEmpty()) {
      step(call, configure(call, group, "CreateAutoScalingGroup"));
      return;
    }
    boolean steady =
        members.size() == scalingGroup.get().shown().path("DesiredCapacity").asInt()
            && members.stream().allMatch(member -> InstanceStates.name(member).equals("running"));
    Optional<Resource> outdated =
        members.stream()
            .filter(member -> !member.secret("templateVersion").equals(group.secret("revision")))
            .findFirst();
    if (outdated.isPresent()) {
      call.transaction()
          .put(
              group
                  .with(shown -> shown.put("status", "UPDATING"))
                  .withHidden(hidden -> hidden.put("rolling", true)));
      if (steady) {
        activities.terminate(call, outdated.get());
      }
    } else if (steady
        && (group.text("status").equals("CREATING")
            || group.hidden().path("rolling").asBoolean())) {
      call.transaction()
          .put(
              group
                  .with(shown -> shown.put("status", "ACTIVE"))
                  .withHidden(hidden -> hidden.remove("rolling")));
    }
  }

  private void remove(Call call, Resource group, Optional<Resource> scalingGroup, boolean empty) {
    if (!empty) {
      scalingGroup
          .filter(found -> !ScalingActivities.isDeleting(found))
          .ifPresent(found ->
              callScaling(
                  call,
                  "DeleteAutoScalingGroup",
                  Map.of("AutoScalingGroupName", found.id(), "ForceDelete", "true")));
      return;
    }
    scalingGroup.ifPresent(found -> Records.delete(call, ResourceType.SCALING_GROUP, found));
    call.find(ResourceType.LAUNCH_TEMPLATE, group.secret("template"))
        .ifPresent(template -> Records.delete(call, ResourceType.LAUNCH_TEMPLATE, template));
    Records.delete(call, TYPE, group);
    EksAccessEntries.dismiss(call, group);
  }

  private void callScaling(Call call, String action, Map<String, String> parameters) {
    JsonNode unused =
        scaling
            .require(action, "autoscaling")
            .act()
            .apply(call.toEc2(action, new Parameters(parameters)));
  }

  /**
   * Writes EKS' own launch template. Only another image or template of the user is a new version.
   */
  private Resource configure(Call call, Resource group, String action) {
    String source = group.text("releaseVersion") + group.shown().path("launchTemplate");
    int revision =
        group.hidden().path("revision").asInt() + (source.equals(group.secret("source")) ? 0 : 1);
    String number = Integer.toString(revision);
    Resource template =
        call.find(ResourceType.LAUNCH_TEMPLATE, group.secret("template"))
            .orElseGet(() -> {
              String id = Ids.next(ResourceType.LAUNCH_TEMPLATE.prefix());
              return Records.createPart(
                  call,
                  ResourceType.LAUNCH_TEMPLATE,
                  id,
                  object(
                      "launchTemplateId",
                      id,
                      "launchTemplateName",
                      groupName(group),
                      "tagSet",
                      array()));
            });
    ObjectNode data = object();
    contents(call, group).forEach(data::put);
    call.transaction()
        .put(
            template.withHidden(
                hidden -> hidden.set("versions", object(number, object("data", data)))));
    JsonNode sizes = group.shown().path("scalingConfig");
    callScaling(
        call,
        action,
        Map.of(
            "AutoScalingGroupName",
            groupName(group),
            "MinSize",
            sizes.path("minSize").asText(),
            "MaxSize",
            sizes.path("maxSize").asText(),
            "DesiredCapacity",
            sizes.path("desiredSize").asText(),
            "VPCZoneIdentifier",
            items(group.shown().path("subnets"))
                .map(JsonNode::asText)
                .collect(Collectors.joining(",")),
            "LaunchTemplate.LaunchTemplateId",
            template.id(),
            "LaunchTemplate.Version",
            number));
    return call.transaction()
        .put(
            group.withHidden(hidden ->
                hidden
                    .put("template", template.id())
                    .put("revision", revision)
                    .put("source", source)));
  }

  /** The user's launch template, and what EKS adds to it. */
  private static Map<String, String> contents(Call call, Resource group) {
    Resource cluster = call.require(ResourceType.EKS_CLUSTER, group.text("clusterName"));
    JsonNode shown = group.shown();
    Map<String, String> contents = EksNodeGroups.readTemplate(call, shown.path("launchTemplate"));
    contents.put(
        "IamInstanceProfile.Arn", group.text("nodeRole").replace(":role/", ":instance-profile/"));
    contents.putIfAbsent("InstanceType", shown.at("/instanceTypes/0").asText("t3.medium"));
    if (contents.keySet().stream().noneMatch(key -> key.contains("SecurityGroupId"))) {
      contents.put("SecurityGroupId.1", EksClusters.securityGroup(cluster));
    }
    if (shown.at("/remoteAccess/ec2SshKey").isTextual()) {
      contents.put("KeyName", shown.at("/remoteAccess/ec2SshKey").asText());
    }
    if (group.text("capacityType").equals("SPOT")) {
      contents.put("InstanceMarketOptions.MarketType", "spot");
    }
    if (!contents.containsKey("ImageId")) {
      String type = group.text("amiType");
      contents.put(
          "ImageId",
          Inventory.eksImage(
                  call.region(),
                  group.text("version"),
                  type.contains("ARM") ? "arm64" : "x86_64",
                  type.endsWith("NVIDIA") ? "nvidia" : "standard")
              .orElseThrow(() -> AwsError.invalid("The region has no image of type " + type))
              .id());
      String users =
          new String(
              Base64.getDecoder().decode(contents.getOrDefault("UserData", "")),
              StandardCharsets.UTF_8);
      contents.put(
          "UserData",
          Base64.getEncoder()
              .encodeToString(
                  merge(users, EksClusters.nodeUserData(cluster, kubeletFlags(group)))
                      .getBytes(StandardCharsets.UTF_8)));
    }
    return contents;
  }

  private static List<String> kubeletFlags(Resource group) {
    List<String> flags =
        new ArrayList<>(
            List.of("--node-labels=eks.amazonaws.com/nodegroup=" + group.text("nodegroupName")));
    group
        .shown()
        .path("labels")
        .properties()
        .forEach(label ->
            flags.add("--node-labels=" + label.getKey() + "=" + label.getValue().asText()));
    items(group.shown().path("taints"))
        .forEach(taint ->
            flags.add(
                "--register-with-taints=%s=%s:%s"
                    .formatted(
                        taint.path("key").asText(),
                        taint.path("value").asText(),
                        EFFECTS.get(taint.path("effect").asText()))));
    return flags;
  }

  /** Appends the only part of EKS' user data to the parts of the user's. */
  private static String merge(String users, String own) {
    if (users.isEmpty()) {
      return own;
    }
    Matcher boundary = BOUNDARY.matcher(users);
    if (!boundary.find()) {
      throw AwsError.invalid("User data was not in the MIME multipart format.");
    }
    String line = "--" + boundary.group(1);
    String part = own.substring(own.indexOf("--//\n") + "--//".length(), own.lastIndexOf("--//--"));
    return users.replace(line + "--", line + part + line + "--");
  }
}
