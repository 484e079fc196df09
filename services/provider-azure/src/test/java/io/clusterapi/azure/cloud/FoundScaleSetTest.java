package io.clusterapi.azure.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.FoundScaleSet.Step;
import io.clusterapi.azure.planning.ScaleSet;
import io.clusterapi.model.Mapper;
import java.util.List;
import org.junit.jupiter.api.Test;

class FoundScaleSetTest {
  private static ScaleSet wanted(int capacity, String revision, String... released) {
    ObjectNode body = Mapper.json().createObjectNode();
    body.putObject("tags");
    return new ScaleSet(
        "id",
        capacity,
        false,
        List.of(released),
        new ScaleSet.Model(body, revision, "v1.35.3", "data", ""));
  }

  private static FoundScaleSet found(int capacity, ObjectNode... instances) {
    return new FoundScaleSet(FoundScaleSet.first(wanted(capacity, "a")), List.of(instances));
  }

  /** Azure writes times with seven decimals and an offset. */
  private static ObjectNode instance(String number, String state) {
    ObjectNode instance = Mapper.json().createObjectNode().put("instanceId", number);
    instance
        .putObject("properties")
        .put("provisioningState", state)
        .put("timeCreated", "2030-01-01T00:00:0%s.1234567+00:00".formatted(number));
    return instance;
  }

  @Test
  void aLowerSizeIsNeverWritten() {
    FoundScaleSet found = found(2, instance("0", "Succeeded"), instance("1", "Succeeded"));

    assertThat(found.next(wanted(1, "a"))).isEqualTo(Step.NONE);
    assertThat(found.next(wanted(1, "b"))).isEqualTo(Step.WRITE);
    assertThat(found.changed(wanted(1, "b")).at("/sku/capacity").asInt()).isEqualTo(2);
  }

  @Test
  void aNewModelWaitsUntilTheListHasAllInstances() {
    assertThat(found(2, instance("0", "Succeeded")).next(wanted(2, "b"))).isEqualTo(Step.WAIT);
  }

  @Test
  void nothingStartsWhileAReleasedNumberIsFree() {
    FoundScaleSet found = found(1, instance("1", "Succeeded"));

    assertThat(found.next(wanted(2, "a", "0"))).isEqualTo(Step.WAIT);
    assertThat(found.next(wanted(2, "a"))).isEqualTo(Step.WRITE);
  }

  @Test
  void aFailedInstanceSaysWhyAndCanBeReleased() {
    ObjectNode failed = instance("0", "Failed");
    failed
        .withArray("/properties/instanceView/statuses")
        .addObject()
        .put("code", "ProvisioningState/failed/AllocationFailed")
        .put("message", "Allocation failed.");
    FoundScaleSet found = found(1, failed);

    assertThat(found.state().members().getFirst().failure()).isEqualTo("Allocation failed.");
    assertThat(found.state().members().getFirst().runs()).isFalse();
    assertThat(found.isChanging()).isFalse();
    assertThat(found.next(wanted(1, "a", "0"))).isEqualTo(Step.END_RELEASED);
  }
}
