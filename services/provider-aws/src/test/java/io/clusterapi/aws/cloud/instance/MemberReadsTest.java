package io.clusterapi.aws.cloud.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PoolParams.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.Instance;

class MemberReadsTest {
  private static final int RUNNING = 700;

  private final List<Instance> listed = new ArrayList<>();
  private final Map<String, Member> known = new HashMap<>();

  @BeforeEach
  void aLargeGroupRuns() {
    IntStream.range(0, RUNNING).forEach(i -> addKnown("i-" + i, "InService", "running"));
  }

  @Test
  void aGrowingGroupCostsOnlyItsChangingInstances() {
    add("i-new", "Pending");
    addKnown("i-booting", "InService", "pending");
    addKnown("i-leaving", "Terminating:Wait", "running");
    addKnown("i-stopped", "InService", "stopped");

    MemberReads reads = choose();

    assertThat(reads.wholeGroups()).isEmpty();
    assertThat(reads.instances()).containsExactly("i-new", "i-booting", "i-leaving", "i-stopped");
    assertThat(reads.kept()).hasSize(RUNNING);
  }

  @Test
  void aGroupAtRestIsReadWhole() {
    assertReadWhole();
  }

  @Test
  void aLastingStateDoesNotHideTheOtherMembers() {
    addKnown("i-stopped", "InService", "stopped");
    add("i-forgotten-by-ec2", "Terminating:Wait");

    assertReadWhole();
  }

  @Test
  void moreNewInstancesThanAFilterTakesAreReadByTheirGroup() {
    IntStream.range(0, 201).forEach(i -> add("i-new-" + i, "Pending"));

    assertReadWhole();
  }

  @Test
  void anEmptyGroupCostsNoCall() {
    listed.clear();

    assertThat(choose()).isEqualTo(new MemberReads(List.of(), List.of(), List.of()));
  }

  private void assertReadWhole() {
    assertThat(choose()).isEqualTo(new MemberReads(List.of("pool"), List.of(), List.of()));
  }

  private MemberReads choose() {
    return MemberReads.choose(
        List.of(AutoScalingGroup.builder().autoScalingGroupName("pool").instances(listed).build()),
        known);
  }

  private void add(String id, String lifecycle) {
    listed.add(Instance.builder().instanceId(id).lifecycleState(lifecycle).build());
  }

  private void addKnown(String id, String lifecycle, String state) {
    add(id, lifecycle);
    known.put(id, new Member(id, "zone", state, false, "1", "v1.34.3", Map.of(), null, null));
  }
}
