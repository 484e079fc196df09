package io.clusterapi.simulator.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.http.CloudResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A call looks at the resources that it touches, however many others there are. */
class AwsWorkTest {
  private static final String BALANCING = "elasticloadbalancing";

  private ScriptedCloud cloud;
  private int made;

  @Test
  void aMachineCostsTheSameInASubnetOfFiveAndOfSixty() throws IOException {
    try (ScriptedCloud scripted = new ScriptedCloud()) {
      cloud = scripted;
      String subnet = network();
      long[] reads = new long[60];
      for (int i = 0; i < reads.length; i++) {
        launch(subnet);
        long before = cloud.countReads();
        String id = launch(subnet);
        assertThat(call("ec2", "DescribeSubnets", "SubnetId.1", subnet))
            .contains("<availableIpAddressCount>" + (251 - i - 2) + "<");
        call("ec2", "TerminateInstances", "InstanceId.1", id);
        cloud.settle();
        reads[i] = cloud.countReads() - before;
      }
      assertThat(reads[59]).isEqualTo(reads[4]);
    }
  }

  @Test
  void aClusterCostsTheSameBesideFiveAndFortyOthers() throws IOException {
    try (ScriptedCloud scripted = new ScriptedCloud()) {
      cloud = scripted;
      long[] reads = new long[40];
      for (int i = 0; i < reads.length; i++) {
        long before = cloud.countReads();
        String subnet = network();
        launch(subnet);
        String name = "api-server-" + i;
        String arn =
            field(
                call(
                    BALANCING,
                    "CreateLoadBalancer",
                    "Name",
                    name,
                    "Type",
                    "network",
                    "Scheme",
                    "internal",
                    "Subnets.member.1",
                    subnet),
                "LoadBalancerArn");
        assertThat(call(BALANCING, "DescribeLoadBalancers", "Names.member.1", name)).contains(arn);
        assertThat(call(BALANCING, "DescribeLoadBalancers", "LoadBalancerArns.member.1", arn))
            .contains(name);
        String group =
            field(
                call(
                    "ec2",
                    "CreateSecurityGroup",
                    "GroupName",
                    "nodes",
                    "GroupDescription",
                    "nodes",
                    "VpcId",
                    field(call("ec2", "DescribeSubnets", "SubnetId.1", subnet), "vpcId")),
                "groupId");
        assertThat(
                call(
                    "ec2",
                    "DescribeSecurityGroupRules",
                    "Filter.1.Name",
                    "group-id",
                    "Filter.1.Value.1",
                    group))
            .contains(group);
        reads[i] = cloud.countReads() - before;
      }
      assertThat(reads[39]).isEqualTo(reads[4]);
    }
  }

  private String network() {
    String vpc = field(call("ec2", "CreateVpc", "CidrBlock", "10.0.0.0/16"), "vpcId");
    return field(
        call(
            "ec2",
            "CreateSubnet",
            "VpcId",
            vpc,
            "CidrBlock",
            "10.0.0.0/24",
            "AvailabilityZone",
            "eu-central-1a"),
        "subnetId");
  }

  /** Launches an instance, and finds it as the provider does. */
  private String launch(String subnet) {
    String token = "machine-" + made++;
    String image = Inventory.images("eu-central-1").getFirst().id();
    String id =
        field(
            call(
                "ec2",
                "RunInstances",
                "ImageId",
                image,
                "MinCount",
                "1",
                "MaxCount",
                "1",
                "SubnetId",
                subnet,
                "ClientToken",
                token),
            "instanceId");
    cloud.settle();
    assertThat(
            call(
                "ec2",
                "DescribeInstances",
                "Filter.1.Name",
                "instance-state-name",
                "Filter.1.Value.1",
                "running",
                "Filter.2.Name",
                "subnet-id",
                "Filter.2.Value.1",
                subnet,
                "Filter.3.Name",
                "client-token",
                "Filter.3.Value.1",
                token))
        .contains(id);
    return id;
  }

  private String call(String service, String action, String... namesAndValues) {
    Map<String, String> parameters = new HashMap<>(Map.of("Action", action));
    for (int i = 0; i < namesAndValues.length; i += 2) {
      parameters.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    CloudResponse response = cloud.call(service, parameters);
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  private static String field(String xml, String name) {
    int start = xml.indexOf("<" + name + ">") + name.length() + 2;
    return xml.substring(start, xml.indexOf('<', start));
  }
}
