package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.driver.NetworkPace;
import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.ActionTypeEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.Listener;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.ProtocolEnum;

/**
 * A listener that forwards a port of the load balancer to a target group. A port has one listener
 * at most.
 */
public final class ListenerDriver implements PartDriver {
  private final AwsCalls calls;

  public ListenerDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.LISTENER;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    int port = attempt.parameters(Params.Listener.class).port();
    String balancer =
        attempt.input(Balancer.ofPart(attempt.key()).key(PartKinds.KEY_LOAD_BALANCER));
    return LimitedCalls.absentIfUnknown(
            calls.elb(
                attempt.account(),
                AwsCalls.READ,
                "DescribeListeners of " + balancer,
                elb -> elb.describeListeners(r -> r.loadBalancerArn(balancer))))
        .map(answer ->
            answer == null
                ? Optional.empty()
                : answer.listeners().stream()
                    .filter(listener -> listener.port() == port)
                    .map(Listener::listenerArn)
                    .findFirst());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.Listener listener = attempt.parameters(Params.Listener.class);
    return calls
        .elb(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateListener on port " + listener.port(),
            elb ->
                elb.createListener(r ->
                    r.loadBalancerArn(
                            attempt.input(
                                Balancer.ofPart(attempt.key()).key(PartKinds.KEY_LOAD_BALANCER)))
                        .port(listener.port())
                        .protocol(ProtocolEnum.TCP)
                        .defaultActions(a ->
                            a.type(ActionTypeEnum.FORWARD)
                                .targetGroupArn(attempt.input(listener.groupKey())))
                        .tags(LoadBalancerDriver.tags(listener.tags()))))
        .map(answer -> answer.listeners().getFirst().listenerArn());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.Listener listener = attempt.parameters(Params.Listener.class);
    if (attempt.request().verb() != Verb.UPDATE) {
      return BalancerTags.elb(calls, attempt, id, listener.tags())
          .replaceWith(PartOutcome.ready(id, Map.of()));
    }
    String group = attempt.input(listener.groupKey());
    // Upstream's IAM policy does not allow ModifyListener, so it is called only if necessary.
    return described(attempt.account(), List.of(id))
        .map(found -> found.containsKey(id) && leads(found.get(id), listener.port(), group))
        .flatMap(right ->
            right ? Uni.createFrom().voidItem() : modify(attempt, id, listener.port(), group))
        .flatMap(_ -> BalancerTags.elb(calls, attempt, id, listener.tags()))
        .map(_ -> PartOutcome.ready(id, Map.of()));
  }

  private static boolean leads(Listener listener, int port, String group) {
    return listener.port() == port
        && listener.defaultActions().stream()
            .anyMatch(action -> group.equals(action.targetGroupArn()));
  }

  private Uni<Void> modify(PartTry attempt, String id, int port, String group) {
    return calls
        .elb(
            attempt.account(),
            AwsCalls.WRITE,
            "ModifyListener " + id,
            elb ->
                elb.modifyListener(r ->
                    r.listenerArn(id)
                        .port(port)
                        .protocol(ProtocolEnum.TCP)
                        .defaultActions(a -> a.type(ActionTypeEnum.FORWARD).targetGroupArn(group))))
        .replaceWithVoid();
  }

  @Override
  public int batch() {
    return 20;
  }

  @Override
  public int intervalsPerObservation() {
    return NetworkPace.TURNS;
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    List<String> arns = parts.stream().map(PartWatchRequest::id).distinct().toList();
    // If one ARN is gone the whole call fails; then the driver asks for each by itself.
    return LimitedCalls.absentIfUnknown(described(account, arns))
        .flatMap(found -> found != null ? Uni.createFrom().item(found) : oneByOne(account, arns))
        .map(found -> parts.stream().map(part -> sighting(part, found.get(part.id()))).toList());
  }

  private Uni<Map<String, Listener>> oneByOne(Account account, List<String> arns) {
    return Multi.createFrom()
        .iterable(arns)
        .onItem()
        .transformToUniAndConcatenate(arn ->
            LimitedCalls.absentIfUnknown(described(account, List.of(arn)))
                .map(found -> found == null ? Map.<String, Listener>of() : found))
        .collect()
        .in(HashMap::new, Map::putAll);
  }

  private Uni<Map<String, Listener>> described(Account account, List<String> arns) {
    return calls
        .elb(
            account,
            AwsCalls.READ,
            "DescribeListeners",
            elb -> elb.describeListeners(r -> r.listenerArns(arns)))
        .map(answer ->
            answer.listeners().stream()
                .collect(Collectors.toMap(Listener::listenerArn, Function.identity())));
  }

  private static Sighting sighting(PartWatchRequest part, Listener listener) {
    if (listener == null) {
      return Sighting.of(part.id(), Presence.UNKNOWN, Map.of());
    }
    boolean leads =
        listener.defaultActions().stream()
            .map(action -> action.targetGroupArn())
            .anyMatch(part.inputs()::containsValue);
    return leads
        ? Sighting.of(part.id(), Presence.READY, Map.of())
        : Sighting.drift(part.id(), Map.of(), "The listener does not forward to its target group");
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .elb(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteListener " + id,
            elb -> elb.deleteListener(r -> r.listenerArn(id)))
        .map(_ -> PartOutcome.gone());
  }
}
