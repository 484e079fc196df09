package io.clusterapi.simulator.aws.instance;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Pages;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The calls on Auto Scaling groups. {@link ScalingActivities} starts and ends their instances. */
public final class ScalingGroups {
  private static final ResourceType TYPE = ResourceType.SCALING_GROUP;
  private static final String INVALID = "ValidationError";
  private static final int PAGE = 50;

  private final ScalingActivities activities;

  public ScalingGroups(ScalingActivities activities) {
    this.activities = activities;
  }

  public void addTo(Actions actions) {
    activities.hooks().addTo(actions);
    actions
        .write("CreateAutoScalingGroup", this::create)
        .write("UpdateAutoScalingGroup", this::update)
        .write("SetDesiredCapacity", this::update)
        .read("DescribeAutoScalingGroups", this::describe)
        .read("DescribeScalingActivities", this::describeActivities)
        .write("SuspendProcesses", this::suspend)
        .write("CreateOrUpdateTags", this::tag)
        .write("DeleteTags", this::untag)
        .write("TerminateInstanceInAutoScalingGroup", this::terminate)
        .write("DeleteAutoScalingGroup", this::delete);
  }

  private ObjectNode create(Call call) {
    Parameters given = call.parameters();
    String name = given.require("AutoScalingGroupName");
    if (call.find(TYPE, name).isPresent()) {
      throw new AwsError(
          "AlreadyExists",
          "AutoScalingGroup by this name already exists - A group with the name "
              + name
              + " already exists");
    }
    List.of(
            "MinSize",
            "MaxSize",
            "VPCZoneIdentifier",
            templateParameter(given) + ".LaunchTemplateId")
        .forEach(given::require);
    Map<String, String> tags = Tags.read(given.groups("Tags"), INVALID);
    ObjectNode shown =
        object(
            "AutoScalingGroupName",
            name,
            "AutoScalingGroupARN",
            "arn:aws:autoscaling:%s:%s:autoScalingGroup:%s:autoScalingGroupName/%s"
                .formatted(call.region(), call.account(), UUID.randomUUID(), name),
            "CreatedTime",
            call.now().toString(),
            "HealthCheckType",
            "EC2",
            "DefaultCooldown",
            300,
            "NewInstancesProtectedFromScaleIn",
            false,
            "SuspendedProcesses",
            array());
    configure(call, shown);
    Resource group = Records.create(call, TYPE, name, name, shown, tags, "");
    call.transaction().put(group.withHidden(hidden -> hidden.set("tags", Tags.set(tags))));
    for (Parameters hook : given.groups("LifecycleHookSpecificationList")) {
      LifecycleHooks.put(call, call.require(TYPE, name), hook);
    }
    activities.schedule(call, name);
    return object();
  }

  private ObjectNode update(Call call) {
    Resource group = call.named(TYPE, "AutoScalingGroupName");
    if (ScalingActivities.isDeleting(group)) {
      throw new AwsError(
          "ScalingActivityInProgress", "AutoScalingGroup " + group.id() + " is pending delete.");
    }
    call.transaction().put(group.with(shown -> configure(call, shown)));
    activities.schedule(call, group.id());
    return object();
  }

