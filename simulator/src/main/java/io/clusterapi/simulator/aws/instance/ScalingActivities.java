package io.clusterapi.simulator.aws.instance;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Later;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.ResourceKey;
import io.clusterapi.simulator.cloud.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Brings each Auto Scaling group to its capacity: launches instances, and ends stopped and surplus
 * ones.
 */
public final class ScalingActivities {
  private static final String GROUP_TAG = "aws:autoscaling:groupName";
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final InstanceLaunch launch;
  private final InstanceStates states;
  private final Later later;
  private final LifecycleHooks hooks;

  /** The groups whose failed launch will be tried again. */
  private final Set<ResourceKey> retrying = ConcurrentHashMap.newKeySet();

  public ScalingActivities(InstanceLaunch launch, InstanceStates states, Later later) {
    this.launch = launch;
    this.states = states;
    this.later = later;
    this.hooks = new LifecycleHooks(states, later);
  }

  LifecycleHooks hooks() {
    return hooks;
  }

  /** Empty for an instance outside groups. */
  public static String groupOf(Resource instance) {
    return instance.hidden().path("group").asText();
  }

  public static List<Resource> members(Call call, String group) {
    return call.mentioning(
        ResourceType.INSTANCE,
        group,
        instance ->
            groupOf(instance).equals(group) && !InstanceStates.name(instance).equals("terminated"));
  }

  static boolean isLeaving(Resource instance) {
    return InstanceStates.name(instance).equals("shutting-down")
        || LifecycleHooks.isHeld(instance, LifecycleHooks.TERMINATING);
  }

  static boolean isProtected(Resource instance) {
    return instance.hidden().path("protectedFromScaleIn").asBoolean();
  }

  public static boolean isDeleting(Resource group) {
    return group.shown().has("Status");
  }

  static boolean isSuspended(Resource group, String process) {
    return group
        .shown()
        .path("SuspendedProcesses")
        .findValuesAsText("ProcessName")
        .contains(process);
  }

  static ObjectNode activity(Call call, Resource group, String description, String status) {
    return object(
        "ActivityId",
        UUID.randomUUID().toString(),
        "AutoScalingGroupName",
        group.id(),
        "Description",
        description,
        "Cause",
        description,
        "StartTime",
        call.now().toString(),
        "StatusCode",
        status);
  }

  /** Scales the group after this call. */
  void schedule(Call call, String group) {
    later.after(call, Duration.ZERO, next -> scale(next, group));
  }

  public void instanceChanged(Call call, Resource instance) {
    if (!groupOf(instance).isEmpty()) {
      schedule(call, groupOf(instance));
    }
  }

  public void terminate(Call call, Resource instance) {
    Resource group = call.find(ResourceType.SCALING_GROUP, groupOf(instance)).orElse(null);
    if (group == null || isDeleting(group)) {
      hooks.end(call, instance);
    } else if (!isLeaving(instance)) {
      if (hooks.hold(call, group, instance.id(), LifecycleHooks.TERMINATING)) {
        schedule(call, group.id());
      } else {
        hooks.end(call, instance);
      }
    }
  }

  public void resume(World world) {
    hooks.resume(world);
    world
        .everywhere(Call.CLOUD, ResourceType.SCALING_GROUP.type())
        .forEach(
            group -> later.resume(group.key(), Duration.ZERO, call -> scale(call, group.id())));
  }

