package io.clusterapi.aws.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The group has two instances, and its launch template should have the data in "new". */
class LaunchOrderTest {
  @ParameterizedTest
  @CsvSource({
    // The template's data, operation, refusals and problem; the capacity and a released instance.
    "old,       , 0,               , 3,    , true",
    "new, update, 0,               , 3,    , true",
    "new, update, 0, OutcomeUnknown, 3,    , true",
    "old,       , 0,               , 2, i-1, true",
    "old,       , 0,               , 1, i-1, false",
    "old,       , 0,               , 2,    , false",
    "new,       , 0,               , 3,    , false",
    "old,       , 1, Refused       , 3,    , false"
  })
  void theGroupWaitsOnlyIfItWouldStartAnInstanceDuringAnUpdateOfItsTemplate(
      String data,
      String operation,
      int failures,
      String reason,
      int capacity,
      String released,
      boolean waits) {
    PoolParams.ScalingGroup applied = group(2, List.of());
    PoolParams.ScalingGroup wanted =
        group(capacity, released == null ? List.of() : List.of(released));
    PartSpec group = PartSpec.of(PartKinds.KEY_SCALING_GROUP, PartKinds.SCALING_GROUP, applied);
    Parts known =
        new Parts(
            Map.of(
                PartKinds.KEY_LAUNCH_TEMPLATE, ready(template(data), operation, failures, reason),
                PartKinds.KEY_SCALING_GROUP, ready(group, null, 0, null)));

    assertThat(LaunchOrder.chooseGroup(wanted, template("new"), known))
        .isEqualTo(waits ? applied : wanted);
  }

  private static PoolParams.ScalingGroup group(int capacity, List<String> released) {
    return new PoolParams.ScalingGroup(
        "pool", 0, 9, capacity, false, List.of(), 0, 0, released, Map.of(), null, null, null);
  }

  private static PartSpec template(String data) {
    return PartSpec.of(
        PartKinds.KEY_LAUNCH_TEMPLATE,
        PartKinds.LAUNCH_TEMPLATE,
        new PoolParams.LaunchTemplate("pool", "1", null, data, Map.of(), Map.of(), null, null));
  }

  private static PartState ready(PartSpec spec, String operation, int failures, String reason) {
    return new PartState(
        spec.key(),
        spec.kind(),
        PartPhase.READY,
        false,
        "id",
        Map.of(),
        spec.parameters(),
        Map.of(),
        operation,
        1,
        1,
        false,
        0,
        0,
        0,
        failures,
        reason,
        null,
        null,
        List.of());
  }
}
