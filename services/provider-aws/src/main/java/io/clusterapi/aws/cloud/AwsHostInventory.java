package io.clusterapi.aws.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.Account;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Tag;

/** Lists the instances and VPCs of a region that have an owner's tag. */
public final class AwsHostInventory implements HostInventory {
  private static final int PAGE = 1_000;

  private final AwsCalls calls;

  public AwsHostInventory(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public List<Marked> list(Account account) {
    Filter marked = AwsCalls.filter("tag-key", AwsTags.OWNER_UID);
    Filter alive =
        AwsCalls.filter("instance-state-name", "pending", "running", "stopping", "stopped");
    var instances =
        await(
            calls.ec2(
                account,
                AwsCalls.READ,
                "DescribeInstances of all owners",
                ec2 -> ec2.describeInstances(r -> r.filters(marked, alive).maxResults(PAGE))));
    var networks =
        await(
            calls.ec2(
                account,
                AwsCalls.READ,
                "DescribeVpcs of all owners",
                ec2 -> ec2.describeVpcs(r -> r.filters(marked))));
    return Stream.concat(
            instances.reservations().stream()
                .flatMap(reservation -> reservation.instances().stream())
                .map(instance -> describe("instance", instance.instanceId(), instance.tags())),
            networks.vpcs().stream().map(vpc -> describe("VPC", vpc.vpcId(), vpc.tags())))
        .toList();
  }

  private static Marked describe(String type, String id, List<Tag> tagList) {
    Map<String, String> tags = tagList.stream().collect(Collectors.toMap(Tag::key, Tag::value));
    String prefix = AwsTags.ofCluster("");
    String cluster =
        tags.keySet().stream()
            .filter(key -> key.startsWith(prefix) && tags.get(key).equals("owned"))
            .map(key -> key.substring(prefix.length()))
            .findFirst()
            .orElse("");
    String[] machine = tags.getOrDefault("MachineName", "").split("/", 2);
    return new Marked(
        new ClusterName(ClusterName.ANY, cluster),
        tags.get(AwsTags.OWNER_UID),
        id,
        "%s %s (%s)".formatted(type, id, tags.getOrDefault("Name", "no name")),
        machine.length == 2 ? new CloudSearch.Host(machine[0], machine[1], id, "") : null);
  }
}
