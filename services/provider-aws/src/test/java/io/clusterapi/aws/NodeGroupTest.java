package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfile;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.provider.contract.PoolContract;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.rollout.PoolSettings;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eks.model.Nodegroup;

/** Node groups and Fargate profiles on the simulator. */
@Tag("ci")
class NodeGroupTest extends PoolContract<NodeGroupFixture> {
  NodeGroupTest() {
    super(new NodeGroupFixture());
  }

  @Test
  void aHeldGroupScalesAndRollsOnlyWhenItsSettingsAreReleased() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    Consumer<String> release =
        settings ->
            pool.change(request ->
                request.setMeta(
                    Meta.newBuilder(request.getMeta())
                        .setAnnotations(Map.of(PoolSettings.RELEASED, settings))
                        .build()));
    Supplier<PoolSettings> reported =
        () -> PoolSettings.of(pool.report().orElseThrow().getMeta().getAnnotations()).orElseThrow();
    release.accept("");
    pool.start(1);
    pool.untilRunning(1);
    assertThat(reported.get().waits()).isFalse();

    pool.edit(
        AWSManagedMachinePool.class,
        next -> next.getSpec().awsLaunchTemplate.instanceType = "m5.xlarge");
    pool.change(request -> request.setCapacity(2));
    pool.untilRunning(2);
    run.until("the release waits", () -> reported.get().waits() && reported.get().launch() != null);
    assertThat(fixture.describe(run, "workers").launchTemplate().version()).isEqualTo("1");
    assertThat(run.object(AWSManagedMachinePool.class, "workers").getStatus().launchTemplateVersion)
        .isEqualTo("1");
    List<String> old = pool.ids();

