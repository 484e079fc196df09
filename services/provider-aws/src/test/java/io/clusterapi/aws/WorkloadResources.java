package io.clusterapi.aws;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.contract.ProviderFixture;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.PartState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.Tag;

/** Creates what the controllers inside a cluster create in its network. Returns the identifiers. */
record WorkloadResources(AwsClients clients, ProviderRun run) {
  /** The cloud controller manager's tags. */
  static Map<String, String> ofService(String cluster) {
    return Map.of(
        "kubernetes.io/cluster/" + cluster, "owned", "kubernetes.io/service-name", "shop/web");
  }

  ProviderFixture.Planted plant() {
    String cluster =
        run.clusterParts().containsKey(EksKinds.KEY_CLUSTER)
            ? run.clusterParts().get(EksKinds.KEY_CLUSTER).id()
            : ProviderFixture.NAME;
    Map<String, String> tags = ofService(cluster);
    String group = group("k8s-elb-a1b2c3", tags);
    List<String> destroyed = new ArrayList<>(network("d4e5f6", tags));
    destroyed.addAll(List.of(group, classic("a1b2c3", group, tags), targetGroup("alone", tags)));
    return new ProviderFixture.Planted(
        destroyed, List.of(volume(cluster)), List.of(volume("other")));
  }

  String group(String name, Map<String, String> tags) {
    return clients
        .ec2(AwsFixture.ACCOUNT)
        .createSecurityGroup(r ->
            r.groupName(name)
                .description("Security group for Kubernetes ELB")
                .vpcId(vpc())
                .tagSpecifications(AwsCalls.tags(ResourceType.SECURITY_GROUP, tags)))
        .join()
        .groupId();
  }

  String classic(String name, String group, Map<String, String> tags) {
    clients
        .classic(AwsFixture.ACCOUNT)
        .createLoadBalancer(r ->
            r.loadBalancerName(name)
                .subnets(subnet())
                .securityGroups(group)
                .listeners(l ->
                    l.protocol("TCP")
                        .loadBalancerPort(80)
                        .instanceProtocol("TCP")
                        .instancePort(30080))
                .tags(
                    tags.entrySet().stream()
                        .map(tag ->
                            software.amazon.awssdk.services.elasticloadbalancing.model.Tag.builder()
                                .key(tag.getKey())
                                .value(tag.getValue())
                                .build())
                        .toList()))
        .join();
    return name;
  }

  /** A network load balancer, and its target group without the cluster's tag. */
  List<String> network(String name, Map<String, String> tags) {
    String balancer =
        v2().createLoadBalancer(
                r -> r.name(name).type("network").subnets(subnet()).tags(tags(tags)))
            .join()
            .loadBalancers()
            .getFirst()
            .loadBalancerArn();
    String targets = targetGroup(name, Map.of("team", "shop"));
    v2().createListener(r ->
            r.loadBalancerArn(balancer)
                .protocol("TCP")
                .port(80)
                .defaultActions(a -> a.type("forward").targetGroupArn(targets)))
        .join();
    return List.of(balancer, targets);
  }

  String targetGroup(String name, Map<String, String> tags) {
    return v2().createTargetGroup(
            r -> r.name(name).protocol("TCP").port(30080).vpcId(vpc()).tags(tags(tags)))
        .join()
        .targetGroups()
        .getFirst()
        .targetGroupArn();
  }

  String networkInterface(String description) {
    return clients
        .ec2(AwsFixture.ACCOUNT)
        .createNetworkInterface(r -> r.subnetId(subnet()).description(description))
        .join()
        .networkInterface()
        .networkInterfaceId();
  }

  /** A volume of the EBS CSI driver. */
  String volume(String cluster) {
    Map<String, String> tags =
        Map.of(
            "kubernetes.io/cluster/" + cluster,
            "owned",
            "kubernetes.io/created-for/pvc/namespace",
            "shop",
            "kubernetes.io/created-for/pvc/name",
            "data");
    return clients
        .ec2(AwsFixture.ACCOUNT)
        .createVolume(r ->
            r.availabilityZone(AwsFixture.ZONE)
                .size(100)
                .tagSpecifications(AwsCalls.tags(ResourceType.VOLUME, tags)))
        .join()
        .volumeId();
  }

  private String vpc() {
    return run.clusterParts().get(PartKinds.KEY_VPC).id();
  }

  /** A public one, if there is any. */
  private String subnet() {
    Map<String, PartState> parts = run.clusterParts();
    PartState hidden = parts.get(PartKinds.subnet(false, AwsFixture.ZONE));
    return parts.getOrDefault(PartKinds.subnet(true, AwsFixture.ZONE), hidden).id();
  }

  private static List<Tag> tags(Map<String, String> tags) {
    return tags.entrySet().stream()
        .map(tag -> Tag.builder().key(tag.getKey()).value(tag.getValue()).build())
        .toList();
  }

  private ElasticLoadBalancingV2AsyncClient v2() {
    return clients.loadBalancing(AwsFixture.ACCOUNT);
  }
}
