package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.planning.PoolParams.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.Instance;

/**
 * Chooses the instances that EC2 must describe. A growing group is observed often, so its running
 * members keep their last description. The group is read whole again when no instance starts.
 *
 * @param wholeGroups the names of the groups whose instances are all read
 * @param instances the IDs that are read of the other groups
 * @param kept the members that are not read
 */
record MemberReads(List<String> wholeGroups, List<String> instances, List<Member> kept) {
  /** EC2's limit for the values of a filter. */
  private static final int MOST_IDS = 200;

  /**
   * @param known the last descriptions, by the instances' IDs
   */
  static MemberReads choose(List<AutoScalingGroup> groups, Map<String, Member> known) {
    List<String> wholeGroups = new ArrayList<>();
    List<String> instances = new ArrayList<>();
    List<Member> kept = new ArrayList<>();
    for (AutoScalingGroup group : groups) {
      List<Member> running = new ArrayList<>();
      List<String> others = new ArrayList<>();
      for (Instance instance : group.instances()) {
        Member last = known.get(instance.instanceId());
        if (isRunning(last) && !ScalingGroupStates.isTerminating(instance)) {
          running.add(last);
        } else {
          others.add(instance.instanceId());
        }
      }
      boolean grows =
          !running.isEmpty()
              && group.instances().stream()
                  .anyMatch(one -> isStarting(one, known.get(one.instanceId())));
      if (grows && instances.size() + others.size() <= MOST_IDS) {
        instances.addAll(others);
        kept.addAll(running);
      } else if (!group.instances().isEmpty()) {
        wholeGroups.add(group.autoScalingGroupName());
      }
    }
    return new MemberReads(wholeGroups, instances, kept);
  }

  private static boolean isRunning(Member last) {
    return last != null && last.state().equals("running") && !last.terminating();
  }

  private static boolean isStarting(Instance instance, Member last) {
    return !ScalingGroupStates.isTerminating(instance)
        && (last == null || last.state().equals("pending"));
  }
}
