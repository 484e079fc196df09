package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.azure.ArmRest.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.RecordingKubeadm;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.Strictness;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The answers and refusals of the simulated AKS. */
class AksRulesTest extends OnAks {
  private static final String NOT_ALLOWED = "OperationNotAllowed";

  @Override
  Simulator.KubernetesFactory kubernetes() {
    return (_, _, _, _, _, _) -> new RecordingKubeadm();
  }

  @Test
  void aBusyOrStoppedClusterRefusesWrites() {
    HttpResponse<String> creation = create("");
    refused(cluster(""), 409, NOT_ALLOWED);
    refused(pool("a", "count: 1"), 409, NOT_ALLOWED);
    done(creation);
    pool("a", "count: 1");
    refused(cluster(""), 409, NOT_ALLOWED);
    refused(pool("a", "count: 2"), 409, NOT_ALLOWED);
    done(pool("b", "count: 1"));
    done(cluster(""));
    done(creation);
    assertThat(finish(creation).at("/error/code").asText()).isEqualTo("NotLatestOperation");

    arm.control("/aks/c", "{\"busy\":true}");
    refused(arm.delete(POOLS + "a"), 409, NOT_ALLOWED);
    assertThat(read(CLUSTER).path("provisioningState").asText()).isEqualTo("Succeeded");
    arm.control("/aks/c", "{\"busy\":false}");
    assertThat(arm.control("/aks/c", "{\"bussy\":false}").statusCode()).isEqualTo(400);

    done(arm.post(CLUSTER + "/stop"));
    refused(pool("a", "count: 2"), 400, NOT_ALLOWED);
    assertThat(simulator.machines().all()).isEmpty();
    done(arm.post(CLUSTER + "/start"));
    assertThat(simulator.machines().all()).hasSize(3);
  }

  @Test
  void wrongDocumentsChangeNothing() {
    refused(create("kubernetesVersion: v1.32.3"), 400, "K8sVersionNotSupported");
    refused(create("dnsPrefix: a.b"), 400, "InvalidParameter");
    refused(create("disableLocalAccounts: true"), 400, "BadRequest");
    refused(
        create("agentPoolProfiles: [{name: a, count: 1}]"), 400, "MustDefineAtLeastOneSystemPool");
    done(create(""));
    JsonNode before = read(CLUSTER);

    refused(cluster("agentPoolProfiles: [{name: a, count: 1}]"), 400, "BadRequest");
    refused(cluster("dnsPrefix: other"), 400, "PropertyChangeNotAllowed");
    refused(pool("sys", "vmSize: Standard_D8s_v3"), 400, "PropertyChangeNotAllowed");
    refused(pool("sys", "mode: User"), 400, NOT_ALLOWED);
    refused(arm.delete(POOLS + "sys"), 400, NOT_ALLOWED);
    refused(arm.get(POOLS + "a"), 404, "NotFound");
    refused(pool("a-b", "count: 1"), 400, "InvalidParameter");
    refused(pool("windows", "count: 1, osType: Windows"), 400, "InvalidParameter");
    refused(pool("a", "count: 1, vmSize: Huge"), 400, "BadRequest");
    refused(pool("a", "count: 1, availabilityZones: ['4']"), 400, "AvailabilityZoneNotSupported");
    refused(
        pool("a", "enableAutoScaling: true, minCount: 1, maxCount: 2"), 400, "InvalidParameter");
    refused(
        pool("a", "count: 3, enableAutoScaling: true, minCount: 1, maxCount: 2"),
        400,
        "InvalidParameter");
    refused(
        put(CLUSTER + "/maintenanceConfigurations/mine", "properties: {}"),
        400,
        "InvalidParameter");
    assertThat(arm.put(POOLS + "sys", "{}", Map.of("If-None-Match", "*")).statusCode())
        .isEqualTo(412);
    arm.control("/faults", "[{\"kind\":\"quota\",\"resource\":\"cores\",\"limit\":8}]");
    refused(pool("sys", "count: 3"), 400, "ErrCode_InsufficientVCPUQuota");

    assertThat(read(CLUSTER)).isEqualTo(before);
    done(pool("sys", "count: 2"));
  }

