package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.SystemAssignedIdentityRole;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Machines and pools with an identity of their own. */
@Tag("ci")
class SystemAssignedIdentityTest extends OnSimulator<AzureFixture> {
  private static final String TYPE = "Microsoft.Authorization/roleAssignments";
  private static final String SUBSCRIPTION = "/subscriptions/" + AzureFixture.SUBSCRIPTION;
  private static final String GROUP = SUBSCRIPTION + "/resourceGroups/demo";
  private static final String ROLES = "/providers/Microsoft.Authorization/roleDefinitions/";
  private static final String CONTRIBUTOR = ROLES + "b24988ac-6180-42a0-ab88-20f7382dd24c";
  private static final String READER = ROLES + "acdd72a7-3385-48ef-bd42-f606fba81ae7";

  SystemAssignedIdentityTest() {
    super(new AzureFixture());
  }

  @Test
  void aMachineIsContributorOfTheSubscriptionUntilItIsDeleted() {
    ProviderRun run = worker("{}");
    faults(once("authorization:PUT roleAssignments", Fault.Kind.FAIL_AFTER));
    untilReady(run);

    assertThat(made(TYPE)).isEqualTo(1);
    assertAssigned(ArmType.MACHINE, "w-0", SUBSCRIPTION, CONTRIBUTOR);
    run.until(
        "azure.json exists", () -> fixture.secrets().all.containsKey("default/demo-azure-json"));
    String config =
        fixture.secrets().all.get("default/demo-azure-json").getData().get("azure.json");
    assertThat(new String(Base64.getDecoder().decode(config), StandardCharsets.UTF_8))
        .contains("\"useManagedIdentityExtension\" : true")
        .doesNotContain("aadClient", "userAssignedIdentityID");
    run.delete();
  }

  @Test
  void aDeclaredRoleIsAssignedAndRestored() {
    ProviderRun run =
        worker("{\"scope\":\"%s/\",\"definitionID\":\"%s\"}".formatted(GROUP, READER));
    untilReady(run);
    assertAssigned(ArmType.MACHINE, "w-0", GROUP, READER);

    AzureCalls.delete(
        fixture.calls(), AzureFixture.ACCOUNT, ArmType.ROLE_ASSIGNMENT, assignments().getFirst());
    run.during(Duration.ofMinutes(11));
    run.until("it is assigned again", () -> count(TYPE) == 1);
    assertAssigned(ArmType.MACHINE, "w-0", GROUP, READER);
  }

  @Test
  void aScopeThatAzureRefusesIsReportedAndBlocksNoDeletion() {
    ProviderRun run = worker("{}");
    faults(
        new Fault(
            "authorization:GET roleAssignments",
            Fault.Kind.ERROR,
            null,
            0,
            null,
            0,
            403,
            "AuthorizationFailed",
            null,
            null));

    untilSaid(run, "RoleAssignmentReady", "AuthorizationFailed");
    run.delete();
  }

  @Test
  void theRoleOfAPoolIsSetChangedAndRemoved() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    AzureMachinePool declared = AzureFixture.pool("workers");
    declared.getSpec().identity = "SystemAssigned";
    PoolRun pool = new PoolRun(run, declared);
    pool.start(1);
    pool.untilRunning(1);
    run.until("the role is assigned", () -> count(TYPE) == 1);
    assertAssigned(ArmType.SCALE_SET, "workers", SUBSCRIPTION, CONTRIBUTOR);

    SystemAssignedIdentityRole reader = new SystemAssignedIdentityRole();
    reader.definitionID = READER;
    pool.edit(AzureMachinePool.class, next -> next.getSpec().systemAssignedIdentityRole = reader);
    pool.change(request -> request.setCapacity(2));
    pool.untilRunning(2);
    assertAssigned(ArmType.SCALE_SET, "workers", SUBSCRIPTION, READER);
    assertThat(pool.outdated()).isEmpty();

    pool.edit(
        AzureMachinePool.class,
        next -> {
          next.getSpec().identity = "None";
          next.getSpec().systemAssignedIdentityRole = null;
        });
    run.until("the role is gone", () -> count(TYPE) == 0 && pool.outdated().size() == 2);
    pool.delete();
  }

  private ProviderRun worker(String role) {
    String identity = "\"identity\":\"SystemAssigned\",\"systemAssignedIdentityRole\":" + role;
    List<HasMetadata> declared = fixture.declared();
    ProviderRun run =
        provisioned(
            declared.get(0),
            declared.get(1),
            AzureFixture.object(
                AzureMachineTemplate.class,
                AzureFixture.TEMPLATE.replace("\"vmSize\"", identity + ",\"vmSize\"")));
    run.provision("w-0", false, "");
    return run;
  }

  private static void untilReady(ProviderRun run) {
    run.until("it is ready", () -> run.provisioned("w-0") && run.complaints().isEmpty());
  }

  private List<String> assignments() {
    return live().stream().filter(entry -> entry.type().equals(TYPE)).map(LedgerEntry::id).toList();
  }

  private void assertAssigned(ArmType hostType, String host, String scope, String role) {
    assertThat(assignments()).hasSize(1);
    JsonNode assigned = read(ArmType.ROLE_ASSIGNMENT, assignments().getFirst()).path("properties");
    JsonNode owner = read(hostType, hostType.id(AzureFixture.SUBSCRIPTION, "demo", host));
    assertThat(assigned.path("principalId")).isEqualTo(owner.at("/identity/principalId"));
    assertThat(assigned.path("scope").asText()).isEqualTo(scope);
    assertThat(assigned.path("roleDefinitionId").asText()).endsWith(role);
  }

  private JsonNode read(ArmType type, String id) {
    return AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, type, id);
  }
}
