package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every resource of a cluster and its machines follows the declared tags. */
@Tag("ci")
class AwsRetaggingTest extends OnSimulator<AwsFixture> {
  AwsRetaggingTest() {
    super(new AwsFixture());
  }

  @ParameterizedTest
  @ValueSource(strings = {"nlb", "classic"})
  void tagsAreAddedChangedAndRemovedAndForeignOnesStay(String balancer) {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = balancer;
    cluster.getSpec().network.vpc.ipv6 = new NetworkSpec.IPv6();
    cluster.getSpec().additionalTags = Map.of("stage", "one", "team", "red");
    ProviderRun run = run(cluster, AwsFixture.template());
    run.create();
    String vpc = run.clusterParts().get("vpc").id();
    fixture
        .ec2(run)
        .createTags(r -> r.resources(vpc).tags(t -> t.key("audit").value("yes")))
        .join();
    faults(once("ec2:DeleteTags", Fault.Kind.FAIL_AFTER));

    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().additionalTags = Map.of("stage", "two", "cost", "7"));
    run.restart();
    run.during(Duration.ofMinutes(1));

    Map<String, Map<String, String>> found = tagsByResource(run);
    assertThat(found.keySet().stream().map(id -> id.split("[-:]", 2)[0]))
        .contains("vpc", "subnet", "igw", "eigw", "eipalloc", "nat", "rtb", "sg", "i", "vol", "eni")
        .contains(balancer.equals("nlb") ? "arn" : "demo");
    assertThat(found)
        .allSatisfy((id, tags) ->
            assertThat(tags)
                .as(id)
                .containsEntry("stage", "two")
                .containsEntry("cost", "7")
                .doesNotContainKey("team"));
    assertThat(found.get(vpc)).containsEntry("audit", "yes");
    run.delete();
  }

  private Map<String, Map<String, String>> tagsByResource(ProviderRun run) {
    AwsClients clients = fixture.clients(cloud.simulator());
    Map<String, Map<String, String>> found = new TreeMap<>();
    fixture
        .ec2(run)
        .describeTagsPaginator()
        .tags()
        .subscribe(tag ->
            found
                .computeIfAbsent(tag.resourceId(), _ -> new HashMap<>())
                .put(tag.key(), tag.value()))
        .join();
    found.values().removeIf(tags -> !tags.containsKey(AwsTags.OWNER_UID));
    for (PartState part : run.clusterParts().values()) {
      Map<String, String> tags = new HashMap<>();
      if (part.kind().equals(PartKinds.CLASSIC_LOAD_BALANCER)) {
        clients
            .classic(AwsFixture.ACCOUNT)
            .describeTags(r -> r.loadBalancerNames(part.id()))
            .join()
            .tagDescriptions()
            .forEach(one -> one.tags().forEach(tag -> tags.put(tag.key(), tag.value())));
        found.put(part.id(), tags);
      } else if (part.id() != null && part.id().startsWith("arn:")) {
        clients
            .loadBalancing(AwsFixture.ACCOUNT)
            .describeTags(r -> r.resourceArns(part.id()))
            .join()
            .tagDescriptions()
            .forEach(one -> one.tags().forEach(tag -> tags.put(tag.key(), tag.value())));
        found.put(part.id(), tags);
      }
    }
    return found;
  }
}