  @Test
  void theControlPlaneLeadsByOneMinorVersionAtATime() {
    done(create(""));
    refused(cluster("kubernetesVersion: 1.34.0"), 400, NOT_ALLOWED);
    refused(cluster("kubernetesVersion: 1.32.2"), 400, NOT_ALLOWED);
    refused(pool("sys", "orchestratorVersion: 1.32.4"), 400, "NodePoolMcVersionIncompatible");
    done(cluster("kubernetesVersion: '1.32'"));
    assertThat(read(CLUSTER).path("currentKubernetesVersion").asText()).isEqualTo("1.32.3");
    for (int minor = 33; minor <= 35; minor++) {
      done(cluster("kubernetesVersion: 1." + minor + ".0"));
    }
    refused(cluster("kubernetesVersion: 1.36.0"), 400, "NodePoolMcVersionIncompatible");
    done(pool("sys", "orchestratorVersion: 1.35.0"));
    refused(pool("sys", "orchestratorVersion: 1.34.0"), 400, NOT_ALLOWED);
    simulator.aks().upgrade("c", "1.36.1");
    assertThat(read(POOLS + "sys").path("orchestratorVersion").asText()).isEqualTo("1.36.1");
  }

  @Test
  void onlyASentCountUndoesTheAutoscaler() {
    String scaling = "enableAutoScaling: true, minCount: 1, maxCount: 5";
    done(create(""));
    done(pool("sys", scaling + ", nodeLabels: {a: b}"));
    simulator.aks().autoscale("c", "sys", 3);
    done(pool("sys", scaling));
    assertThat(simulator.machines().all()).hasSize(3);
    assertThat(read(POOLS + "sys").has("nodeLabels")).isTrue();
    done(pool("sys", scaling + ", count: 1, nodeLabels: {}"));
    assertThat(simulator.machines().all()).hasSize(1);
    assertThat(read(POOLS + "sys").has("nodeLabels")).isFalse();
  }

  @Test
  void anUpdateRepairsAFailureAndADeletionEndsAllWork() {
    simulator.aks().failNext("c", "ZonalAllocationFailed");
    assertThat(finish(create("")).at("/error/code").asText()).isEqualTo("ZonalAllocationFailed");
    assertThat(read(CLUSTER).findValuesAsText("provisioningState")).containsOnly("Failed");
    done(cluster(""));
    assertThat(simulator.machines().all()).hasSize(1);

    HttpResponse<String> scaling = pool("sys", "count: 2");
    done(arm.delete(CLUSTER));
    assertThat(finish(scaling).path("status").asText()).isEqualTo("Canceled");
    assertThat(simulator.ledger().live()).extracting(LedgerEntry::id).containsExactly(GROUP);
  }

  @Test
  void aPoolHoldsItsSubnetAndTheGroupTakesEverythingAlong() {
    String network = GROUP + "/providers/Microsoft.Network/virtualNetworks/v";
    String subnet = network + "/subnets/s";
    String nodeGroup = ArmRest.SUBSCRIPTION + "/resourceGroups/MC_g_c_westeurope";
    done(
        put(
            network,
            "location: westeurope, properties: {addressSpace: {addressPrefixes: [10.1.0.0/16]}}"));
    done(put(subnet, "properties: {addressPrefix: 10.1.0.0/26}"));
    done(
        create(
            "networkProfile: {networkPlugin: azure}, agentPoolProfiles: [{name: sys, mode: System, count: 1, vnetSubnetID: "
                + subnet
                + "}]"));

    refused(pool("a", "count: 1"), 400, "InsufficientSubnetSize");
    assertThat(ArmRest.code(arm.delete(subnet))).isEqualTo("InUseSubnetCannotBeDeleted");
    assertThat(json(arm.get(nodeGroup)).path("managedBy").asText()).isEqualToIgnoringCase(CLUSTER);
    assertThat(json(arm.get(GROUP + "/resources")).findValuesAsText("name"))
        .contains("c")
        .doesNotContain("sys");
    simulator
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public boolean cutsPages() {
                return true;
              }
            });
    assertThat(json(arm.get(CLUSTER + "/agentPools")).has("nextLink")).isTrue();

    arm.delete(GROUP);
    step();
    assertThat(arm.get(nodeGroup).statusCode()).isEqualTo(404);
    assertThat(simulator.ledger().live()).isEmpty();
    assertThat(simulator.machines().all()).isEmpty();
  }
}
