package io.clusterapi.aws;

import static io.clusterapi.aws.EksFixture.edit;
import static io.clusterapi.aws.EksFixture.plane;
import static io.clusterapi.aws.EksFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.eks.EksAsyncClient;

/** Tags arrive on the resources of EKS, change, and leave. */
@Tag("ci")
class EksTagsTest extends OnSimulator<NodeGroupFixture> {
  private static final String CLUSTER = "default_demo";
  private static final String NODES =
      "arn:aws:iam::123456789012:role/nodes.cluster-api-provider-aws.sigs.k8s.io";
  private static final String SPEC =
      """
      additionalTags: %s, associateOIDCProvider: true, accessConfig: {authenticationMode: api},
      addons: [{name: coredns, version: v1.11.4-eksbuild.2}], accessEntries: [{principalARN: "%s"}]
      """;

  EksTagsTest() {
    super(new NodeGroupFixture());
  }

  @Test
  void declaredTagsAreFollowedAndThoseOfOthersStay() {
    ProviderRun run =
        provisioned(
            EksFixture.controlPlane(
                "demo", SPEC.formatted("{stage: one, old: a, older: b}", EksFixture.ADMIN)),
            NodeGroupFixture.profile("pods"));
    // The role of its instances gets an access entry.
    new PoolRun(run, AwsFixture.pool("pool"));
    PoolRun group = new PoolRun(run, NodeGroupFixture.nodeGroup("group", ""));
    group.change(request ->
        request.setCapacity(1).setLaunch(PoolLaunch.newBuilder().setVersion("v1.35.3").build()));
    group.untilRunning(1);
    run.until("the profile is ready", () -> NodeGroupFixture.isReady(run, "pods"));
    settle(run);
    assertThat(readAll(run))
        .allSatisfy((resource, tags) ->
            assertThat(tags).as(resource).containsEntry("stage", "one").containsKey("old"));
    fixture
        .eks(run)
        .tagResource(r -> r.resourceArn(fixture.describe(run).arn()).tags(Map.of("theirs", "x")))
        .join();
    String scalingGroup = scalingGroup(run);
    clients()
        .autoScaling(AwsFixture.ACCOUNT)
        .createOrUpdateTags(r ->
            r.tags(tag ->
                tag.resourceType("auto-scaling-group")
                    .resourceId(scalingGroup)
                    .key("theirs")
                    .value("x")
                    .propagateAtLaunch(false)))
        .join();

    edit(run, SPEC.formatted("{stage: two}", EksFixture.ADMIN), "v1.35.3");
    settle(run);

    Map<String, Map<String, String>> found = readAll(run);
    assertThat(found)
        .allSatisfy((resource, tags) ->
            assertThat(tags)
                .as(resource)
                .containsEntry("stage", "two")
                .doesNotContainKeys("old", "older"));
    assertThat(found.get("cluster")).containsKey("theirs");
    assertThat(found.get("scaling group"))
        .containsKey("theirs")
        .doesNotContainKey(AwsTags.OWNER_UID);

    List<String> first = group.ids();
    group.change(request -> request.setCapacity(2));
    group.untilRunning(2);
    String added = group.ids().stream().filter(id -> !first.contains(id)).findFirst().orElseThrow();
    assertThat(
            clients()
                .ec2(AwsFixture.ACCOUNT)
                .describeInstances(r -> r.instanceIds(added.replaceFirst(".*/", "")))
                .join()
                .reservations()
                .getFirst()
                .instances()
                .getFirst()
                .tags())
        .extracting(tag -> tag.key() + "=" + tag.value())
        .contains("stage=two")
        .doesNotContain("old=a", "theirs=x");
  }

  private AwsClients clients() {
    return fixture.clients(cloud.simulator());
  }

  private String scalingGroup(ProviderRun run) {
    return fixture.describe(run, "group").resources().autoScalingGroups().getFirst().name();
  }

  private Map<String, Map<String, String>> readAll(ProviderRun run) {
    EksAsyncClient eks = fixture.eks(run);
    Map<String, Map<String, String>> all = new TreeMap<>();
    all.put("cluster", fixture.describe(run).tags());
    all.put("node group", fixture.describe(run, "group").tags());
    all.put("profile", fixture.describeProfile(run, "pods").tags());
    all.put(
        "add-on",
        eks.describeAddon(r -> r.clusterName(CLUSTER).addonName("coredns")).join().addon().tags());
    for (String role : List.of(EksFixture.ADMIN, NODES)) {
      all.put(
          role,
          eks.describeAccessEntry(r -> r.clusterName(CLUSTER).principalArn(role))
              .join()
              .accessEntry()
              .tags());
    }
    all.put(
        "OIDC provider",
        clients()
            .iam(AwsFixture.ACCOUNT)
            .getOpenIDConnectProvider(
                r -> r.openIDConnectProviderArn(plane(run).getStatus().oidcProvider.arn))
            .join()
            .tags()
            .stream()
            .collect(Collectors.toMap(tag -> tag.key(), tag -> tag.value())));
    all.put(
        "scaling group",
        clients()
            .autoScaling(AwsFixture.ACCOUNT)
            .describeAutoScalingGroups(r -> r.autoScalingGroupNames(scalingGroup(run)))
            .join()
            .autoScalingGroups()
            .getFirst()
            .tags()
            .stream()
            .collect(Collectors.toMap(tag -> tag.key(), tag -> tag.value())));
    return all;
  }
}
