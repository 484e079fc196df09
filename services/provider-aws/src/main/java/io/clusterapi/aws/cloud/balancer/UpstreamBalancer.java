package io.clusterapi.aws.cloud.balancer;

import static io.clusterapi.provider.driver.Inheritance.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.UpstreamObject;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the load balancer that upstream has made for the API servers. Upstream shortens long names
 * by another hash, so the name comes from the status. The address must be the cluster's endpoint. A
 * secondary one has its declared name, and must be in the cluster's VPC.
 */
public final class UpstreamBalancer {
  private final AwsCalls calls;

  public UpstreamBalancer(AwsCalls calls) {
    this.calls = calls;
  }

  public Optional<PartOutcome> findNetworkBalancer(UpstreamObject upstreamObject, PartTry attempt) {
    boolean primary = Balancer.ofPart(attempt.key()) == Balancer.PRIMARY;
    JsonNode spec = Mapper.toTree(upstreamObject.object()).path("spec");
    String name =
        primary
            ? name(upstreamObject)
            : spec.at("/secondaryControlPlaneLoadBalancer/name").asText();
    return ifKnown(
            calls.elb(
                upstreamObject.account(),
                AwsCalls.READ,
                "DescribeLoadBalancers " + name,
                elb -> elb.describeLoadBalancers(r -> r.names(name))))
        .flatMap(answer -> answer.loadBalancers().stream())
        .filter(found ->
            (primary
                    ? isEndpoint(upstreamObject, found.dnsName())
                    : spec.at("/network/vpc/id").asText().equals(found.vpcId()))
                && ownsNetworkBalancer(upstreamObject, found.loadBalancerArn()))
        .findFirst()
        .map(found ->
            PartOutcome.ready(
                found.loadBalancerArn(), Map.of("dnsName", found.dnsName(), "name", name)));
  }

  private boolean ownsNetworkBalancer(UpstreamObject upstreamObject, String arn) {
    return ifKnown(
            calls.elb(
                upstreamObject.account(),
                AwsCalls.READ,
                "DescribeTags of " + arn,
                elb -> elb.describeTags(r -> r.resourceArns(arn))))
        .flatMap(answer -> answer.tagDescriptions().stream())
        .flatMap(description -> description.tags().stream())
        .anyMatch(tag -> isOwnerTag(upstreamObject, tag.key(), tag.value()));
  }

  /** The group's name ends in random characters, so its listener tells which it is. */
  public Optional<PartOutcome> findTargetGroup(UpstreamObject upstreamObject, PartTry attempt) {
    boolean ofApi =
        attempt.key().equals(Balancer.ofPart(attempt.key()).key(PartKinds.KEY_TARGET_GROUP));
    int port =
        ofApi
            ? Mapper.toTree(upstreamObject.object()).at("/spec/controlPlaneEndpoint/port").asInt()
            : attempt.parameters(Params.TargetGroup.class).port();
    return findNetworkBalancer(upstreamObject, attempt).stream()
        .flatMap(found ->
            ifKnown(
                calls.elb(
                    upstreamObject.account(),
                    AwsCalls.READ,
                    "DescribeListeners of " + found.id(),
                    elb -> elb.describeListeners(r -> r.loadBalancerArn(found.id())))))
        .flatMap(answer -> answer.listeners().stream())
        .filter(listener -> listener.port() == port)
        .flatMap(listener -> listener.defaultActions().stream())
        .filter(action -> action.targetGroupArn() != null)
        .findFirst()
        .map(action -> PartOutcome.ready(action.targetGroupArn(), Map.of()));
  }

  public Optional<PartOutcome> findClassicBalancer(UpstreamObject upstreamObject) {
    String name = name(upstreamObject);
    return ifKnown(
            calls.classic(
                upstreamObject.account(),
                AwsCalls.READ,
                "DescribeLoadBalancers " + name,
                elb -> elb.describeLoadBalancers(r -> r.loadBalancerNames(name))))
        .flatMap(answer -> answer.loadBalancerDescriptions().stream())
        .filter(found ->
            isEndpoint(upstreamObject, found.dnsName())
                && ownsClassicBalancer(upstreamObject, name))
        .findFirst()
        .map(found -> PartOutcome.ready(name, Map.of("dnsName", found.dnsName(), "name", name)));
  }

  private boolean ownsClassicBalancer(UpstreamObject upstreamObject, String name) {
    return ifKnown(
            calls.classic(
                upstreamObject.account(),
                AwsCalls.READ,
                "DescribeTags of " + name,
                elb -> elb.describeTags(r -> r.loadBalancerNames(name))))
        .flatMap(answer -> answer.tagDescriptions().stream())
        .flatMap(description -> description.tags().stream())
        .anyMatch(tag -> isOwnerTag(upstreamObject, tag.key(), tag.value()));
  }

  private static String name(UpstreamObject upstreamObject) {
    String name =
        Mapper.toTree(upstreamObject.object())
            .at("/status/networkStatus/apiServerElb/name")
            .asText();
    if (name.isEmpty()) {
      throw Inheritance.refusal(
          "status.networkStatus.apiServerElb.name is empty. Wait until upstream Cluster"
              + " API reports the load balancer");
    }
    return name;
  }

  private static boolean isEndpoint(UpstreamObject upstreamObject, String address) {
    return Mapper.toTree(upstreamObject.object())
        .at("/spec/controlPlaneEndpoint/host")
        .asText()
        .equalsIgnoreCase(address);
  }

  private static boolean isOwnerTag(UpstreamObject upstreamObject, String key, String value) {
    return key.equals(AwsTags.ofCluster(upstreamObject.owner().cluster())) && "owned".equals(value);
  }

  private static <R> Stream<R> ifKnown(Uni<R> call) {
    return Stream.ofNullable(await(LimitedCalls.absentIfUnknown(call)));
  }
}
