package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.driver.PublicSubnets;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.check.AwsCheck;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.ec2.model.Subnet;

/** Finds the subnet and the security groups that a machine declares by filters. */
public final class InstanceSearch {
  private static final String ZONE = "availability-zone";

  private final AwsCalls calls;

  public InstanceSearch(AwsCalls calls) {
    this.calls = calls;
  }

  /** The same instance with the subnet found. */
  Uni<Params.Instance> withSubnet(Account account, Params.Instance instance) {
    Params.Search search = instance.search();
    return search == null || search.subnet() == null
        ? Uni.createFrom().item(instance)
        : subnet(account, instance).map(found -> instance.in(found, instance.securityGroups()));
  }

  /** The same instance with the security groups found added. */
  Uni<Params.Instance> withGroups(Account account, Params.Instance instance) {
    return instance.search() == null
        ? Uni.createFrom().item(instance)
        : groups(account, instance.search())
            .map(found -> {
              List<String> all = new ArrayList<>(instance.securityGroups());
              all.addAll(found);
              return instance.in(instance.subnet(), all.stream().distinct().toList());
            });
  }

  /**
   * The subnet with the first identifier, so that a repeated call names the same one. The last
   * filter for a zone is the failure domain, if the Machine has one. The provider applies that
   * filter itself, so that a refusal can name both zones.
   */
  private Uni<String> subnet(Account account, Params.Instance instance) {
    Params.Search search = instance.search();
    Params.Filter last = search.subnet().getLast();
    Optional<String> zone =
        Optional.of(last)
            .filter(filter -> filter.name().equals(ZONE))
            .map(Params.Filter::values)
            .filter(values -> values.size() == 1)
            .map(values -> values.getFirst())
            .filter(name -> name.matches("[a-z0-9-]+"));
    List<Params.Filter> others =
        search.subnet().subList(0, search.subnet().size() - (zone.isPresent() ? 1 : 0));
    return usable(account, search.vpc(), others, !instance.subnet().isEmpty())
        .map(usable -> fitting(usable, zone, instance))
        .flatMap(found ->
            found.size() > 1 && Boolean.TRUE.equals(instance.publicIp())
                ? preferPublic(account, found)
                : Uni.createFrom().item(found.getFirst()))
        .map(Subnet::subnetId);
  }

  public Uni<Set<String>> zones(Account account, AwsCheck.ZonesOfSubnets query) {
    return usable(account, query.vpc(), query.filters(), query.named())
        .map(found ->
            found.stream()
                .map(Subnet::availabilityZone)
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  private Uni<List<Subnet>> usable(
      Account account, String vpc, List<Params.Filter> wanted, boolean named) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeSubnets by spec.subnet",
            ec2 -> ec2.describeSubnets(r -> r.filters(filters(vpc, wanted))))
        .map(answer ->
            answer.subnets().stream()
                .filter(one -> named || !SubnetSearchDriver.isForPods(one))
                .toList());
  }

  private static List<Subnet> fitting(
      List<Subnet> usable, Optional<String> zone, Params.Instance instance) {
    boolean named = !instance.subnet().isEmpty();
    if (usable.isEmpty()) {
      throw named
          ? AwsFailures.exception(
              Category.NOT_YET,
              ("spec.subnet.id: the cluster's VPC has no subnet %s: use another subnet in a"
                      + " new template")
                  .formatted(instance.subnet()))
          : nothing(
              "spec.subnet",
              instance.search().subnet(),
              instance.search().vpc(),
              "correct the subnet filters in a new template."
                  + " The filters never match subnets that are reserved for Pods");
    }
    List<Subnet> found =
        usable.stream()
            .filter(one -> zone.map(one.availabilityZone()::equals).orElse(true))
            .sorted(Comparator.comparing(Subnet::subnetId))
            .toList();
    if (!found.isEmpty()) {
      return found;
    }
    String zones =
        String.join(
            ", ", usable.stream().map(Subnet::availabilityZone).distinct().sorted().toList());
    throw named
        ? AwsFailures.exception(
            Category.INVALID,
            ("spec.subnet.id: subnet %s is in zone %s, but the Machine's failure domain is %s: use a"
                    + " new template without spec.subnet, or with filters that match a subnet in each zone,"
                    + " and delete this Machine")
                .formatted(instance.subnet(), zones, zone.orElseThrow()))
        : AwsFailures.exception(
            Category.NOT_YET,
            ("spec.subnet.filters: the Machine must run in zone %s, but the filters match only"
                    + " subnets in %s. Make a subnet in the Machine's zone match the filters, or correct the"
                    + " filters in a new template")
                .formatted(zone.orElseThrow(), zones));
  }

  private Uni<Subnet> preferPublic(Account account, List<Subnet> found) {
    return PublicSubnets.of(calls, account, found.getFirst().vpcId())
        .map(open -> found.stream().filter(open::contains).findFirst().orElse(found.getFirst()));
  }

  private Uni<List<String>> groups(Account account, Params.Search search) {
    return Multi.createFrom()
        .iterable(search.securityGroups())
        .onItem()
        .transformToUniAndConcatenate(wanted -> groups(account, search, wanted))
        .collect()
        .asList()
        .map(found -> found.stream().flatMap(List::stream).toList());
  }

  private Uni<List<String>> groups(
      Account account, Params.Search search, List<Params.Filter> wanted) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeSecurityGroups by spec.additionalSecurityGroups[].filters",
            ec2 -> ec2.describeSecurityGroups(r -> r.filters(filters(search.vpc(), wanted))))
        .map(answer -> {
          if (answer.securityGroups().isEmpty()) {
            throw nothing(
                "spec.additionalSecurityGroups[]", wanted, search.vpc(), "correct the filters");
          }
          return answer.securityGroups().stream().map(SecurityGroup::groupId).sorted().toList();
        });
  }

  static List<Filter> filters(String vpc, List<Params.Filter> wanted) {
    List<Filter> filters = new ArrayList<>();
    // The provider does not know the VPC of a cluster that another program manages.
    if (!vpc.isEmpty()) {
      filters.add(AwsCalls.filter("vpc-id", vpc));
    }
    wanted.stream()
        .filter(filter -> vpc.isEmpty() || !filter.name().equals("vpc-id"))
        .map(filter -> Filter.builder().name(filter.name()).values(filter.values()).build())
        .forEach(filters::add);
    return filters;
  }

  static CloudException nothing(
      String field, List<Params.Filter> wanted, String vpc, String remedy) {
    return AwsFailures.exception(
        Category.NOT_YET,
        "%s.filters: nothing in the cluster's VPC %s matches %s: %s"
            .formatted(
                field,
                vpc,
                String.join(
                    " and ",
                    wanted.stream()
                        .map(filter -> filter.name() + "=" + String.join("|", filter.values()))
                        .toList()),
                remedy));
  }
}
