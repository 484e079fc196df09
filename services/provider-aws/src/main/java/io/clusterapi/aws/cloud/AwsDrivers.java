package io.clusterapi.aws.cloud;

import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.secret.BootstrapData;
import java.util.List;
import java.util.concurrent.Executor;

/** A driver for every kind of part on AWS. */
public final class AwsDrivers {
  private AwsDrivers() {}

  /**
   * @param blocking runs DNS look-ups
   * @param clock measures how long something has not been found
   */
  public static List<PartDriver> all(
      AwsCalls calls, BootstrapData bootstrap, Executor blocking, SteadyClock clock) {
    return List.of(
        new FreeNameDriver(calls),
        new ZonesDriver(calls),
        new VpcDriver(calls),
        new VpcRangeDriver(calls),
        new SubnetDriver(calls),
        new InternetGatewayDriver(calls),
        new EgressGatewayDriver(calls),
        new ElasticIpDriver(calls),
        new NatGatewayDriver(calls),
        new RouteTableDriver(calls),
        new SecurityGroupDriver(calls),
        new SecurityGroupRulesDriver(calls),
        new ServicesDriver(calls),
        new BalancerSubnetDriver(calls),
        new LoadBalancerDriver(calls),
        new ClassicLoadBalancerDriver(calls),
        new ClassicTargetDriver(calls),
        new TargetGroupDriver(calls),
        new ListenerDriver(calls),
        new DnsDriver(blocking),
        new ImageDriver(calls),
        new CapacityDriver(calls),
        new UserDataDriver(calls, bootstrap),
        new BucketSurveyDriver(calls),
        new BucketDriver(calls),
        new IgnitionObjectDriver(calls, bootstrap),
        new InstanceDriver(calls, bootstrap, clock),
        new ConsoleDriver(calls),
        new SubnetSearchDriver(calls),
        new LaunchTemplateDriver(calls, bootstrap),
        new ScalingGroupDriver(calls),
        new TargetDriver(calls));
  }
}
