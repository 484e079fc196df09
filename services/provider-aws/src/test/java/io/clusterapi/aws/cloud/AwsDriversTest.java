package io.clusterapi.aws.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.boot.BootWatch;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.lifecycle.Capacity;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AwsDriversTest {
  /** Kinds that are not observed. */
  private static final Set<String> UNSEEN =
      Set.of(
          PartKinds.FREE_NAME,
          PartKinds.ZONES,
          PartKinds.VPC_RANGE,
          PartKinds.BALANCER_SUBNET,
          PartKinds.SERVICES,
          PartKinds.DNS,
          PartKinds.IMAGE,
          PartKinds.SUBNET_SEARCH,
          PartKinds.USER_DATA,
          PartKinds.BUCKET_SURVEY,
          PartKinds.BUCKET,
          PartKinds.IGNITION_OBJECT,
          BootWatch.KIND,
          Capacity.KIND);

  @Test
  void networksAreObservedAtEveryTenthIntervalAndInstancesAtEach() {
    Map<String, Integer> turns =
        AwsDrivers.all(null, null, Runnable::run, null).stream()
            .filter(driver -> !UNSEEN.contains(driver.kind()))
            .collect(Collectors.toMap(PartDriver::kind, PartDriver::intervalsPerObservation));
    assertThat(turns).hasSizeGreaterThan(10).containsEntry(PartKinds.INSTANCE, 1);
    assertThat(turns.remove(PartKinds.SCALING_GROUP))
        .as("a group lists its instances")
        .isEqualTo(1);
    turns.remove(PartKinds.INSTANCE);
    assertThat(turns.values()).containsOnly(10);
  }
}
