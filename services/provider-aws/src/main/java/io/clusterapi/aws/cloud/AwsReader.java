package io.clusterapi.aws.cloud;

import io.clusterapi.aws.cloud.balancer.BalancerSubnetDriver;
import io.clusterapi.aws.cloud.balancer.FreeNameDriver;
import io.clusterapi.aws.cloud.client.AccountPlans;
import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.cloud.eks.EksNameDriver;
import io.clusterapi.aws.cloud.eks.EksNamesakes;
import io.clusterapi.aws.cloud.eks.RoleDriver;
import io.clusterapi.aws.cloud.instance.ImageDriver;
import io.clusterapi.aws.cloud.instance.ImageSearch;
import io.clusterapi.aws.cloud.instance.InstanceSearch;
import io.clusterapi.aws.cloud.network.VpcDriver;
import io.clusterapi.aws.cloud.network.ZonesDriver;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.check.AddonRights;
import io.clusterapi.aws.planning.check.AwsCheck;
import io.clusterapi.aws.planning.check.AwsQuotas;
import io.clusterapi.aws.planning.iam.NodeRoleCheck;
import io.clusterapi.aws.planning.offering.InstanceTypeCheck;
import io.clusterapi.provider.check.CloudReader;
import io.clusterapi.provider.check.OptionalRead;
import io.clusterapi.provider.check.ResourceSearch;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Answers the questions of one check. */
public final class AwsReader implements CloudReader {
  private final AwsClients clients;
  private final AwsCalls calls;
  private final AccountPlans plans;
  private final EksNamesakes namesakes;

  /**
   * @param clients of this check alone
   */
  public AwsReader(AwsClients clients, RateLimiter limiter, EksNamesakes namesakes) {
    this.clients = clients;
    this.calls = new AwsCalls(clients, limiter);
    this.plans = new AccountPlans(clients, limiter);
    this.namesakes = namesakes;
  }

  @Override
  public List<PartDriver> drivers() {
    return List.of(
        new FreeNameDriver(calls),
        new EksNameDriver(calls, namesakes),
        new ZonesDriver(calls),
        new VpcDriver(calls),
        new BalancerSubnetDriver(calls),
        new RoleDriver(calls),
        ImageDriver.forCheck(calls));
  }

  @Override
  public List<ResourceSearch> searches(Account account, String cluster) {
    return new AwsSearches(calls, account, cluster).all();
  }

  @Override
  public Uni<?> read(Account account, Query<?> query) {
    if (query instanceof AwsCheck.Caller) {
      return calls.callerArn(account);
    }
    IamReader iam = new IamReader(calls, account);
    if (query instanceof AwsCheck.Denied denied) {
      return iam.deniedToCaller(denied.actions());
    }
    if (query instanceof AwsCheck.MissingImage wanted) {
      Params.Image image = wanted.image();
      return calls
          .ec2(
              account,
              AwsCalls.READ,
              "DescribeImages " + image.id(),
              ec2 -> ec2.describeImages(r -> r.imageIds(image.id())))
          .map(answer -> !answer.images().isEmpty())
          .onFailure(failure ->
              failure instanceof CloudException cloud
                  && cloud.failure().code().startsWith("InvalidAMIID"))
          .recoverWithItem(false)
          .flatMap(exists ->
              exists
                  ? Uni.createFrom().item(Optional.<List<String>>empty())
                  : new ImageSearch(calls, account, image).listCandidates().map(Optional::of));
    }
    if (query instanceof AwsCheck.HasKeyPair key) {
      return calls
          .ec2(
              account,
              AwsCalls.READ,
              "DescribeKeyPairs " + key.name(),
              ec2 -> ec2.describeKeyPairs(r -> r.keyNames(key.name())))
          .map(answer -> !answer.keyPairs().isEmpty())
          .onFailure(failure ->
              failure instanceof CloudException cloud
                  && cloud.failure().code().equals("InvalidKeyPair.NotFound"))
          .recoverWithItem(false);
    }
    if (query instanceof InstanceTypeCheck.Offerings wanted) {
      return offerings(account, wanted.type())
          .flatMap(own ->
              wanted.isMetBy(own.get(wanted.type()))
                  ? Uni.createFrom().item(own)
                  : OptionalRead.orElse(offerings(account, "*"), own));
    }
    if (query instanceof AwsCheck.ZonesOfSubnets subnets) {
      return new InstanceSearch(calls).zones(account, subnets);
    }
    if (query instanceof AwsCheck.HasProfile profile) {
      return iam.hasProfile(profile.name());
    }
    if (query instanceof AddonRights.Denied wanted) {
      return iam.deniedToProfile(wanted);
    }
    if (query instanceof NodeRoleCheck.Terminator role) {
      return OptionalRead.orElse(iam.findTerminator(role), Optional.empty());
    }
    if (query instanceof NodeRoleCheck.Unpassable role) {
      return OptionalRead.orElse(iam.findUnpassable(role.profile()), Optional.empty());
    }
    if (query instanceof InstanceTypeCheck.FreePlanTypes) {
      return OptionalRead.orElse(freePlanTypes(account), Optional.empty());
    }
    QuotaReader quotas = new QuotaReader(calls, account);
    if (query instanceof AwsQuotas.CpusLeft wanted) {
      return quotas.cpusLeft(wanted);
    }
    return query instanceof AwsQuotas.VpcsLeft ? quotas.vpcsLeft() : quotas.addressesLeft();
  }

  /** The zones of each instance type that matches a pattern. */
  private Uni<Map<String, Set<String>>> offerings(Account account, String pattern) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeInstanceTypeOfferings " + pattern,
            ec2 ->
                ec2.describeInstanceTypeOfferings(r ->
                    r.locationType("availability-zone")
                        .filters(AwsCalls.filter("instance-type", pattern))))
        .map(answer ->
            answer.instanceTypeOfferings().stream()
                .collect(
                    Collectors.groupingBy(
                        one -> one.instanceTypeAsString(),
                        Collectors.mapping(
                            one -> one.location(), Collectors.toCollection(TreeSet::new)))));
  }

  private Uni<Optional<Set<String>>> freePlanTypes(Account account) {
    return plans
        .isFree(account)
        .flatMap(free ->
            free
                ? eligibleTypes(account).map(Optional::of)
                : Uni.createFrom().item(Optional.<Set<String>>empty()));
  }

  private Uni<Set<String>> eligibleTypes(Account account) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeInstanceTypes of the Free Tier",
            ec2 ->
                ec2.describeInstanceTypes(
                    r -> r.filters(AwsCalls.filter("free-tier-eligible", "true"))))
        .map(answer ->
            answer.instanceTypes().stream()
                .map(type -> type.instanceTypeAsString())
                .collect(Collectors.toSet()));
  }

  @Override
  public void close() {
    clients.close();
  }
}
