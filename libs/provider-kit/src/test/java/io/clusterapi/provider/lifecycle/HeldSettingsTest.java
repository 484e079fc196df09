package io.clusterapi.provider.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedMachinePool;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.rollout.PoolSettings;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeldSettingsTest {
  @Test
  void aHoldKeepsOnlyTheEmbeddedFieldsThatReplaceNodes() throws IOException {
    PoolInstancesDesired request = new PoolInstancesDesired();
    request.setMeta(new Meta());
    request.getMeta().setAnnotations(Map.of(PoolSettings.RELEASED, ""));
    Parts first =
        HeldSettings.follow(pool("{'osSKU': 'Ubuntu', 'maxCount': 2}"), request, Parts.NONE);
    Parts stored = Mapper.json().readValue(Mapper.json().writeValueAsString(first), Parts.class);
    AzureASOManagedMachinePool edited =
        pool("{'osSKU': 'AzureLinux', 'enableFIPS': true, 'maxCount': 9}");

    AzureASOManagedMachinePool held =
        HeldSettings.apply(
            edited, AzureASOManagedMachinePool.class, HeldSettings.follow(edited, request, stored));

    assertThat(stored).isEqualTo(first);
    assertThat(held.getSpec().resources)
        .isEqualTo(pool("{'osSKU': 'Ubuntu', 'maxCount': 9}").getSpec().resources);
  }

  private static AzureASOManagedMachinePool pool(String spec) throws IOException {
    return Mapper.json()
        .readValue(
            ("{'spec': {'resources': [{'spec': " + spec + "}]}}").replace('\'', '"'),
            AzureASOManagedMachinePool.class);
  }
}
