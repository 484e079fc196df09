package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.elasticloadbalancing.model.HealthCheck;
import software.amazon.awssdk.services.elasticloadbalancing.model.Listener;
import software.amazon.awssdk.services.elasticloadbalancing.model.LoadBalancerDescription;
import software.amazon.awssdk.services.elasticloadbalancing.model.Tag;

/**
 * A classic load balancer with its listener and health check. Its name is its identifier, unique in
 * account and region.
 */
public final class ClassicLoadBalancerDriver extends BalancingDriver<LoadBalancerDescription> {
  /** As upstream: a watch of the Kubernetes API may be silent for a long time. */
  private static final int IDLE_SECONDS = 600;

  public ClassicLoadBalancerDriver(AwsCalls calls) {
    super(calls, PartKinds.CLASSIC_LOAD_BALANCER);
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String name = attempt.parameters(Params.ClassicLoadBalancer.class).name();
    return tags(attempt.account(), name)
        .map(found ->
            found
                .filter(tags -> attempt.owner().mark().equals(tags.get(AwsTags.OWNER_UID)))
                .map(_ -> name));
  }

  /** The tags of the load balancer with that name; empty when there is none. */
  private Uni<Optional<Map<String, String>>> tags(Account account, String name) {
    return LimitedCalls.absentIfUnknown(
            calls.classic(
                account,
                AwsCalls.READ,
                "DescribeTags of classic load balancer " + name,
                elb -> elb.describeTags(r -> r.loadBalancerNames(name))))
        .map(answer ->
            answer == null || answer.tagDescriptions().isEmpty()
                ? Optional.empty()
                : Optional.of(
                    answer.tagDescriptions().getFirst().tags().stream()
                        .collect(Collectors.toMap(Tag::key, Tag::value))));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.ClassicLoadBalancer balancer = attempt.parameters(Params.ClassicLoadBalancer.class);
    List<String> subnets = subnets(attempt, balancer.subnets());
    List<String> groups = AwsCalls.groups(balancer.groups(), attempt::input);
    // CreateLoadBalancer succeeds for an existing load balancer with the same name and settings. So
    // the provider first checks who owns it.
    return tags(attempt.account(), balancer.name())
        .flatMap(found -> {
          if (found.isPresent()) {
            throw namesake(attempt, "classic load balancer", balancer.name());
          }
          return calls.classic(
              attempt.account(),
              AwsCalls.WRITE,
              "CreateLoadBalancer " + balancer.name(),
              elb ->
                  elb.createLoadBalancer(r ->
                      r.loadBalancerName(balancer.name())
                          .scheme(balancer.scheme())
                          .subnets(subnets)
                          .securityGroups(groups)
                          .listeners(listeners(balancer))
                          .tags(tags(balancer.tags()))));
        })
        .map(_ -> balancer.name());
  }

  private static List<Listener> listeners(Params.ClassicLoadBalancer balancer) {
    return Stream.concat(Stream.of(balancer.port()), Stream.ofNullable(balancer.endpointPort()))
        .map(port ->
            Listener.builder()
                .protocol("TCP")
                .loadBalancerPort(port)
                .instanceProtocol("TCP")
                .instancePort(balancer.serverPort())
                .build())
        .toList();
  }

  static List<Tag> tags(Map<String, String> tags) {
    return tags.entrySet().stream()
        .map(entry -> Tag.builder().key(entry.getKey()).value(entry.getValue()).build())
        .toList();
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.ClassicLoadBalancer wanted = attempt.parameters(Params.ClassicLoadBalancer.class);
    return isAnothers(attempt, id)
        .invoke(anothers -> {
          if (anothers) {
            throw AwsFailures.exception(
                Category.ENDED,
                "Classic load balancer %s does not have this cluster's ownership tag %s"
                    .formatted(id, AwsTags.OWNER_UID));
          }
        })
        .chain(() -> known(attempt.account(), List.of(id)))
        .map(found -> {
          if (!found.containsKey(id)) {
            throw AwsFailures.exception(
                Category.NOT_FOUND, "Classic load balancer " + id + " was not found in AWS");
          }
          return found.get(id);
        })
        .flatMap(found ->
            place(attempt, wanted, found)
                .flatMap(_ -> settle(attempt, wanted, found))
                .map(_ -> PartOutcome.ready(id, attributes(found))));
  }

