package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthStateEnum;

/** Registers a control-plane instance with the target group. */
public final class TargetDriver extends RegisteringDriver {
  public TargetDriver(AwsCalls calls) {
    super(calls, PartKinds.TARGET);
  }

  @Override
  protected Uni<?> register(PartTry attempt, String id) {
    Params.Target target = attempt.parameters(Params.Target.class);
    return calls.elb(
        attempt.account(),
        AwsCalls.WRITE,
        "RegisterTargets " + id,
        elb ->
            elb.registerTargets(r ->
                r.targetGroupArn(target.targetGroup()).targets(t -> t.id(id).port(target.port()))));
  }

  /** A batch ends with its last call, and calls at rest are slow in a large account. */
  @Override
  public int batch() {
    return 20;
  }

  /**
   * Makes one call for each target group, since AWS describes the health of one at a time. The
   * parts of an instance share its identifier and thus one sighting: if any group lacks it, all
   * register it again.
   */
  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    Map<String, List<PartWatchRequest>> byGroup = new TreeMap<>();
    for (PartWatchRequest part : parts) {
      AwsCalls.applied(part, Params.Target.class)
          .ifPresent(target ->
              byGroup.computeIfAbsent(target.targetGroup(), _ -> new ArrayList<>()).add(part));
    }
    return Multi.createFrom()
        .iterable(byGroup.entrySet())
        .onItem()
        .transformToUniAndConcatenate(group ->
            registered(account, group.getKey())
                .map(ids ->
                    group.getValue().stream()
                        .map(PartWatchRequest::id)
                        .filter(id -> !ids.contains(id))
                        .toList()))
        .collect()
        .<Set<String>>in(HashSet::new, Set::addAll)
        .map(missing ->
            byGroup.values().stream()
                .flatMap(List::stream)
                .map(part ->
                    sighting(part, missing.contains(part.id()) ? Set.of() : Set.of(part.id())))
                .toList());
  }

  private Uni<Set<String>> registered(Account account, String group) {
    return LimitedCalls.absentIfUnknown(
            calls.elb(
                account,
                AwsCalls.READ,
                "DescribeTargetHealth of " + group,
                elb -> elb.describeTargetHealth(r -> r.targetGroupArn(group))))
        .map(answer ->
            answer == null
                ? Set.<String>of()
                : answer.targetHealthDescriptions().stream()
                    .filter(one -> one.targetHealth().state() != TargetHealthStateEnum.DRAINING)
                    .map(one -> one.target().id())
                    .collect(Collectors.toSet()));
  }

  @Override
  protected Uni<?> deregister(PartTry attempt, String id) {
    Params.Target target = attempt.parameters(Params.Target.class);
    return calls.elb(
        attempt.account(),
        AwsCalls.WRITE,
        "DeregisterTargets " + id,
        elb ->
            elb.deregisterTargets(r ->
                r.targetGroupArn(target.targetGroup()).targets(t -> t.id(id).port(target.port()))));
  }
}
