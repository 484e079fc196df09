package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Tag;

/** Finds the subnets that a pool declares by filters. The identifier lists them with commas. */
public final class SubnetSearchDriver extends LookedUpDriver {
  /** Marks the subnets of a secondary range, which are for Pods and not for instances. */
  private static final Tag FOR_PODS =
      Tag.builder()
          .key("sigs.k8s.io/cluster-api-provider-aws/association")
          .value("secondary")
          .build();

  private final AwsCalls calls;

  public SubnetSearchDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.SUBNET_SEARCH;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    PoolParams.SubnetSearch search = attempt.parameters(PoolParams.SubnetSearch.class);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeSubnets by spec.subnets[].filters",
            ec2 ->
                ec2.describeSubnets(
                    r -> r.filters(InstanceSearch.filters(search.vpc(), search.filters()))))
        .map(answer -> {
          List<String> found =
              answer.subnets().stream()
                  .filter(subnet -> !isForPods(subnet))
                  .map(Subnet::subnetId)
                  .sorted()
                  .toList();
          if (found.isEmpty()) {
            throw InstanceSearch.nothing(
                "spec.subnets[]", search.filters(), search.vpc(), "correct the filters");
          }
          return Optional.of(String.join(",", found));
        });
  }

  static boolean isForPods(Subnet subnet) {
    return subnet.tags().contains(FOR_PODS);
  }
}
