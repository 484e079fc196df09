package io.clusterapi.azure;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderCluster;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** After a failed change Azure shows the resource as "Failed", although it works as before. */
class FailedChangesTest extends OnSimulator<AzureFixture> {
  FailedChangesTest() {
    super(new AzureFixture());
  }

  @Test
  void aLoadBalancerWhoseChangeFailedStaysAndIsWrittenAgain() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    String id = run.clusterParts().get(PartKeys.KEY_API_BALANCER).id();
    failAChange(ArmType.LOAD_BALANCER, id);

    run.during(Duration.ofMinutes(4));
    run.until("it is in order again", () -> state(ArmType.LOAD_BALANCER, id).equals("Succeeded"));

    assertThat(made("Microsoft.Network/loadBalancers")).isEqualTo(1);
    run.delete();
  }

  /** The cloud provider inside the cluster adds such rules for Services. */
  @Test
  void aRuleAddedDuringTheRepairOfASecurityGroupStays() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    PartState part = run.clusterParts().get(PartKeys.securityGroup("demo-node-nsg"));
    failAChange(ArmType.SECURITY_GROUP, part.id());
    Instant before = Instant.now();
    ObjectNode group = look(ArmType.SECURITY_GROUP, part.id());
    ArrayNode rules = (ArrayNode) group.at("/properties/securityRules");
    ObjectNode rule = rules.get(0).deepCopy();
    ((ObjectNode) rule.path("properties")).put("priority", 300);
    rules.add(rule.put("name", "theirs"));
    put(ArmType.SECURITY_GROUP, part.id(), group);
    await().until(() -> state(ArmType.SECURITY_GROUP, part.id()).equals("Succeeded"));

    cloud.simulator().faults().show(before);
    assertThatThrownBy(() -> update(run, part)).hasMessageContaining("entity tag");
    faults();

    assertThat(look(ArmType.SECURITY_GROUP, part.id()).toString()).contains("\"theirs\"");
    run.delete();
  }

  private void update(ProviderRun run, PartState part) {
    PartRequest request =
        new PartRequest(
            PartRequest.Verb.UPDATE,
            PartOwner.of(run.clusterObject(), AzureFixture.NAME),
            AzureFixture.ACCOUNT,
            part.key(),
            part.kind(),
            part.id(),
            part.parameters(),
            Map.of(),
            false,
            1,
            false);
    fixture.drivers(run.surroundings()).stream()
        .filter(driver -> driver.kind().equals(part.kind()))
        .findFirst()
        .orElseThrow()
        .configure(new PartTry(ProviderCluster.KEY, request, "token", 1), part.id())
        .await()
        .atMost(PATIENCE);
  }

  /** A volume that could not be attached has this effect. */
  @Test
  void aFailedChangeDoesNotFailARunningMachine() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    run.create();
    failAChange(ArmType.MACHINE, run.machineParts("w-0").get(PartKeys.KEY_MACHINE).id());

    run.until("it is seen", () -> worker(run).getStatus().vmState.equals("Failed"));

    assertThat(worker(run).getStatus().failureReason).isNull();
    assertThat(run.provisioned("w-0")).isTrue();
    run.delete();
  }

  @Test
  void aRunningMachineGetsNewTagsAfterAFailedChange() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    run.create();
    String id = run.machineParts("w-0").get(PartKeys.KEY_MACHINE).id();
    failAChange(ArmType.MACHINE, id);

    run.edit(worker(run), next -> next.getSpec().additionalTags = Map.of("cost", "7"));
    run.restart();
    run.until("it has the tag", () -> look(ArmType.MACHINE, id).path("tags").has("cost"));

    run.until("it is in order again", () -> worker(run).getStatus().vmState.equals("Succeeded"));
    assertThat(run.provisioned("w-0")).isTrue();
    assertThat(made("Microsoft.Compute/virtualMachines")).isEqualTo(2);
    run.delete();
  }

  private static AzureMachine worker(ProviderRun run) {
    return run.object(AzureMachine.class, "w-0");
  }

  private void failAChange(ArmType type, String id) {
    ObjectNode document = look(type, id);
    ((ObjectNode) document.path("tags")).put("simulator.fails", "once");
    put(type, id, document);
    await().until(() -> state(type, id).equals("Failed"));
  }

  private void put(ArmType type, String id, ObjectNode document) {
    AzureCalls.put(fixture.calls(), AzureFixture.ACCOUNT, type, id, document.toString());
  }

  private String state(ArmType type, String id) {
    return look(type, id).at("/properties/provisioningState").asText();
  }

  private ObjectNode look(ArmType type, String id) {
    return AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, type, id);
  }
}