  /** Takes over the settings that the call has. */
  private static void configure(Call call, ObjectNode group) {
    Parameters given = call.parameters();
    for (String field : List.of("MinSize", "MaxSize", "DefaultCooldown", "DefaultInstanceWarmup")) {
      given.number(field).ifPresent(value -> group.put(field, value));
    }
    int min = group.path("MinSize").asInt();
    int max = group.path("MaxSize").asInt();
    int capacity =
        given
            .number("DesiredCapacity")
            .orElse(Math.max(min, Math.min(max, group.path("DesiredCapacity").asInt())));
    if (min < 0 || capacity < min || capacity > max) {
      throw new AwsError(
          INVALID,
          "Desired capacity:%d must be between the specified min size:%d and max size:%d"
              .formatted(capacity, min, max));
    }
    group.put("DesiredCapacity", capacity);
    group.put(
        "NewInstancesProtectedFromScaleIn",
        given.flag(
            "NewInstancesProtectedFromScaleIn",
            group.path("NewInstancesProtectedFromScaleIn").asBoolean()));
    given
        .find("VPCZoneIdentifier")
        .ifPresent(subnets -> {
          ArrayNode zones = group.put("VPCZoneIdentifier", subnets).putArray("AvailabilityZones");
          Stream.of(subnets.split(","))
              .map(id ->
                  call.heardOf(ResourceType.SUBNET, id)
                      .orElseThrow(
                          () -> new AwsError(INVALID, "The subnet ID '" + id + "' does not exist"))
                      .text("availabilityZone"))
              .distinct()
              .forEach(zones::add);
        });
    given
        .find(templateParameter(given) + ".LaunchTemplateId")
        .ifPresent(id -> {
          String version = given.get(templateParameter(given) + ".Version", "$Default");
          Resource template =
              call.heardOf(ResourceType.LAUNCH_TEMPLATE, id)
                  .filter(found -> LaunchTemplates.contents(found, version).isPresent())
                  .orElseThrow(() ->
                      new AwsError(
                          INVALID,
                          "You must use a valid fully-formed launch template. The specified launch template with ID "
                              + id
                              + " does not exist."));
          ObjectNode reference =
              object(
                  "LaunchTemplateId",
                  id,
                  "LaunchTemplateName",
                  template.text("launchTemplateName"),
                  "Version",
                  version);
          if (given.hasGroup(MixedInstances.POLICY)) {
            MixedInstances.configure(
                given, group, reference, LaunchTemplates.contents(template, version).orElseThrow());
          } else {
            group.remove(MixedInstances.POLICY);
            group.set("LaunchTemplate", reference);
          }
        });
  }

  private static String templateParameter(Parameters given) {
    boolean mixed = given.hasGroup(MixedInstances.POLICY);
    if (mixed && given.hasGroup("LaunchTemplate")) {
      throw new AwsError(
          INVALID, "Valid requests must contain either LaunchTemplate or MixedInstancesPolicy");
    }
    return mixed ? MixedInstances.TEMPLATE : "LaunchTemplate";
  }

  private static String lifecycleState(Resource instance) {
    if (LifecycleHooks.isHeld(instance, LifecycleHooks.TERMINATING)) {
      return "Terminating:Wait";
    }
    if (ScalingActivities.isLeaving(instance)) {
      return "Terminating";
    }
    if (LifecycleHooks.isHeld(instance, LifecycleHooks.LAUNCHING)) {
      return "Pending:Wait";
    }
    return InstanceStates.name(instance).equals("pending") ? "Pending" : "InService";
  }

  private ObjectNode describe(Call call) {
    List<String> names = call.parameters().list("AutoScalingGroupNames");
    List<Resource> found =
        names.isEmpty()
            ? List.copyOf(call.list(TYPE))
            : names.stream()
                .distinct()
                .flatMap(name -> call.find(TYPE, name).stream())
                .sorted(Comparator.comparingLong(Resource::sequence))
                .toList();
    Pages page =
        Pages.of(
            found,
            Optional.of(call.parameters().number("MaxRecords").orElse(PAGE)),
            call.parameters().find("NextToken"));
    ObjectNode answer =
        object(
            "AutoScalingGroups",
            Documents.arrayOf(
                page.resources().stream().map(group -> document(call, group)).toList()));
    page.next().ifPresent(token -> answer.put("NextToken", token));
    return answer;
  }

  private static ObjectNode document(Call call, Resource group) {
    ObjectNode document = group.shown().deepCopy();
    ArrayNode tags = document.putArray("Tags");
    Tags.of(group.hidden().path("tags"))
        .forEach((key, value) ->
            tags.add(
                object(
                    "ResourceId",
                    group.id(),
                    "ResourceType",
                    TYPE.type(),
                    "Key",
                    key,
                    "Value",
                    value,
                    "PropagateAtLaunch",
                    isPropagated(group, key))));
    ArrayNode instances = document.putArray("Instances");
    for (Resource instance : ScalingActivities.members(call, group.id())) {
      instances.add(
          object(
              "InstanceId",
              instance.id(),
              "InstanceType",
              instance.text("instanceType"),
              "AvailabilityZone",
              instance.shown().at("/placement/availabilityZone"),
              "LifecycleState",
              lifecycleState(instance),
              "LaunchTemplate",
              object(
                  "LaunchTemplateId",
                  MixedInstances.template(group.shown()).path("LaunchTemplateId"),
                  "Version",
                  instance.secret("templateVersion")),
              "HealthStatus",
              "Healthy",
              "ProtectedFromScaleIn",
              ScalingActivities.isProtected(instance)));
    }
    return document;
  }

