package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.provider.contract.InheritanceContract;
import io.clusterapi.provider.contract.ProviderRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagSpecification;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancer;

/** A cluster in one zone, with upstream's names and tags and none of ours. */
class AwsInheritanceTest extends InheritanceContract<AwsFixture> {
  private static final String OWNED = "sigs.k8s.io/cluster-api-provider-aws/cluster/demo";
  private static final String ZONE = AwsFixture.ZONE;

  private final Map<String, String> groups = new HashMap<>();
  private Ec2AsyncClient ec2;
  private ElasticLoadBalancingV2AsyncClient elb;
  private String vpc;
  private String hidden;
  private String nat;
  private String targets;
  private int endpointPort = 6443;

  AwsInheritanceTest() {
    super(new AwsFixture());
  }

  @Test
  void aNetworkThatLacksAPartIsRefused() {
    ProviderRun run = arrive();
    ec2.deleteNatGateway(r -> r.natGatewayId(nat)).join();

    assertThat(surveyAll(run))
        .singleElement()
        .asString()
        .startsWith("would create address-" + ZONE);
  }

  @Test
  void aLoadBalancerThatIsNotTheEndpointIsRefused() {
    ProviderRun run = arrive();
    edit(
        run,
        run.clusterObject(),
        cluster -> cluster.withObject("/spec/controlPlaneEndpoint").put("host", "other.example"));

    assertThat(surveyAll(run))
        .anyMatch(problem -> problem.startsWith("would create load-balancer"));
  }

  @Test
  void aLoadBalancerThatForwardsToAnotherPortIsTakenOver() {
    endpointPort = 443;
    ProviderRun run = arrive();
    AwsListenersTest.tellPort443(run);
    AwsListenersTest.tellBindPort(run, 6443);

    assertThat(surveyAll(run)).isEmpty();
    assertThat(run.clusterParts().get("target-group").id()).isEqualTo(targets);
  }

  @Test
  void aSecondLoadBalancerIsTakenOverWithTheGroupOfEachListener() {
    ProviderRun run = arrive();
    ObjectNode declared =
        json(
            "{'name':'second','scheme':'internal','loadBalancerType':'nlb','additionalListeners':[{'port':9345}]}");
    edit(
        run,
        run.clusterObject(),
        cluster -> cluster.withObject("/spec").set("secondaryControlPlaneLoadBalancer", declared));
    assertThat(surveyAll(run))
        .anyMatch(problem -> problem.startsWith("would create load-balancer-secondary"));

    LoadBalancer made = balancer("second", "internal", hidden);
    String api = listener(made, 6443, "apiserver-target-b4n8z", 6443);
    String other = listener(made, 9345, "additional-listener-c5m9w", 9345);
    assertThat(surveyAll(run)).isEmpty();
    new SecondBalancer(run, fixture.clients(cloud.simulator())).awaitTargets(9345, "cp-0");

    assertThat(
            Stream.of(
                    "load-balancer-secondary",
                    "target-group",
                    "target-group-secondary",
                    "target-group-9345-secondary")
                .map(key -> run.clusterParts().get(key).id()))
        .containsExactly(made.loadBalancerArn(), targets, api, other);
    run.delete();
  }

  @Override
  protected void layOutCluster(ProviderRun run, ObjectNode cluster) {
    ec2 = fixture.ec2(run);
    elb = fixture.clients(cloud.simulator()).loadBalancing(AwsFixture.ACCOUNT);
    vpc =
        ec2.createVpc(r ->
                r.cidrBlock("10.0.0.0/16")
                    .tagSpecifications(tags(ResourceType.VPC, "demo-vpc", "common")))
            .join()
            .vpc()
            .vpcId();
    // Not the default layout: the list in the spec decides.
    String open = subnet("public", "10.0.16.0/20");
    hidden = subnet("private", "10.0.128.0/17");
    String gateway =
        ec2.createInternetGateway(
                r -> r.tagSpecifications(tags(ResourceType.INTERNET_GATEWAY, "demo-igw", "common")))
            .join()
            .internetGateway()
            .internetGatewayId();
    ec2.attachInternetGateway(r -> r.internetGatewayId(gateway).vpcId(vpc)).join();
    String address =
        ec2.allocateAddress(r ->
                r.domain("vpc")
                    .tagSpecifications(tags(ResourceType.ELASTIC_IP, "demo-eip-common", "common")))
            .join()
            .allocationId();
    nat =
        ec2.createNatGateway(r ->
                r.subnetId(open)
                    .allocationId(address)
                    .tagSpecifications(tags(ResourceType.NATGATEWAY, "demo-nat", "common")))
            .join()
            .natGateway()
            .natGatewayId();
    await(() ->
        ec2.describeNatGateways(r -> r.natGatewayIds(nat))
            .join()
            .natGateways()
            .getFirst()
            .stateAsString()
            .equals("available"));
    routes("public", open, gateway, null);
    routes("private", hidden, null, nat);
    for (String role : List.of("apiserver-lb", "lb", "controlplane", "node")) {
      groups.put(
          role,
          ec2.createSecurityGroup(r ->
                  r.vpcId(vpc)
                      .groupName("demo-" + role)
                      .description("Kubernetes cluster demo: " + role)
                      .tagSpecifications(tags(ResourceType.SECURITY_GROUP, "demo-" + role, role)))
              .join()
              .groupId());
    }
    LoadBalancer first = balancer("default-demo-apiserver", "internet-facing", open);
    targets = listener(first, endpointPort, "apiserver-target-x7k2q", 6443);
    cluster
        .withObject("/spec/network/vpc")
        .put("id", vpc)
        .put("cidrBlock", "10.0.0.0/16")
        .put("internetGatewayId", gateway);
    cluster
        .withObject("/spec/network")
        .putArray("subnets")
        .add(declared("public", open, "10.0.16.0/20"))
        .add(declared("private", hidden, "10.0.128.0/17"));
    cluster
        .withObject("/spec/controlPlaneEndpoint")
        .put("host", first.dnsName())
        .put("port", endpointPort);
    cluster.set(
        "status",
        json("{'ready':true,'networkStatus':{'apiServerElb':{'name':'default-demo-apiserver'}}}"));
  }

