package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.ModifyTargetGroupResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.ProtocolEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroup;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroupAttribute;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetTypeEnum;

/** A target group of the control-plane machines, with its health check. */
public final class TargetGroupDriver extends BalancingDriver<TargetGroup> {
  public TargetGroupDriver(AwsCalls calls) {
    super(calls, PartKinds.TARGET_GROUP);
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String name = attempt.parameters(Params.TargetGroup.class).name();
    return LimitedCalls.absentIfUnknown(
            calls.elb(
                attempt.account(),
                AwsCalls.READ,
                "DescribeTargetGroups " + name,
                elb -> elb.describeTargetGroups(r -> r.names(name))))
        .flatMap(answer ->
            answer == null || answer.targetGroups().isEmpty()
                ? Uni.createFrom().item(Optional.empty())
                : LoadBalancerDriver.ifMine(
                    calls,
                    attempt,
                    answer.targetGroups().getFirst().targetGroupArn(),
                    "target group " + name));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.TargetGroup group = attempt.parameters(Params.TargetGroup.class);
    boolean path = !group.healthPath().isEmpty();
    return calls
        .elb(
            attempt.account(),
            AwsCalls.WRITE,
            "CreateTargetGroup " + group.name(),
            elb ->
                elb.createTargetGroup(r ->
                    r.name(group.name())
                        .port(group.port())
                        .protocol(ProtocolEnum.TCP)
                        .targetType(TargetTypeEnum.INSTANCE)
                        .ipAddressType(group.ipv6() == null ? null : "ipv6")
                        .vpcId(attempt.input(PartKinds.KEY_VPC))
                        .healthCheckEnabled(true)
                        .healthCheckProtocol(group.healthProtocol())
                        .healthCheckPath(path ? group.healthPath() : null)
                        .healthCheckPort(group.checkedPort())
                        .healthCheckIntervalSeconds(group.interval())
                        .healthCheckTimeoutSeconds(group.timeout())
                        .healthyThresholdCount(group.healthy())
                        .unhealthyThresholdCount(group.unhealthy())
                        .tags(LoadBalancerDriver.tags(group.tags()))))
        .map(answer -> answer.targetGroups().getFirst().targetGroupArn());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.TargetGroup group = attempt.parameters(Params.TargetGroup.class);
    // If client addresses are preserved, an API server that calls itself through the load balancer
    // gets no answer (kubernetes-sigs/cluster-api-provider-aws#3088).
    List<TargetGroupAttribute> attributes =
        List.of(
            attribute("preserve_client_ip.enabled", Boolean.toString(group.preserveClientIp())),
            attribute("target_health_state.unhealthy.connection_termination.enabled", "false"),
            attribute("target_health_state.unhealthy.draining_interval_seconds", "300"));
    return check(attempt, id, group)
        .call(() -> BalancerTags.elb(calls, attempt, id, group.tags()))
        .flatMap(_ ->
            calls.elb(
                attempt.account(),
                AwsCalls.WRITE,
                "ModifyTargetGroupAttributes of " + group.name(),
                elb ->
                    elb.modifyTargetGroupAttributes(
                        r -> r.targetGroupArn(id).attributes(attributes))))
        .map(_ -> PartOutcome.ready(id, Map.of("name", group.name())));
  }

  private Uni<Void> check(PartTry attempt, String id, Params.TargetGroup group) {
    if (attempt.request().verb() != Verb.UPDATE) {
      return Uni.createFrom().voidItem();
    }
    // Upstream's IAM policy does not allow ModifyTargetGroup, so it is called only if necessary.
    return described(attempt.account(), List.of(id))
        .map(found -> found.containsKey(id) && checkOf(found.get(id)).equals(checkOf(group)))
        .flatMap(same -> when(!same, () -> modify(attempt, id, group)));
  }

  private Uni<ModifyTargetGroupResponse> modify(
      PartTry attempt, String id, Params.TargetGroup group) {
    boolean path = !group.healthPath().isEmpty();
    return calls.elb(
        attempt.account(),
        AwsCalls.WRITE,
        "ModifyTargetGroup " + group.name(),
        elb ->
            elb.modifyTargetGroup(r ->
                r.targetGroupArn(id)
                    .healthCheckProtocol(group.healthProtocol())
                    .healthCheckPath(path ? group.healthPath() : null)
                    .healthCheckPort(group.checkedPort())
                    .healthCheckIntervalSeconds(group.interval())
                    .healthCheckTimeoutSeconds(group.timeout())
                    .healthyThresholdCount(group.healthy())
                    .unhealthyThresholdCount(group.unhealthy())));
  }

  @Override
  protected Uni<Map<String, TargetGroup>> described(Account account, List<String> arns) {
    return calls
        .elb(
            account,
            AwsCalls.READ,
            "DescribeTargetGroups",
            elb -> elb.describeTargetGroups(r -> r.targetGroupArns(arns)))
        .map(answer ->
            answer.targetGroups().stream()
                .collect(Collectors.toMap(TargetGroup::targetGroupArn, Function.identity())));
  }

  @Override
  protected Sighting sighting(PartWatchRequest part, TargetGroup found) {
    boolean same =
        AwsCalls.applied(part, Params.TargetGroup.class)
            .map(wanted -> checkOf(found).equals(checkOf(wanted)))
            .orElse(true);
    return same
        ? Sighting.of(part.id(), Presence.READY, Map.of())
        : Sighting.drift(
            part.id(), Map.of(), "The health check of the target group differs from the spec");
  }

  private static List<Object> checkOf(TargetGroup found) {
    return List.of(
        found.healthCheckProtocolAsString(),
        "traffic-port".equals(found.healthCheckPort())
            ? found.port().toString()
            : found.healthCheckPort(),
        found.healthCheckPath() == null ? "" : found.healthCheckPath(),
        found.healthCheckIntervalSeconds(),
        found.healthCheckTimeoutSeconds(),
        found.healthyThresholdCount(),
        found.unhealthyThresholdCount());
  }

  private static List<Object> checkOf(Params.TargetGroup wanted) {
    return List.of(
        wanted.healthProtocol(),
        wanted.checkedPort(),
        wanted.healthPath(),
        wanted.interval(),
        wanted.timeout(),
        wanted.healthy(),
        wanted.unhealthy());
  }

  private static TargetGroupAttribute attribute(String key, String value) {
    return TargetGroupAttribute.builder().key(key).value(value).build();
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .elb(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteTargetGroup " + id,
            elb -> elb.deleteTargetGroup(r -> r.targetGroupArn(id)))
        .map(_ -> PartOutcome.gone());
  }
}
