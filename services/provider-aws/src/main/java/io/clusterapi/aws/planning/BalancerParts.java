package io.clusterapi.aws.planning;

import static io.clusterapi.aws.planning.PartKinds.KEY_DNS;
import static io.clusterapi.aws.planning.PartKinds.KEY_GATEWAY;
import static io.clusterapi.aws.planning.PartKinds.KEY_LISTENER;
import static io.clusterapi.aws.planning.PartKinds.KEY_LOAD_BALANCER;
import static io.clusterapi.aws.planning.PartKinds.KEY_TARGET_GROUP;
import static io.clusterapi.aws.planning.PartKinds.KEY_VPC;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec.AdditionalHealthCheck;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec.AdditionalListener;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec.HealthCheck;
import io.clusterapi.model.infrastructure.aws.Partitions;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The parts of one load balancer of the API servers: a network load balancer with its target group,
 * or a classic one.
 */
final class BalancerParts {
  private static final Set<String> WITH_PATH = Set.of("HTTP", "HTTPS");

  /** The beginning of the key of a subnet that only the load balancer uses. */
  private static final String OWN_SUBNET = "subnet-of-balancer-";

  private final Balancer which;
  private final AWSCluster object;
  private final AWSLoadBalancerSpec declared;
  private final String cluster;
  private final int apiPort;
  private final int serverPort;
  private final AwsTags tags;

  BalancerParts(
      Balancer which,
      AWSCluster object,
      String cluster,
      int apiPort,
      int serverPort,
      AwsTags tags) {
    this.which = which;
    this.object = object;
    this.declared = which.declared(object);
    this.cluster = cluster;
    this.apiPort = apiPort;
    this.serverPort = serverPort;
    this.tags = tags;
  }

  String key() {
    return which.key(KEY_LOAD_BALANCER);
  }

  private boolean classic() {
    return which.isClassic(object);
  }

  /** Checks that no other owner has the name of the API servers' load balancer or EKS cluster. */
  PartSpec freeName() {
    String key = PartKinds.FREE_NAME;
    if (object instanceof EksNetwork eks) {
      return PartSpec.of(
              key, EksKinds.FREE_NAME, new Params.FreeName(EksKinds.CLUSTER, eks.eksName()))
          .lookedUp();
    }
    String kind = classic() ? PartKinds.CLASSIC_LOAD_BALANCER : PartKinds.LOAD_BALANCER;
    return PartSpec.of(key, PartKinds.FREE_NAME, new Params.FreeName(kind, name())).lookedUp();
  }

  /** Whether a removed second load balancer still exists, and cannot become the declared one. */
  boolean awaitsRemoval(Parts known) {
    return which == Balancer.SECONDARY
        && (known.isMadeOtherwise(network(List.of(), ""), "name")
            || known.isMadeOtherwise(targetGroup(known), "ipv6"));
  }

  /** The parts that depend on the VPC only. */
  List<PartSpec> inVpc(Parts known) {
    return classic()
        ? List.of()
        : Stream.concat(
                Stream.of(targetGroup(known)),
                which.listeners(object).stream().map(this::targetGroup))
            .toList();
  }

  private String groupKey(AdditionalListener listener) {
    return which.key(KEY_TARGET_GROUP + "-" + listener.port);
  }

  private PartSpec targetGroup(AdditionalListener listener) {
    AdditionalHealthCheck check =
        listener.healthCheck == null ? new AdditionalHealthCheck() : listener.healthCheck;
    String protocol = check.protocol == null ? "TCP" : check.protocol;
    String path = check.path == null || check.path.isEmpty() ? "/" : check.path;
    String key = groupKey(listener);
    return PartSpec.of(
            key,
            PartKinds.TARGET_GROUP,
            new Params.TargetGroup(
                AwsNames.additionalTargetGroup(object.getMetadata().getUid(), key),
                listener.port.intValue(),
                protocol,
                WITH_PATH.contains(protocol) ? path : "",
                interval(check.intervalSeconds, check.timeoutSeconds, 10),
                timeout(check.intervalSeconds, check.timeoutSeconds, 5),
                number(check.thresholdCount, 5),
                number(check.unhealthyThresholdCount, 3),
                Boolean.TRUE.equals(declared.preserveClientIP),
                tags.of(key, "apiserver", cluster + "-additional-listener-" + listener.port),
                Ipv6.targetsUseIt(object, listener.targetGroupIPType) ? true : null,
                Long.toString(LoadBalancerType.checkedPort(listener))))
        .dependsOn(KEY_VPC)
        .watched();
  }