  /** Whether new instances get the group's tag. */
  static boolean isPropagated(Resource group, String key) {
    return group.hidden().path("propagated").path(key).asBoolean();
  }

  /** Only a failed launch is kept as an activity. */
  private ObjectNode describeActivities(Call call) {
    JsonNode failure = call.named(TYPE, "AutoScalingGroupName").hidden().path("failure");
    return object("Activities", failure.isMissingNode() ? array() : array(failure));
  }

  private ObjectNode suspend(Call call) {
    Resource group = call.named(TYPE, "AutoScalingGroupName");
    call.transaction()
        .put(
            group.with(shown ->
                call.parameters().list("ScalingProcesses").stream()
                    .filter(process -> !ScalingActivities.isSuspended(group, process))
                    .forEach(process ->
                        Documents.list(shown, "SuspendedProcesses")
                            .add(
                                object(
                                    "ProcessName",
                                    process,
                                    "SuspensionReason",
                                    "User suspended at " + call.now())))));
    return object();
  }

  private ObjectNode tag(Call call) {
    for (Parameters tag : call.parameters().groups("Tags")) {
      Resource group =
          call.require(TYPE, tag.require("ResourceId"))
              .withHidden(hidden ->
                  hidden
                      .withObjectProperty("propagated")
                      .put(tag.require("Key"), tag.flag("PropagateAtLaunch", false)));
      Map<String, String> tags = Tags.of(group.hidden().path("tags"));
      tags.put(tag.require("Key"), tag.get("Value", ""));
      Tags.check(tags, INVALID);
      call.transaction().put(group.withHidden(hidden -> hidden.set("tags", Tags.set(tags))));
    }
    return object();
  }

  private ObjectNode untag(Call call) {
    for (Parameters tag : call.parameters().groups("Tags")) {
      Resource group = call.require(TYPE, tag.require("ResourceId"));
      Map<String, String> tags = Tags.of(group.hidden().path("tags"));
      tags.remove(tag.require("Key"));
      call.transaction().put(group.withHidden(hidden -> hidden.set("tags", Tags.set(tags))));
    }
    return object();
  }

  private ObjectNode terminate(Call call) {
    String id = call.parameters().require("InstanceId");
    call.parameters().require("ShouldDecrementDesiredCapacity");
    Resource instance =
        call.find(ResourceType.INSTANCE, id)
            .filter(found ->
                !ScalingActivities.groupOf(found).isEmpty()
                    && !InstanceStates.name(found).equals("terminated"))
            .orElseThrow(() ->
                new AwsError(
                    INVALID,
                    "Instance Id not found - No managed instance found for instance ID: " + id));
    Resource group = call.require(TYPE, ScalingActivities.groupOf(instance));
    if (call.parameters().flag("ShouldDecrementDesiredCapacity", false)
        && !ScalingActivities.isLeaving(instance)) {
      int capacity = group.shown().path("DesiredCapacity").asInt();
      if (capacity == group.shown().path("MinSize").asInt()) {
        throw new AwsError(
            INVALID,
            "Currently, desiredSize equals minSize ("
                + capacity
                + "). Terminating instance without replacement will violate group's min size constraint.");
      }
      call.transaction().put(group.with(shown -> shown.put("DesiredCapacity", capacity - 1)));
    }
    activities.terminate(call, instance);
    return object(
        "Activity",
        ScalingActivities.activity(call, group, "Terminating EC2 instance: " + id, "InProgress"));
  }

  private ObjectNode delete(Call call) {
    Resource group = call.named(TYPE, "AutoScalingGroupName");
    if (!call.parameters().flag("ForceDelete", false)
        && !ScalingActivities.members(call, group.id()).isEmpty()) {
      throw new AwsError(
          "ResourceInUse",
          "You cannot delete an AutoScalingGroup while there are instances still in the group.");
    }
    call.transaction()
        .put(
            group.with(shown ->
                shown
                    .put("Status", "Delete in progress")
                    .put("MinSize", 0)
                    .put("MaxSize", 0)
                    .put("DesiredCapacity", 0)));
    activities.schedule(call, group.id());
    return object();
  }
}
