package io.clusterapi.aws.cloud.driver;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.provider.driver.DescribedDriver;
import java.util.List;

/** The common part of drivers for EC2 resources. */
public abstract class Ec2Driver extends DescribedDriver {
  protected final AwsCalls calls;

  protected Ec2Driver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public int intervalsPerObservation() {
    return NetworkPace.TURNS;
  }

  protected static String[] array(List<String> values) {
    return values.toArray(String[]::new);
  }
}