  /**
   * Whether somebody else has taken the name since the cluster's load balancer was deleted. A
   * creation has just checked the tag, and upstream's load balancer gets it with its first update.
   */
  private Uni<Boolean> isAnothers(PartTry attempt, String name) {
    return attempt.request().verb() == Verb.ENSURE || attempt.request().unclaimed()
        ? Uni.createFrom().item(false)
        : tags(attempt.account(), name)
            .map(found ->
                found
                    .map(tags -> !attempt.owner().mark().equals(tags.get(AwsTags.OWNER_UID)))
                    .orElse(attempt.request().verb() == Verb.DELETE && !attempt.mayBeUnlisted()));
  }

  /** Sets subnets, security groups and listener as declared. */
  private Uni<Void> place(
      PartTry attempt, Params.ClassicLoadBalancer wanted, LoadBalancerDescription found) {
    String name = found.loadBalancerName();
    List<String> subnets = wanted.subnets().stream().map(attempt::input).toList();
    List<String> missing = without(subnets, found.subnets());
    List<String> extra = without(found.subnets(), subnets);
    List<String> groups = AwsCalls.groups(wanted.groups(), attempt::input);
    return when(
            !missing.isEmpty(),
            () ->
                calls.classic(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "AttachLoadBalancerToSubnets of " + name,
                    elb ->
                        elb.attachLoadBalancerToSubnets(
                            r -> r.loadBalancerName(name).subnets(missing))))
        .flatMap(_ ->
            when(
                !extra.isEmpty(),
                () ->
                    calls.classic(
                        attempt.account(),
                        AwsCalls.WRITE,
                        "DetachLoadBalancerFromSubnets of " + name,
                        elb ->
                            elb.detachLoadBalancerFromSubnets(
                                r -> r.loadBalancerName(name).subnets(extra)))))
        .flatMap(_ ->
            when(
                !Set.copyOf(groups).equals(Set.copyOf(found.securityGroups())),
                () ->
                    calls.classic(
                        attempt.account(),
                        AwsCalls.WRITE,
                        "ApplySecurityGroupsToLoadBalancer of " + name,
                        elb ->
                            elb.applySecurityGroupsToLoadBalancer(
                                r -> r.loadBalancerName(name).securityGroups(groups)))))
        .flatMap(_ ->
            when(
                !missingListeners(wanted, found).isEmpty(),
                () ->
                    calls.classic(
                        attempt.account(),
                        AwsCalls.WRITE,
                        "CreateLoadBalancerListeners of " + name,
                        elb ->
                            elb.createLoadBalancerListeners(r ->
                                r.loadBalancerName(name)
                                    .listeners(missingListeners(wanted, found))))));
  }

  private static List<Listener> missingListeners(
      Params.ClassicLoadBalancer wanted, LoadBalancerDescription found) {
    return listeners(wanted).stream().filter(listener -> !has(found, listener)).toList();
  }

  private static boolean has(LoadBalancerDescription found, Listener wanted) {
    return found.listenerDescriptions().stream()
        .anyMatch(one ->
            one.listener().loadBalancerPort().equals(wanted.loadBalancerPort())
                && one.listener().instancePort().equals(wanted.instancePort()));
  }

