package io.clusterapi.maas;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.maas.cloud.MaasReader;
import io.clusterapi.maas.planning.MaasCheck;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.simulator.maas.MaasCloud;
import org.junit.jupiter.api.Test;

class MaasCheckTest extends CheckContract<MaasFixture> {
  private static final String KIND = "MaasMachineTemplate";
  private static final String SPEC = KIND + " spec.template.spec";

  MaasCheckTest() {
    super(new MaasFixture(), "maas:(List|Read).*");
  }

  @Override
  protected CloudCheck cloudCheck(Surroundings around) {
    return new CloudCheck(new MaasCheck(), (_, _) -> new MaasReader(fixture.client()));
  }

  /** Each simulated machine has a root disk of 214 GB and a data disk of 2 TB. */
  @Test
  void onlyTheRootDiskCounts() {
    assertThat(check(KIND, "minDiskSize: 200")).isEmpty();
    assertFailed(check(KIND, "minDiskSize: 500"), SPEC, "a root disk of 500 GB");
  }

  @Test
  void aSeriesOfTwoSystemsFails() {
    assertFailed(check(KIND, "image: rhel/8"), SPEC + ".image", "centos/8");
  }

  @Test
  void tooFewMachinesOnlyWarnWhereAVmHostCanComposeMore() {
    assertFailed(check(KIND, "minCPU: 32"), SPEC, "found 0");
    fixture.send(cloud.simulator().uri(), MaasCloud.API_KEY, "POST", "pods/", "type=lxd");

    assertUnknown(check(KIND, "minCPU: 32"), Subjects.MACHINES, "found 0", "VM host");

    MaasMachineTemplate large = MaasFixture.template();
    large.getSpec().template.spec.minCPU = 32;
    ProviderRun run = provisioned(MaasFixture.cluster(), large);
    run.provision("w-0", false, "");
    run.until("the composed machine is provisioned", () -> run.provisioned("w-0"));
  }

  @Test
  void anUnavailableImageFailsAndSimilarOnesAreListed() {
    post("boot-resources/", "name=ubuntu-2204-kube-v1.35.7&architecture=arm64/generic");
    String patch = "image: ubuntu-2204-kube-v1.35.7";
    assertFailed(check(KIND, patch), SPEC + ".image", "incomplete");
    assertFailed(
        check(KIND, "image: ubuntu-2204-kube-v1.35.8"),
        SPEC + ".image",
        "found none. Available images include ubuntu-2204-kube-v1.35.10, ");

    fixture.send(
        cloud.simulator().uri(),
        MaasCloud.API_KEY,
        "PUT",
        "boot-resources/10000/upload/1/",
        "content");
    assertFailed(check(KIND, patch), SPEC, "architecture arm64, found 0");
  }

  @Test
  void anUnknownTagIsNamedEvenWithAVmHost() {
    post("pods/", "type=lxd");
    assertFailed(check(KIND, "tags: [late]"), SPEC, "No such tag(s): 'late'");
  }

  @Test
  void anOrdinaryUserPassesOnlyWithAnEndpointOfTheirOwn() {
    fixture.useKey(MaasCloud.FOREIGN_API_KEY);
    assertThat(check())
        .singleElement()
        .satisfies(finding ->
            assertThat(finding.found()).contains("someone-else is not an administrator"));
    assertThat(check("MaasCluster", "controlPlaneEndpoint: {host: api.example.org, port: 443}"))
        .isEmpty();
  }

  private void post(String path, String body) {
    fixture.send(cloud.simulator().uri(), MaasCloud.API_KEY, "POST", path, body);
  }
}
