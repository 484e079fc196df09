package io.clusterapi.simulator.aws;

import static io.clusterapi.simulator.AwsClients.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.simulator.AwsClients;
import io.clusterapi.simulator.RecordingKubeadm;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LateReads;
import io.clusterapi.simulator.cloud.Strictness;
import io.clusterapi.simulator.cloud.TokenBuckets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

class StrictAwsTest {
  @TempDir Path folder;
  private Simulator simulator;
  private AwsClients aws;
  private volatile Instant now = Instant.EPOCH;

  @BeforeEach
  void start() {
    simulator =
        Simulator.start(SimulatorSettings.in(folder), (_, _, _, _, _, _) -> new RecordingKubeadm());
    aws = new AwsClients(simulator.uri(), "AKIDEXAMPLE");
  }

  @AfterEach
  void stop() {
    aws.close();
    simulator.close();
  }

  private static Filter filter(String name, String value) {
    return Filter.builder().name(name).values(value).build();
  }

  @Test
  void aPageIsCutBeforeItIsFiltered() {
    for (int i = 0; i < 6; i++) {
      String range = "10." + i + ".0.0/16";
      aws.ec2.createVpc(r -> r.cidrBlock(range));
    }

    var vpcs = aws.ec2.describeVpcs(r -> r.maxResults(5).filters(filter("cidr", "10.5.0.0/16")));
    var types =
        aws.ec2.describeInstanceTypes(
            r -> r.maxResults(5).filters(filter("instance-type", "t3.micro")));

    assertThat(vpcs.vpcs()).isEmpty();
    assertThat(vpcs.nextToken()).isNotNull();
    assertThat(types.instanceTypes()).isEmpty();
    assertThat(types.nextToken()).isNotNull();
  }

  @Test
  void aStrictListOfOneItemBeginsWithAnEmptyPage() {
    aws.ec2.createVpc(r -> r.cidrBlock("10.0.0.0/16"));
    simulator
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public boolean cutsPages() {
                return true;
              }
            });

    var first = aws.ec2.describeVpcs();
    var second = aws.ec2.describeVpcs(r -> r.nextToken(first.nextToken()));

    assertThat(first.vpcs()).isEmpty();
    assertThat(second.vpcs()).hasSize(1);
    assertThat(second.nextToken()).isNull();
    assertThat(simulator.faults().calls()).containsEntry("ec2:DescribeVpcs", 1);
  }

  @Test
  void aPolicyRefusesWithEachServicesCodeAndCountsTagsAtCreation() {
    simulator
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public boolean allows(String right) {
                return Set.of("ec2:CreateVpc", "ec2:DescribeVpcs").contains(right);
              }
            });
    TagSpecification tags =
        TagSpecification.builder()
            .resourceType("vpc")
            .tags(Tag.builder().key("team").value("blue").build())
            .build();

    aws.ec2.createVpc(r -> r.cidrBlock("10.0.0.0/16"));

    assertThat(
            code(() -> aws.ec2.createVpc(r -> r.cidrBlock("10.1.0.0/16").tagSpecifications(tags))))
        .isEqualTo("UnauthorizedOperation");
    assertThat(code(() -> aws.balancing.describeLoadBalancers())).isEqualTo("AccessDenied");
    assertThat(code(() -> aws.secrets.listSecrets())).isEqualTo("AccessDeniedException");
    assertThat(aws.ec2.describeVpcs().vpcs()).hasSize(1);
  }

  private void lag() {
    LateReads reads = new LateReads(() -> now);
    simulator
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public Optional<LateReads> lateReads() {
                return Optional.of(reads);
              }
            });
  }

  @Test
  void someReadsMissAWriteUntilTheClockHasMoved() {
    lag();
    aws.ec2.createVpc(r -> r.cidrBlock("10.0.0.0/16"));

    assertThat(Stream.generate(() -> aws.ec2.describeVpcs().vpcs().size()).limit(8))
        .containsExactly(0, 1, 1, 1, 0, 1, 1, 1);
    now = now.plus(LateReads.LAG);
    assertThat(aws.ec2.describeVpcs().vpcs()).hasSize(1);
  }

  @Test
  void loadBalancingHearsLateOfANewNetwork() {
    lag();
    String vpc = aws.ec2.createVpc(r -> r.cidrBlock("10.0.0.0/16")).vpc().vpcId();
    Runnable create =
        () ->
            aws.balancing.createTargetGroup(
                r -> r.name("api").protocol("TCP").port(6443).vpcId(vpc));

    assertThat(code(create)).isEqualTo("ValidationError");
    assertThat(code(create)).isEqualTo("accepted");
  }

  @Test
  void anEmptyBucketRefusesWithItsServicesCodeUntilTheClockHasMoved() {
    TokenBuckets buckets = new TokenBuckets(() -> now);
    simulator
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public Optional<TokenBuckets> requestLimits() {
                return Optional.of(buckets);
              }
            });
    Runnable gateway = () -> aws.ec2.deleteNatGateway(r -> r.natGatewayId("nat-1"));
    Runnable balancer = () -> aws.balancing.createLoadBalancer(r -> r.name("api"));

    assertThat(callsBefore("RequestLimitExceeded", gateway)).isEqualTo(10);
    assertThat(callsBefore("Throttling", balancer)).isEqualTo(10);
    assertThat(callsBefore("Throttling", () -> aws.balancing.describeLoadBalancers()))
        .as("the rest of the bucket that all actions share")
        .isEqualTo(30);
    assertThat(code(() -> aws.classic.describeLoadBalancers())).isEqualTo("accepted");
    assertThat(code(() -> aws.ec2.createInternetGateway())).isEqualTo("accepted");
    now = now.plusSeconds(5);
    assertThat(callsBefore("RequestLimitExceeded", gateway)).isEqualTo(5);
    assertThat(callsBefore("Throttling", balancer)).isEqualTo(1);
  }

  private static long callsBefore(String refusal, Runnable call) {
    return Stream.generate(() -> code(call))
        .limit(50)
        .takeWhile(code -> !code.equals(refusal))
        .count();
  }
}