  private void scale(Call call, String name) {
    Resource group = call.find(ResourceType.SCALING_GROUP, name).orElse(null);
    if (group == null) {
      return;
    }
    List<Resource> members = members(call, name);
    if (isDeleting(group) && members.isEmpty()) {
      Records.delete(call, ResourceType.SCALING_GROUP, group);
      return;
    }
    if (isDeleting(group)) {
      members.forEach(member -> terminate(call, member));
      return;
    }
    int capacity = group.shown().path("DesiredCapacity").asInt();
    List<Resource> staying =
        new ArrayList<>(members.stream().filter(member -> !isLeaving(member)).toList());
    for (Resource member : List.copyOf(staying)) {
      if (InstanceStates.name(member).equals("stopped")
          || (staying.size() > capacity && !isProtected(member))) {
        terminate(call, member);
        staying.remove(member);
      }
    }
    if (staying.size() < capacity && !isSuspended(group, "Launch")) {
      // A transaction of its own for each instance: a refused launch must leave nothing behind.
      later.after(
          call,
          Duration.ZERO,
          next -> launchOne(next, name),
          (next, error) -> recordFailure(next, name, error));
    }
  }

  private void launchOne(Call call, String name) {
    Resource group = call.find(ResourceType.SCALING_GROUP, name).orElse(null);
    List<Resource> staying =
        members(call, name).stream().filter(member -> !isLeaving(member)).toList();
    if (group == null || staying.size() >= group.shown().path("DesiredCapacity").asInt()) {
      return;
    }
    JsonNode reference = MixedInstances.template(group.shown());
    Resource template =
        call.require(ResourceType.LAUNCH_TEMPLATE, reference.path("LaunchTemplateId").asText());
    Map<String, String> parameters =
        LaunchTemplates.contents(template, reference.path("Version").asText())
            .orElseThrow(() -> AwsError.invalid("The launch template version does not exist."));
    MixedInstances.choose(group.shown(), staying, parameters);
    String emptiest =
        Stream.of(group.text("VPCZoneIdentifier").split(","))
            .min(
                Comparator.comparingLong(subnet ->
                    staying.stream()
                        .filter(member -> member.text("subnetId").equals(subnet))
                        .count()))
            .orElseThrow();
    String first =
        parameters.containsKey("NetworkInterface.1.DeviceIndex") ? "NetworkInterface.1." : "";
    parameters.putAll(Map.of("MinCount", "1", "MaxCount", "1", first + "SubnetId", emptiest));
    Resource instance =
        launch
            .launch(call.toEc2("RunInstances", new Parameters(parameters)))
            .instances()
            .getFirst();
    call.transaction()
        .put(
            instance
                .with(shown -> shown.set("tagSet", launchTags(group, instance)))
                .withHidden(hidden ->
                    hidden
                        .put("group", name)
                        .put(
                            "templateVersion",
                            LaunchTemplates.number(template, reference.path("Version").asText()))
                        .put(
                            "protectedFromScaleIn",
                            group.shown().path("NewInstancesProtectedFromScaleIn").asBoolean())));
    call.transaction().put(group.withHidden(hidden -> hidden.remove("failure")));
    states.begin(call, instance);
    hooks.hold(call, group, instance.id(), LifecycleHooks.LAUNCHING);
    schedule(call, name);
  }

  /** A tag of the group takes precedence over one of the launch template. */
  private static JsonNode launchTags(Resource group, Resource instance) {
    Map<String, String> tags = Tags.of(instance.shown().path("tagSet"));
    Tags.of(group.hidden().path("tags")).entrySet().stream()
        .filter(tag -> ScalingGroups.isPropagated(group, tag.getKey()))
        .forEach(tag -> tags.put(tag.getKey(), tag.getValue()));
    tags.put(GROUP_TAG, group.id());
    return Tags.set(tags);
  }

  private void recordFailure(Call call, String name, AwsError error) {
    call.find(ResourceType.SCALING_GROUP, name)
        .ifPresent(group -> {
          ObjectNode failure =
              activity(call, group, "Launching a new EC2 instance", "Failed")
                  .put("StatusMessage", error.getMessage() + " Launching EC2 instance failed.");
          call.transaction().put(group.withHidden(hidden -> hidden.set("failure", failure)));
          if (retrying.add(group.key())) {
            later.after(
                call,
                AFTER_FAILURE,
                next -> {
                  retrying.remove(group.key());
                  scale(next, name);
                });
          }
        });
  }
}