    release.accept(reported.get().fingerprint());
    run.until(
        "it reports the end",
        () ->
            !reported.get().waits()
                && reported.get().launch() != null
                && pool.outdated().isEmpty());
    assertThat(pool.ids()).isNotEmpty().doesNotContainAnyElementsOf(old);
  }

  @Test
  void settingsChangeInPlaceAndVersionAndTemplateRollOnce() {
    ProviderRun run = cluster();
    PoolRun pool =
        new PoolRun(
            run,
            NodeGroupFixture.nodeGroup(
                "workers",
                "labels: {old: a}, taints: [{key: old, value: '', effect: no-execute}], awsLaunchTemplate: {instanceType: m5.large}"));
    pool.change(request -> request.setCapacity(1).setLaunch(launch("v1.34.2")));
    pool.untilRunning(1);
    pool.edit(
        AWSManagedMachinePool.class,
        next ->
            next.setSpec(
                NodeGroupFixture.nodeGroup(
                        "workers",
                        "labels: {new: b}, taints: [{key: new, value: c, effect: no-schedule}], scaling: {minSize: 1, maxSize: 5}, updateConfig: {maxUnavailablePercentage: 50}, nodeRepairConfig: {enabled: true}, awsLaunchTemplate: {instanceType: m5.large}")
                    .getSpec()));
    run.until(
        "the labels have changed",
        () -> fixture.describe(run, "workers").labels().equals(Map.of("new", "b")));
    Nodegroup group = fixture.describe(run, "workers");
    assertThat(group.taints())
        .extracting(taint -> taint.key() + taint.effect())
        .containsExactly("newNO_SCHEDULE");
    assertThat(group.scalingConfig().maxSize()).isEqualTo(5);
    assertThat(group.updateConfig().maxUnavailablePercentage()).isEqualTo(50);
    assertThat(group.nodeRepairConfig().enabled()).isTrue();
    assertThat(pool.instances().getFirst().getVersion()).isEqualTo("v1.34.2");

    pool.edit(
        AWSManagedMachinePool.class,
        next -> next.getSpec().awsLaunchTemplate.instanceType = "m5.xlarge");
    pool.change(request -> request.setLaunch(launch("v1.35.3")));
    run.until(
        "it is upgraded",
        () -> pool.instances().stream().anyMatch(one -> one.getVersion().equals("v1.35.3")));
    run.during(Duration.ofMinutes(3));
    assertThat(fixture.describe(run, "workers").version()).isEqualTo("1.35");
    assertThat(pool.started()).isEqualTo(2);
    assertThat(cloud.simulator().faults().calls())
        .containsEntry("eks:UpdateNodegroupVersion", 1)
        .containsEntry("eks:UpdateNodegroupConfig", 1);

    pool.edit(
        AWSManagedMachinePool.class,
        next -> next.getSpec().awsLaunchTemplate.sshKeyName = "unknown");
    pool.untilSaid("is DEGRADED: The key pair 'unknown' does not exist");
    pool.delete();
    run.delete();
  }

  @Test
  void aGroupThatEksRefusesSaysWhyAndAnotherOwnersGroupStays() {
    ProviderRun run = cluster();
    PoolRun old = new PoolRun(run, NodeGroupFixture.nodeGroup("old", "amiType: AL2_x86_64"));
    old.start(1);
    old.untilSaid("only supported for kubernetes versions 1.32 or earlier");
    old.delete();
    PoolRun first =
        new PoolRun(
            run, NodeGroupFixture.nodeGroup("first", "remoteAccess: {}, capacityType: spot"));
    first.start(1);
    first.untilRunning(1);
    assertThat(fixture.describe(run, "first").remoteAccess().sourceSecurityGroups()).isNotEmpty();
    PoolRun second =
        new PoolRun(run, NodeGroupFixture.nodeGroup("second", "eksNodegroupName: default_first"));
    second.start(1);
    second.untilSaid("spec.eksNodegroupName");
    second.delete();
    assertThat(count("eks-node-group")).isEqualTo(1);
  }

  @Test
  void changedZonesShowInTheConditionAndTheGroupStillScales() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, NodeGroupFixture.nodeGroup("workers", ""));
    pool.change(request -> request.setFailureDomains(List.of("eu-central-1a")));
    pool.start(1);
    pool.untilRunning(1);

    pool.change(request -> request.setFailureDomains(List.of("eu-central-1b")).setCapacity(2));
    pool.untilRunning(2);
    assertThat(pool.report().orElseThrow().getReady().getMessage())
        .contains(
            "spec.failureDomains",
            "the value is now eu-central-1b",
            "original zones, eu-central-1a");

    pool.change(request -> request.setFailureDomains(List.of("eu-central-1a")));
    pool.untilApplied();
    assertThat(pool.report().orElseThrow().getReady().getMessage()).isEmpty();
  }

  @Test
  void fargateProfilesSurviveLostAnswersAndGoWithTheCluster() {
    ProviderRun run =
        run(
            EksFixture.controlPlane("demo", ""),
            NodeGroupFixture.profile("a"),
            NodeGroupFixture.profile("b"));
    faults(
        once("eks:CreateFargateProfile", Fault.Kind.FAIL_AFTER),
        once("eks:DeleteFargateProfile", Fault.Kind.FAIL_AFTER));
    run.until("one exists", () -> count("eks-fargate-profile") > 0);
    run.restart();
    run.until(
        "both are ready",
        () -> NodeGroupFixture.isReady(run, "a") && NodeGroupFixture.isReady(run, "b"));
    assertThat(fixture.describeProfile(run, "a").subnets()).hasSize(2);
    assertThat(run.object(AWSFargateProfile.class, "a").getMetadata().getOwnerReferences())
        .singleElement()
        .matches(owner -> owner.getKind().equals("Cluster"));
    run.delete();
    assertThat(made("eks-fargate-profile")).isEqualTo(2);
    assertThat(run.snapshot().list(AWSFargateProfile.class)).isEmpty();
  }

  private static PoolLaunch launch(String version) {
    return PoolLaunch.newBuilder().setVersion(version).build();
  }
}
