package io.clusterapi.simulator.aws.instance;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Later;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lifecycle hooks of Auto Scaling groups. An instance waits until each hook of its transition is
 * answered or has timed out. The simulator notifies nobody.
 */
final class LifecycleHooks {
  static final String LAUNCHING = "autoscaling:EC2_INSTANCE_LAUNCHING";
  static final String TERMINATING = "autoscaling:EC2_INSTANCE_TERMINATING";

  private static final String INVALID = "ValidationError";
  private static final String HOOKS = "hooks";
  private static final String NAME = "LifecycleHookName";
  private static final String TRANSITION = "LifecycleTransition";
  private static final String TIMEOUT = "HeartbeatTimeout";
  private static final String RESULT = "DefaultResult";

  /** Of an instance: the hooks that hold it, by name. */
  private static final String WAITS = "waits";

  private final InstanceStates states;
  private final Later later;

  LifecycleHooks(InstanceStates states, Later later) {
    this.states = states;
    this.later = later;
  }

  void addTo(Actions actions) {
    actions
        .write(
            "PutLifecycleHook",
            call -> {
              put(call, group(call), call.parameters());
              return object();
            })
        .read("DescribeLifecycleHooks", LifecycleHooks::describe)
        .write("DeleteLifecycleHook", this::delete)
        .write("CompleteLifecycleAction", this::complete);
  }

  static boolean isHeld(Resource instance, String transition) {
    return instance.hidden().path(WAITS).findValuesAsText(TRANSITION).contains(transition);
  }

  private static Resource group(Call call) {
    return call.named(ResourceType.SCALING_GROUP, "AutoScalingGroupName");
  }

  /** An existing hook keeps the values that the call leaves out. */
  static void put(Call call, Resource group, Parameters given) {
    String name = given.require(NAME);
    JsonNode earlier = group.hidden().path(HOOKS).path(name);
    ObjectNode hook =
        earlier instanceof ObjectNode found
            ? found.deepCopy()
            : object(
                NAME, name, "AutoScalingGroupName", group.id(), TIMEOUT, 3600, RESULT, "ABANDON");
    for (String field :
        List.of(
            TRANSITION,
            TIMEOUT,
            RESULT,
            "NotificationTargetARN",
            "RoleARN",
            "NotificationMetadata")) {
      given.find(field).ifPresent(value -> hook.put(field, value));
    }
    if (!List.of(LAUNCHING, TERMINATING).contains(hook.path(TRANSITION).asText())) {
      throw new AwsError(INVALID, "'LifecycleTransition' is not valid");
    }
    if (hook.path(TIMEOUT).asInt() < 30 || hook.path(TIMEOUT).asInt() > 7200) {
      throw new AwsError(INVALID, "'HeartbeatTimeout' must be between 30 and 7200");
    }
    if (hook.has("NotificationTargetARN") != hook.has("RoleARN")) {
      throw new AwsError(INVALID, "'NotificationTargetARN' and 'RoleARN' must be given together");
    }
    call.transaction()
        .put(group.withHidden(hidden -> hidden.withObjectProperty(HOOKS).set(name, hook)));
  }

  private static ObjectNode describe(Call call) {
    List<String> names = call.parameters().list("LifecycleHookNames");
    return object(
        "LifecycleHooks",
        Documents.arrayOf(
            group(call)
                .hidden()
                .path(HOOKS)
                .valueStream()
                .filter(hook -> names.isEmpty() || names.contains(hook.path(NAME).asText()))
                .toList()));
  }

  /** Waiting instances that were starting are abandoned, and the others go on. */
  private ObjectNode delete(Call call) {
    Resource group = group(call);
    String name = call.parameters().require(NAME);
    if (!group.hidden().path(HOOKS).has(name)) {
      throw new AwsError(
          INVALID,
          "No Lifecycle Hook found with name '%s' for group '%s'".formatted(name, group.id()));
    }
    call.transaction()
        .put(group.withHidden(hidden -> hidden.withObjectProperty(HOOKS).remove(name)));
    for (Resource member : ScalingActivities.members(call, group.id())) {
      if (member.hidden().path(WAITS).has(name)) {
        answer(call, member, name, isHeld(member, LAUNCHING) ? "ABANDON" : "CONTINUE");
      }
    }
    return object();
  }

  private ObjectNode complete(Call call) {
    String id = call.parameters().require("InstanceId");
    String name = call.parameters().require(NAME);
    Resource instance =
        ScalingActivities.members(call, group(call).id()).stream()
            .filter(member -> member.id().equals(id) && member.hidden().path(WAITS).has(name))
            .findFirst()
            .orElseThrow(() ->
                new AwsError(INVALID, "No active Lifecycle Action found with instance ID " + id));
    answer(call, instance, name, call.parameters().require("LifecycleActionResult"));
    return object();
  }

  /** Lets the instance wait for the group's hooks of a transition. False if it has none. */
  boolean hold(Call call, Resource group, String id, String transition) {
    ObjectNode waits = object();
    for (JsonNode hook : group.hidden().path(HOOKS)) {
      if (hook.path(TRANSITION).asText().equals(transition)) {
        waits.set(hook.path(NAME).asText(), hook.deepCopy());
        later.after(call, timeout(hook), timingOut(id, hook));
      }
    }
    if (!waits.isEmpty()) {
      call.transaction()
          .put(
              call.require(ResourceType.INSTANCE, id)
                  .withHidden(hidden -> hidden.set(WAITS, waits)));
    }
    return !waits.isEmpty();
  }

  /** Ends an instance without waiting for its hooks. */
  void end(Call call, Resource instance) {
    states.terminate(
        call,
        instance.hidden().has(WAITS)
            ? call.transaction().put(instance.withHidden(hidden -> hidden.remove(WAITS)))
            : instance);
  }

  void resume(World world) {
    for (Resource instance : world.everywhere(Call.CLOUD, ResourceType.INSTANCE.type())) {
      for (JsonNode hook : instance.hidden().path(WAITS)) {
        later.resume(instance.key(), timeout(hook), timingOut(instance.id(), hook));
      }
    }
  }

  private static Duration timeout(JsonNode hook) {
    return Duration.ofSeconds(hook.path(TIMEOUT).asInt());
  }

  private Consumer<Call> timingOut(String id, JsonNode hook) {
    String name = hook.path(NAME).asText();
    return call ->
        call.find(ResourceType.INSTANCE, id)
            .filter(instance -> instance.hidden().path(WAITS).has(name))
            .ifPresent(instance -> answer(call, instance, name, hook.path(RESULT).asText()));
  }

  private void answer(Call call, Resource instance, String hook, String result) {
    boolean last = instance.hidden().path(WAITS).size() == 1;
    if (result.equals("ABANDON") || (last && isHeld(instance, TERMINATING))) {
      end(call, instance);
    } else {
      call.transaction()
          .put(instance.withHidden(hidden -> hidden.withObjectProperty(WAITS).remove(hook)));
    }
  }
}