  /** Sets health check, attributes and tags as declared. */
  private Uni<Void> settle(
      PartTry attempt, Params.ClassicLoadBalancer wanted, LoadBalancerDescription found) {
    String name = found.loadBalancerName();
    return when(
            !same(wanted.check(), found.healthCheck()),
            () ->
                calls.classic(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "ConfigureHealthCheck of " + name,
                    elb ->
                        elb.configureHealthCheck(r ->
                            r.loadBalancerName(name)
                                .healthCheck(check ->
                                    check
                                        .target(wanted.check().target())
                                        .interval(wanted.check().interval())
                                        .timeout(wanted.check().timeout())
                                        .healthyThreshold(wanted.check().healthy())
                                        .unhealthyThreshold(wanted.check().unhealthy())))))
        .flatMap(_ ->
            calls.classic(
                attempt.account(),
                AwsCalls.WRITE,
                "ModifyLoadBalancerAttributes of " + name,
                elb ->
                    elb.modifyLoadBalancerAttributes(r ->
                        r.loadBalancerName(name)
                            .loadBalancerAttributes(a ->
                                a.crossZoneLoadBalancing(c -> c.enabled(wanted.crossZone()))
                                    .connectionSettings(c -> c.idleTimeout(IDLE_SECONDS))))))
        .flatMap(_ -> BalancerTags.classic(calls, attempt, name, wanted.tags()));
  }

  private static List<String> without(List<String> all, List<String> others) {
    List<String> left = new ArrayList<>(all);
    left.removeAll(others);
    return left;
  }

  private static boolean same(Params.ClassicCheck wanted, HealthCheck found) {
    return found != null
        && wanted.equals(
            new Params.ClassicCheck(
                found.target(),
                found.interval(),
                found.timeout(),
                found.healthyThreshold(),
                found.unhealthyThreshold()));
  }

  private static Map<String, String> attributes(LoadBalancerDescription balancer) {
    return Map.of("dnsName", balancer.dnsName(), "name", balancer.loadBalancerName());
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return isAnothers(attempt, id)
        .call(anothers ->
            anothers
                ? Uni.createFrom().voidItem()
                : calls.classic(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DeleteLoadBalancer " + id,
                    elb -> elb.deleteLoadBalancer(r -> r.loadBalancerName(id))))
        .replaceWith(PartOutcome.gone());
  }

  @Override
  protected Uni<Map<String, LoadBalancerDescription>> described(
      Account account, List<String> names) {
    return calls
        .classic(
            account,
            AwsCalls.READ,
            "DescribeLoadBalancers",
            elb -> elb.describeLoadBalancers(r -> r.loadBalancerNames(names)))
        .map(answer ->
            answer.loadBalancerDescriptions().stream()
                .collect(
                    Collectors.toMap(
                        LoadBalancerDescription::loadBalancerName, Function.identity())));
  }

  @Override
  protected Sighting sighting(PartWatchRequest part, LoadBalancerDescription found) {
    // A later load balancer of the same name gets another DNS name.
    if (!found
        .dnsName()
        .equalsIgnoreCase(part.attributes().getOrDefault("dnsName", found.dnsName()))) {
      return Sighting.of(part.id(), Presence.UNKNOWN, Map.of());
    }
    boolean same =
        AwsCalls.applied(part, Params.ClassicLoadBalancer.class)
            .map(wanted -> asDeclared(wanted, part.inputs()::get, found))
            .orElse(true);
    return same
        ? Sighting.of(part.id(), Presence.READY, attributes(found))
        : Sighting.drift(
            part.id(),
            attributes(found),
            "The load balancer's subnets, security groups, listener or health check differ"
                + " from the spec");
  }

  private static boolean asDeclared(
      Params.ClassicLoadBalancer wanted,
      UnaryOperator<String> inputs,
      LoadBalancerDescription found) {
    Set<String> subnets = new HashSet<>();
    wanted.subnets().forEach(key -> subnets.add(inputs.apply(key)));
    return missingListeners(wanted, found).isEmpty()
        && same(wanted.check(), found.healthCheck())
        && subnets.equals(new HashSet<>(found.subnets()))
        && new HashSet<>(AwsCalls.groups(wanted.groups(), inputs))
            .equals(new HashSet<>(found.securityGroups()));
  }
}
