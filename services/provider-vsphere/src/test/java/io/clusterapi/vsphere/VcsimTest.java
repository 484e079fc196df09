package io.clusterapi.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.check.ClusterCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderCluster;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.vsphere.cloud.VSphereReader;
import io.clusterapi.vsphere.planning.PartKinds;
import io.clusterapi.vsphere.planning.VSphereCheck;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The provider against vcsim, an imitation of vCenter by other authors. {@code .ci/install} builds
 * the program from {@code src/test/vcsim}.
 */
@Tag("ci")
class VcsimTest extends OnSimulator<VSphereFixture> {
  private static Process vcsim;
  private static BufferedReader answers;
  private static URI address;

  VcsimTest() {
    super(
        new VSphereFixture() {
          @Override
          URI address(Simulator simulator) {
            return address;
          }
        });
  }

  @BeforeAll
  static void startVcsim() throws IOException {
    vcsim =
        new ProcessBuilder("capi-vcsim", "administrator@vsphere.local", "simulated-password")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    answers = vcsim.inputReader(StandardCharsets.UTF_8);
    address = URI.create(answers.readLine());
  }

  @AfterAll
  static void stopVcsim() throws IOException, InterruptedException {
    if (vcsim != null) {
      vcsim.getOutputStream().close();
      vcsim.waitFor();
    }
  }

  @Test
  void machinesAreClonedOnceAndDestroyed() throws IOException {
    List<String> before = virtualMachines();
    ProviderRun run = provisioned(VSphereFixture.cluster(), template());

    run.create();
    assertThat(option(run, "guestinfo.userdata")).isNotEmpty();
    run.restart();
    run.during(Duration.ofMinutes(1));

    assertThat(option(run, "guestinfo.userdata")).isEmpty();
    assertThat(option(run, "guestinfo.metadata")).isNotEmpty();
    assertThat(virtualMachines()).hasSize(before.size() + 2).contains("cp-0", "w-0");
    VSphereMachine worker = run.object(VSphereMachine.class, "w-0");
    assertThat(worker.getSpec().providerID).startsWith("vsphere://");

    run.delete();

    assertThat(virtualMachines()).containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void aWrongPasswordIsReported() {
    fixture.password("guessed");
    ProviderRun run = run(VSphereFixture.cluster(), template());

    untilSaid(run, "Login");

    assertThat(run.cluster().getProvisioned()).isFalse();
  }

  @Test
  void aCheckReadsTheUsersPrivileges() {
    VSphereCluster cluster = VSphereFixture.cluster();
    Surroundings around = run(cluster, template()).surroundings();
    CloudCheck check =
        new CloudCheck(new VSphereCheck(), (_, _) -> new VSphereReader(fixture.calls()));

    CheckReport report =
        new ClusterCheck(
                fixture.service(),
                check,
                CheckContract.request(List.of(cluster, template()), List.of()),
                new ProviderCluster(fixture.service(), around.clock()))
            .run(around.secrets());

    assertThat(report.findings())
        .allMatch(one -> one.result() == Finding.Result.PASSED)
        .filteredOn(one -> one.subject().equals(Subjects.RIGHTS))
        .hasSize(5);
  }

  private static VSphereMachineTemplate template() {
    VSphereMachineTemplate template = VSphereFixture.template();
    VSphereMachineSpec spec = template.getSpec().template.spec;
    spec.template = "DC0_H0_VM0";
    spec.datacenter = "DC0";
    spec.folder = "/DC0/vm";
    spec.datastore = "LocalDS_0";
    spec.resourcePool = "/DC0/host/DC0_C0/Resources";
    // vcsim runs no guest. It takes the tools' state from this key, and reports no address.
    spec.customVMXKeys = Map.of("SET.guest.toolsRunningStatus", "guestToolsRunning");
    spec.network.devices.getFirst().skipIPAllocation = true;
    return template;
  }

  /** The last value: this version of vcsim appends an option where vCenter replaces it. */
  private static String option(ProviderRun run, String key) {
    String moref = run.machineParts("cp-0").get(PartKinds.KEY_MACHINE).attribute("object");
    return new VimByHand(address)
        .property(moref, "config.extraConfig")
        .replaceFirst("(?s).*<key>" + key + "</key><value[^>]*>([^<]*)<.*", "$1");
  }

  private static List<String> virtualMachines() throws IOException {
    vcsim.getOutputStream().write('\n');
    vcsim.getOutputStream().flush();
    return List.of(answers.readLine().split(" "));
  }
}