  private PartSpec listener(AdditionalListener listener) {
    String key = which.key(KEY_LISTENER + "-" + listener.port);
    return PartSpec.of(
            key,
            PartKinds.LISTENER,
            new Params.Listener(
                listener.port.intValue(),
                tags.of(key, "apiserver", name() + "-" + key),
                groupKey(listener)))
        .dependsOn(which.key(KEY_LOAD_BALANCER), groupKey(listener))
        .watched();
  }

  /** AWS cannot rename a group, and releases up to 0.4 chose shorter names. */
  private String nameTargetGroup(Parts known) {
    String key = which.key(KEY_TARGET_GROUP);
    return known
        .findParameter(key, "name")
        .orElseGet(() -> AwsNames.targetGroup(object.getMetadata().getUid(), key));
  }

  private PartSpec targetGroup(Parts known) {
    String protocol = checkProtocol();
    HealthCheck check = declared.healthCheck == null ? new HealthCheck() : declared.healthCheck;
    return PartSpec.of(
            which.key(KEY_TARGET_GROUP),
            PartKinds.TARGET_GROUP,
            new Params.TargetGroup(
                nameTargetGroup(known),
                serverPort,
                protocol,
                WITH_PATH.contains(protocol) ? "/readyz" : "",
                interval(check.intervalSeconds, check.timeoutSeconds, 5),
                timeout(check.intervalSeconds, check.timeoutSeconds, 4),
                number(check.thresholdCount, 2),
                number(check.unhealthyThresholdCount, 6),
                Boolean.TRUE.equals(declared.preserveClientIP),
                tags.of(which.key(KEY_TARGET_GROUP), "apiserver", cluster + "-apiserver-target"),
                Ipv6.targetsUseIt(object, declared.targetGroupIPType) ? true : null,
                null))
        .dependsOn(KEY_VPC)
        .watched();
  }

  /**
   * The parts that depend on subnets.
   *
   * @param defaults keys of the subnets' parts for an internal load balancer or a public one,
   *     unless it declares its own
   * @param keys the keys of the cluster's subnets, by their identifiers and names
   * @param behindOwnGateway whether the internet gateway is one of the cluster's parts
   */
  List<PartSpec> inSubnets(
      Function<Boolean, List<String>> defaults,
      Map<String, String> keys,
      boolean behindOwnGateway) {
    if (object instanceof EksNetwork) {
      return List.of();
    }
    List<PartSpec> specs = new ArrayList<>();
    boolean primary = which == Balancer.PRIMARY;
    List<String> subnets = defaults.apply(which.isInternal(object));
    if (declared.subnets != null && !declared.subnets.isEmpty()) {
      subnets =
          declared.subnets.stream()
              .map(id -> keys.getOrDefault(id, which.key(OWN_SUBNET + id)))
              .distinct()
              .sorted()
              .toList();
      declared.subnets.stream()
          .filter(id -> !keys.containsKey(id))
          .distinct()
          .forEach(id ->
              specs.add(
                  PartSpec.of(
                          which.key(OWN_SUBNET + id),
                          PartKinds.BALANCER_SUBNET,
                          new Params.BalancerSubnet(id))
                      .dependsOn(KEY_VPC)
                      .lookedUp()));
    }
    String group = PartKinds.group(SecurityRules.API_LB);
    PartSpec balancer =
        (classic() ? classic(subnets, group) : network(subnets, group))
            .dependsOn(subnets.toArray(String[]::new))
            .dependsOn(group)
            .watched();
    if (behindOwnGateway) {
      balancer = balancer.dependsOn(KEY_GATEWAY);
    }
    // A new load balancer has another address, which only the user's own DNS name can follow.
    specs.add(primary && Balancer.isHostFixed(object) ? balancer.irreplaceable() : balancer);
    if (!classic()) {
      specs.add(
          PartSpec.of(
                  which.key(KEY_LISTENER),
                  PartKinds.LISTENER,
                  new Params.Listener(
                      LoadBalancerType.port(object, apiPort),
                      tags.of(which.key(KEY_LISTENER), "apiserver", name() + "-listener"),
                      primary ? null : which.key(KEY_TARGET_GROUP)))
              .dependsOn(which.key(KEY_LOAD_BALANCER), which.key(KEY_TARGET_GROUP))
              .watched());
      which.listeners(object).forEach(listener -> specs.add(listener(listener)));
    }
    // Machines join through the primary one, so only its name must resolve by default.
    if (primary || "Enabled".equals(declared.dnsResolutionCheck)) {
      specs.add(
          PartSpec.of(
                  which.key(KEY_DNS),
                  PartKinds.DNS,
                  new Params.Dns(!"None".equals(declared.dnsResolutionCheck)))
              .dependsOn(which.key(KEY_LOAD_BALANCER))
              .lookedUp());
    }
    return Collections.unmodifiableList(specs);
  }

