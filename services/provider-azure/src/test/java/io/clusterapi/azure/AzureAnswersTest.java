package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Answers of the real Azure that differ from those of its other resources. */
@Tag("ci")
class AzureAnswersTest extends OnSimulator<AzureFixture> {
  AzureAnswersTest() {
    super(new AzureFixture());
  }

  @Test
  void aWriteThatNamesAMissingResourceDoesNotSayThatItsOwnIsGone() {
    provisioned(fixture.declared().toArray(HasMetadata[]::new));
    String gateway =
        "{\"location\":\"westeurope\",\"properties\":{\"publicIpAddresses\":[{\"id\":\"%s\"}]}}"
            .formatted(id(ArmType.PUBLIC_ADDRESS, "none"));

    assertThatThrownBy(() ->
            AzureCalls.put(
                fixture.calls(),
                AzureFixture.ACCOUNT,
                ArmType.NAT_GATEWAY,
                id(ArmType.NAT_GATEWAY, "out"),
                gateway))
        .hasMessageContaining("publicIPAddresses/none not found")
        .matches(failure -> CloudException.is(failure, Category.NOT_YET));
  }

  @Test
  void anAvailabilitySetHasNoStateAndGoesWithItsLastMachine() {
    List<HasMetadata> declared = fixture.declared();
    ((AzureCluster) declared.get(1)).getSpec().location = "westus";
    ProviderRun run = provisioned(declared.toArray(HasMetadata[]::new));
    run.provision("cp-0", true, "");
    run.provision("cp-1", true, "");
    run.until("both run", () -> run.provisioned("cp-0") && run.provisioned("cp-1"));

    run.deprovision("cp-0");
    run.until("one is gone", () -> run.machines().size() == 1);

    ObjectNode set =
        AzureCalls.get(
            fixture.calls(),
            AzureFixture.ACCOUNT,
            ArmType.AVAILABILITY_SET,
            id(ArmType.AVAILABILITY_SET, "demo_control-plane-as"));
    assertThat(set.path("properties").has("provisioningState")).isFalse();
    assertThat(set.at("/properties/virtualMachines").findValuesAsText("id"))
        .containsExactly(id(ArmType.MACHINE, "cp-1"));
    run.deprovision("cp-1");
    run.until("both are gone", () -> run.machines().isEmpty());
    assertThat(count("Microsoft.Compute/availabilitySets")).isZero();
  }

  private static String id(ArmType type, String name) {
    return type.id(AzureFixture.SUBSCRIPTION, "demo", name);
  }
}
