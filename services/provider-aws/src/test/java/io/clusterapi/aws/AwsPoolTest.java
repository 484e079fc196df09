package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolSpec;
import io.clusterapi.model.infrastructure.aws.SpotMarketOptions;
import io.clusterapi.model.infrastructure.aws.Volume;
import io.clusterapi.provider.contract.PoolContract;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.autoscaling.AutoScalingAsyncClient;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.ec2.model.Instance;

class AwsPoolTest extends PoolContract<AwsFixture> {
  AwsPoolTest() {
    super(new AwsFixture());
  }

  @Test
  void anAutoscalerKeepsItsSizeAndAnyOtherChangeOfTheSizeIsReverted() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, AwsFixture.pool("workers"));
    pool.change(request -> request.setAutoscaled(true));
    pool.start(1);
    pool.untilRunning(1);

    setCapacity(2);
    pool.untilRunning(2);
    pool.release(pool.ids().getFirst());
    pool.untilRunning(2);
    assertThat(pool.report().orElseThrow().getCapacity()).isEqualTo(2);

    pool.change(request -> request.setAutoscaled(false).setCapacity(2));
    pool.untilApplied();
    setCapacity(1);
    run.until("the size is restored", () -> group().desiredCapacity() == 2);
    assertThat(pool.started()).isEqualTo(3);
  }

  @Test
  void theLaunchTemplateReachesNewInstancesAndAFailedLaunchIsExplained() {
    ProviderRun run = cluster();
    AWSMachinePool declared = AwsFixture.pool("workers");
    declared.getSpec().availabilityZones = List.of("eu-central-1c");
    PoolRun pool = new PoolRun(run, declared);
    pool.start(1);
    pool.untilSaid(
        "spec.availabilityZones: the cluster has no subnet of type private in eu-central-1c");
    assertThat(made("launch-template")).isZero();

    pool.edit(
        AWSMachinePool.class,
        next -> {
          next.getSpec().availabilityZones = null;
          next.getSpec().awsLaunchTemplate.sshKeyName = "unknown";
        });
    pool.untilSaid("has 0 of 1 instances: The key pair 'unknown' does not exist");

    pool.edit(
        AWSMachinePool.class,
        next -> {
          AWSMachinePoolSpec.LaunchTemplate template = next.getSpec().awsLaunchTemplate;
          template.sshKeyName = "";
          template.spotMarketOptions = new SpotMarketOptions();
          template.rootVolume = new Volume();
          template.rootVolume.size = 40L;
          next.getSpec().additionalTags = Map.of("cost", "7");
        });
    pool.untilApplied();
    // The simulator tries a failed launch again in real time, and at once after a change.
    setCapacity(1);
    pool.untilRunning(1);

    Instance instance =
        fixture
            .ec2(run)
            .describeInstances()
            .join()
            .reservations()
            .getFirst()
            .instances()
            .getFirst();
    assertThat(instance.instanceLifecycleAsString()).isEqualTo("spot");
    assertThat(instance.tags()).anyMatch(tag -> tag.key().equals("cost"));
    assertThat(instance.securityGroups()).hasSize(2);
    assertThat(group().tags()).anyMatch(tag -> tag.key().equals("cost"));
    assertThat(pool.instances().getFirst().getVersion()).isEqualTo("v1.35.3");
    assertThat(pool.report().orElseThrow().getReady().getStatus()).isEqualTo(ConditionStatus.TRUE);
    assertThat(run.object(AWSMachinePool.class, "workers").getSpec().providerIDList)
        .isEqualTo(pool.ids());
  }

  @Test
  void aReleaseEndsNoInstanceOfAnotherPoolAndOldVersionsGo() {
    ProviderRun run = cluster();
    PoolRun other = new PoolRun(run, AwsFixture.pool("other"));
    other.start(1);
    other.untilRunning(1);
    PoolRun pool = new PoolRun(run, AwsFixture.pool("workers"));
    pool.start(0);
    pool.change(request -> request.setReleased(other.ids()));
    for (int token = 1; token < 6; token++) {
      pool.untilApplied();
      pool.bootstrap("data-" + token, "first");
    }
    pool.untilApplied();

    assertThat(count("instance")).isEqualTo(1);
    assertThat(made("instance")).isEqualTo(1);
    String template = run.object(AWSMachinePool.class, "workers").getStatus().launchTemplateID;
    assertThat(
            fixture
                .ec2(run)
                .describeLaunchTemplateVersions(r -> r.launchTemplateId(template))
                .join()
                .launchTemplateVersions())
        .hasSize(3);
  }

  @Test
  @Tag("ci")
  void aTagGetsItsFirstValueBackThoughALateReadStillShowsThat() {
    AWSMachinePool declared = AwsFixture.pool("workers");
    declared.getSpec().additionalTags = Map.of("stage", "one");
    PoolRun pool = new PoolRun(cluster(), declared);
    pool.start(1);
    pool.untilRunning(1);

    cloud.simulator().faults().show(Instant.now());
    for (String stage : List.of("two", "one")) {
      pool.edit(
          AWSMachinePool.class, next -> next.getSpec().additionalTags = Map.of("stage", stage));
      pool.untilApplied();
    }
    faults();

    assertThat(group().tags()).map(tag -> tag.key() + "=" + tag.value()).contains("stage=one");
  }

  @Test
  void tagsArriveChangeAndLeaveAndThoseOfOthersStay() {
    ProviderRun run = cluster();
    AWSMachinePool declared = AwsFixture.pool("workers");
    declared.getSpec().additionalTags = Map.of("stage", "one", "old", "1");
    PoolRun pool = new PoolRun(run, declared);
    pool.start(1);
    pool.untilRunning(1);
    String name = group().autoScalingGroupName();
    String template = group().launchTemplate().launchTemplateId();
    scaling()
        .createOrUpdateTags(r ->
            r.tags(tag ->
                tag.resourceType("auto-scaling-group")
                    .resourceId(name)
                    .key("theirs")
                    .value("1")
                    .propagateAtLaunch(false)))
        .join();
    fixture
        .ec2(run)
        .createTags(r -> r.resources(template).tags(tag -> tag.key("theirs").value("1")))
        .join();

    pool.edit(
        AWSMachinePool.class,
        next -> next.getSpec().additionalTags = Map.of("stage", "two", "new", "1"));
    pool.untilApplied();

    List<String> ofGroup =
        group().tags().stream().map(tag -> tag.key() + "=" + tag.value()).toList();
    List<String> ofTemplate =
        fixture
            .ec2(run)
            .describeLaunchTemplates(r -> r.launchTemplateIds(template))
            .join()
            .launchTemplates()
            .getFirst()
            .tags()
            .stream()
            .map(tag -> tag.key() + "=" + tag.value())
            .toList();
    assertThat(List.of(ofGroup, ofTemplate))
        .allSatisfy(tags ->
            assertThat(tags).contains("stage=two", "new=1", "theirs=1").doesNotContain("old=1"));
    assertThat(pool.outdated()).isEmpty();
  }

  private void setCapacity(int capacity) {
    String name = group().autoScalingGroupName();
    scaling()
        .setDesiredCapacity(r -> r.autoScalingGroupName(name).desiredCapacity(capacity))
        .join();
  }

  private AutoScalingGroup group() {
    return scaling().describeAutoScalingGroups().join().autoScalingGroups().getFirst();
  }

  private AutoScalingAsyncClient scaling() {
    return fixture.clients(cloud.simulator()).autoScaling(AwsFixture.ACCOUNT);
  }
}