  private static ObjectNode declared(String role, String id, String range) {
    return json(
        "{'id':'demo-subnet-%s-%s','resourceID':'%s','cidrBlock':'%s','availabilityZone':'%s','isPublic':%s}"
            .formatted(role, ZONE, id, range, ZONE, role.equals("public")));
  }

  private String subnet(String role, String range) {
    return ec2.createSubnet(r ->
            r.vpcId(vpc)
                .cidrBlock(range)
                .availabilityZone(ZONE)
                .tagSpecifications(
                    tags(ResourceType.SUBNET, "demo-subnet-" + role + "-" + ZONE, role)))
        .join()
        .subnet()
        .subnetId();
  }

  private void routes(String role, String subnet, String gateway, String natGateway) {
    String table =
        ec2.createRouteTable(r ->
                r.vpcId(vpc)
                    .tagSpecifications(
                        tags(ResourceType.ROUTE_TABLE, "demo-rt-" + role + "-" + ZONE, "common")))
            .join()
            .routeTable()
            .routeTableId();
    ec2.createRoute(r ->
            r.routeTableId(table)
                .destinationCidrBlock("0.0.0.0/0")
                .gatewayId(gateway)
                .natGatewayId(natGateway))
        .join();
    ec2.associateRouteTable(r -> r.routeTableId(table).subnetId(subnet)).join();
  }

  private LoadBalancer balancer(String name, String scheme, String subnet) {
    return elb.createLoadBalancer(r ->
            r.name(name)
                .type("network")
                .scheme(scheme)
                .subnets(subnet)
                .securityGroups(groups.get("apiserver-lb"))
                .tags(tag -> tag.key(OWNED).value("owned")))
        .join()
        .loadBalancers()
        .getFirst();
  }

  /** Makes a listener, and returns its new target group. */
  private String listener(LoadBalancer made, int port, String name, int targetPort) {
    String group =
        elb.createTargetGroup(r ->
                r.name(name)
                    .port(targetPort)
                    .protocol("TCP")
                    .vpcId(vpc)
                    .tags(tag -> tag.key(OWNED).value("owned")))
            .join()
            .targetGroups()
            .getFirst()
            .targetGroupArn();
    elb.createListener(r ->
            r.loadBalancerArn(made.loadBalancerArn())
                .port(port)
                .protocol("TCP")
                .defaultActions(action -> action.type("forward").targetGroupArn(group)))
        .join();
    return group;
  }

  @Override
  protected String layOutMachine(ProviderRun run, String name, boolean controlPlane) {
    String image =
        ec2
            .describeImages(r ->
                r.filters(filter -> filter.name("name").values("capa-ami-ubuntu-24.04-*1.35.3-*")))
            .join()
            .images()
            .stream()
            .filter(one -> one.architectureAsString().equals("x86_64"))
            .findFirst()
            .orElseThrow()
            .imageId();
    List<String> worn =
        Stream.of("node", "lb", "controlplane")
            .limit(controlPlane ? 3 : 2)
            .map(groups::get)
            .toList();
    String id =
        ec2.runInstances(r ->
                r.imageId(image)
                    .instanceType("m5.large")
                    .minCount(1)
                    .maxCount(1)
                    .subnetId(hidden)
                    .securityGroupIds(worn)
                    .tagSpecifications(
                        tags(ResourceType.INSTANCE, name, controlPlane ? "control-plane" : "node")))
            .join()
            .instances()
            .getFirst()
            .instanceId();
    await(() ->
        ec2.describeInstances(r -> r.instanceIds(id))
            .join()
            .reservations()
            .getFirst()
            .instances()
            .getFirst()
            .state()
            .nameAsString()
            .equals("running"));
    if (controlPlane) {
      elb.registerTargets(
              r -> r.targetGroupArn(targets).targets(target -> target.id(id).port(6443)))
          .join();
    }
    return "aws:///" + ZONE + "/" + id;
  }

  @Override
  protected String missingHost() {
    return "aws:///" + ZONE + "/i-0123456789abcdef0";
  }

  private static TagSpecification tags(ResourceType type, String name, String role) {
    return TagSpecification.builder()
        .resourceType(type)
        .tags(
            tag(OWNED, "owned"),
            tag("Name", name),
            tag("sigs.k8s.io/cluster-api-provider-aws/role", role))
        .build();
  }

  private static Tag tag(String key, String value) {
    return Tag.builder().key(key).value(value).build();
  }
}
