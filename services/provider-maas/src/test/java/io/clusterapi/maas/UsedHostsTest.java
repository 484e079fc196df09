package io.clusterapi.maas;

import static io.clusterapi.simulator.maas.MaasCloud.API_KEY;
import static io.clusterapi.simulator.maas.MaasCloud.FOREIGN_API_KEY;
import static io.clusterapi.simulator.maas.MaasCloud.OPERATOR_API_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.maas.lifecycle.MaasClusterController;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts and addresses that operators change, and that MAAS gives to other users. */
@Tag("ci")
class UsedHostsTest extends MaasOnSimulator {
  private ProviderRun run;

  private String deployedWorker() {
    run = requestWorker(_ -> {});
    return untilProvisioned(run, "w-0");
  }

  /** A free host that still has the owner data of its failed Machine. */
  private String repairedWorker() {
    run = requestWorker(spec -> spec.resourcePool = "spare");
    untilFailed(run, "w-0");
    String id = machine(run, "w-0").getSpec().systemID;
    operate(API_KEY, id, "mark_broken");
    operate(OPERATOR_API_KEY, id, "mark_fixed");
    assertThat(read(id)).contains("capi-owner-uid");
    return id;
  }

  private String read(String id) {
    return rest("GET", "machines/" + id + "/");
  }

  private void deleteWorker() {
    run.deprovision("w-0");
    run.until("the machine is gone", () -> run.machines().isEmpty());
  }

  @Test
  void theNextUserKeepsAHostWithOurOldOwnerData() {
    String id = repairedWorker();
    restAs(FOREIGN_API_KEY, "POST", "machines/?op=allocate", "system_id=" + id);
    deleteWorker();
    assertThat(read(id)).contains("someone-else", "Allocated");
  }

  @Test
  void anotherMachineKeepsAHostThatItHasNotMarkedYet() {
    String id = repairedWorker();
    rest("POST", "machines/?op=allocate", "system_id=" + id, "agent_name=another-uid");
    deleteWorker();
    assertThat(read(id)).contains("Allocated");
  }

  @Test
  void theNextUsersHostIsNeitherListedNorShownAsOurs() {
    operate(FOREIGN_API_KEY, repairedWorker(), "deploy", "distro_series=noble");
    assertThat(fixture.inventory().list(MaasClusterController.ACCOUNT)).isEmpty();
    untilSaid(run, "not by this provider");
  }

  @Test
  void aHostThatWeMarkBrokenLosesItsOwnerDataDespiteALostAnswer() {
    run = requestWorker(spec -> spec.resourcePool = "spare");
    untilFailed(run, "w-0");
    String id = machine(run, "w-0").getSpec().systemID;
    faults(once("maas:MarkBroken", Fault.Kind.FAIL_AFTER));
    deleteWorker();
    assertThat(read(id)).contains("Broken").doesNotContain("capi-");
  }

  @Test
  void aHostStaysOursThroughAnotherUsersRescueMode() {
    String id = deployedWorker();
    operate(OPERATOR_API_KEY, id, "rescue_mode");
    untilSaid(run, "exit rescue mode");
    operate(OPERATOR_API_KEY, id, "exit_rescue_mode");
    run.until("it recovers", () -> machine(run, "w-0").getStatus().failureReason == null);
    assertThat(fixture.inventory().list(MaasClusterController.ACCOUNT)).hasSize(1);
    run.delete();
  }

  @Test
  void theDeletionOfALockedHostAsksToUnlockIt() {
    String id = deployedWorker();
    operate(OPERATOR_API_KEY, id, "lock");
    run.deprovision("w-0");
    untilSaid(run, id, "unlock it");
    operate(OPERATOR_API_KEY, id, "unlock");
    run.delete();
  }

  @Test
  void anInMemoryHostThatWasPoweredOffFails() {
    run = requestWorker(spec -> spec.deployInMemory = true);
    operate(OPERATOR_API_KEY, untilProvisioned(run, "w-0"), "power_off");
    untilSaid(run, "deployInMemory", "delete the Machine");
    assertThat(calls("PowerOn")).isZero();
    run.delete();
  }

  @Test
  void aHostWhoseAddressWasFreedIsNotPoweredOn() {
    String id = deployedWorker();
    operate(API_KEY, id, "mark_broken");
    operate(OPERATOR_API_KEY, id, "mark_fixed");
    untilSaid(run, "released the machine's IP addresses");
    assertThat(calls("PowerOn")).isZero();
    run.delete();
  }

  /** Returns the path of the name. */
  private String namedControlPlane() {
    run = provisioned();
    run.provision("cp-0", true, "");
    run.until("the name points to it", () -> attached(run, "cp-0"));
    return "dnsresources/" + run.clusterParts().get(PartKinds.KEY_DNS_NAME).id() + "/";
  }

  @Test
  void theNameNeitherReservesNorFollowsTheAddressOfAReleasedHost() {
    namedControlPlane();
    String id = machine(run, "cp-0").getSpec().systemID;
    operate(OPERATOR_API_KEY, id, "release");
    // The provider notices the name's change before the release.
    faults(fault("maas:ListMachines", Fault.Kind.ERROR, 1, 0));
    run.during(Duration.ofMinutes(3));
    faults();
    untilFailed(run, "cp-0");
    run.during(Duration.ofMinutes(1));
    assertThat(made("reserved-address")).isZero();

    operate(FOREIGN_API_KEY, id, "deploy", "distro_series=noble");
    assertThat(behindTheName(run)).isEmpty();
  }

  @Test
  void onlyOurOwnUnsharedReservationsAreFreed() {
    String name = namedControlPlane();
    rest("POST", "dnsresources/", "fqdn=other.maas", "ip_addresses=10.99.0.1");
    restAs(OPERATOR_API_KEY, "PUT", name, "ip_addresses=10.99.0.2");
    rest("PUT", name, "ip_addresses=10.99.0.1+10.99.0.2+10.99.0.3");
    run.until("the name is corrected", () -> behindTheName(run).size() == 1);
    assertThat(live())
        .filteredOn(entry -> entry.type().equals("reserved-address"))
        .map(LedgerEntry::id)
        .containsExactly("10.99.0.1", "10.99.0.2");
  }
}