  private PartSpec network(List<String> subnets, String group) {
    return PartSpec.of(
        which.key(KEY_LOAD_BALANCER),
        PartKinds.LOAD_BALANCER,
        new Params.LoadBalancer(
            name(),
            which.scheme(object),
            Boolean.TRUE.equals(declared.crossZoneLoadBalancing),
            subnets,
            groups(group),
            tags.of(which.key(KEY_LOAD_BALANCER), "apiserver", name()),
            Ipv6.isEnabled(object.getSpec()) ? true : null));
  }

  /** The health check must pass quickly: kubeadm init waits only a minute for the endpoint. */
  private PartSpec classic(List<String> subnets, String group) {
    HealthCheck check = declared.healthCheck == null ? new HealthCheck() : declared.healthCheck;
    String protocol = checkProtocol();
    int endpointPort = LoadBalancerType.port(object, apiPort);
    String target = protocol + ":" + serverPort + (WITH_PATH.contains(protocol) ? "/readyz" : "");
    return PartSpec.of(
        which.key(KEY_LOAD_BALANCER),
        PartKinds.CLASSIC_LOAD_BALANCER,
        new Params.ClassicLoadBalancer(
            name(),
            which.scheme(object),
            Boolean.TRUE.equals(declared.crossZoneLoadBalancing),
            apiPort,
            new Params.ClassicCheck(
                target,
                interval(check.intervalSeconds, check.timeoutSeconds, 5),
                timeout(check.intervalSeconds, check.timeoutSeconds, 4),
                number(check.thresholdCount, 2),
                number(check.unhealthyThresholdCount, 6)),
            subnets,
            groups(group),
            tags.of(which.key(KEY_LOAD_BALANCER), "apiserver", name()),
            endpointPort == apiPort ? null : endpointPort,
            serverPort == apiPort ? null : serverPort));
  }

  /**
   * The declared protocol of the health check, else TCP. Upstream checks classic load balancers by
   * SSL, but that check supports no cipher that Kubernetes v1.30 and newer offer
   * (kubernetes-sigs/cluster-api-provider-aws#5139).
   */
  private String checkProtocol() {
    return declared.healthCheckProtocol == null ? "TCP" : declared.healthCheckProtocol;
  }

  private List<String> groups(String own) {
    if (!classic() && !Partitions.networkBalancersTakeGroups(object.getSpec().region)) {
      return List.of();
    }
    List<String> groups = new ArrayList<>(List.of(own));
    if (declared.additionalSecurityGroups != null) {
      groups.addAll(declared.additionalSecurityGroups);
    }
    return Collections.unmodifiableList(groups);
  }

  private String name() {
    return which.nameIn(object, cluster);
  }

  private static int number(Long value, int fallback) {
    return value == null ? fallback : value.intValue();
  }

  /**
   * AWS needs a timeout below the interval, so the default of each yields to the declared other.
   */
  private static int interval(Long interval, Long timeout, int usual) {
    return number(interval, Math.max(usual, number(timeout, 0) + 1));
  }

  private static int timeout(Long interval, Long timeout, int usual) {
    return number(timeout, Math.min(usual, number(interval, Integer.MAX_VALUE) - 1));
  }
}
