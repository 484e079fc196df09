package io.clusterapi.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevClusterSpec;
import io.clusterapi.model.infrastructure.docker.DevMachineSpec;
import io.clusterapi.model.infrastructure.docker.DevMachineTemplate;
import io.clusterapi.model.operations.HeldDeletion;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What only this provider does with its machines. */
class MachinesOnSimulatorTest extends OnSimulator<DockerFixture> {
  MachinesOnSimulatorTest() {
    super(new DockerFixture());
  }

  private ProviderRun clusterWith(Consumer<DevMachineSpec.Docker> change) {
    DevMachineTemplate template = DockerFixture.template();
    change.accept(template.getSpec().template.spec.backend.docker);
    return provisioned(DockerFixture.cluster(), template);
  }

  private ProviderRun workerWith(Consumer<DevMachineSpec.Docker> change) {
    ProviderRun run = clusterWith(change);
    run.provision("w-0", false, "");
    return run;
  }

  private static String container(ProviderRun run, String machine) {
    return run.machineParts(machine).get(PartKinds.CONTAINER).id();
  }

  private static String address(ProviderRun run, String machine) {
    return run.machineParts(machine).get(PartKinds.CONTAINER).attribute(PartKinds.ADDRESS);
  }

  private Optional<String> read(ProviderRun run, String container, String path) {
    return fixture.call(run, engine -> engine.readFile(container, path));
  }

  private String haproxy(ProviderRun run) {
    return read(run, DockerFixture.loadBalancer(run), "/usr/local/etc/haproxy/haproxy.cfg")
        .orElseThrow();
  }

  @Test
  void aControlPlaneMachineBootsOnlyWhenHaProxyHasLoadedItsAddress() {
    ProviderRun run = clusterWith(_ -> {});
    faults(fault("docker:SignalContainer", Fault.Kind.ERROR, 1, 0));
    run.provision("cp-0", true, "");
    untilSaid(run, "BootstrapCompleted: Waiting for the load balancer");
    run.during(Duration.ofMinutes(1));
    assertThat(run.provisioned("cp-0")).isFalse();
    faults();
    run.until("it has booted", () -> fixture.nodes().containsKey("cp-0"));
    assertThat(haproxy(run)).contains(address(run, "cp-0") + ":6443 check");
    assertThat(fixture.nodes().get("cp-0"))
        .isEqualTo(run.machine("cp-0").getProviderId())
        .matches("docker:////cp-0-[a-z0-9]{6}");
  }

  @Test
  void theLoadBalancerLeadsToTheControlPlaneOnly() {
    ProviderRun run = clusterWith(_ -> {});
    run.create();
    run.provision("cp-1", true, "");
    run.until("it runs", () -> run.provisioned("cp-1"));
    String first = address(run, "cp-0") + ":";
    assertThat(haproxy(run)).contains(first).doesNotContain(address(run, "w-0") + ":");
    run.deprovision("cp-0");
    run.until("it has left", () -> !haproxy(run).contains(first));
    assertThat(haproxy(run)).contains(address(run, "cp-1") + ":");
  }

  @Test
  void aDeletedMachineStaysBehindTheLoadBalancerWhileItIsHeld() {
    ProviderRun run = clusterWith(_ -> {});
    run.create();
    String first = address(run, "cp-0") + ":";
    markDeleted(run, Map.of(HeldDeletion.ANNOTATION, ""));
    run.provision("cp-1", true, "");
    run.until("it runs", () -> run.provisioned("cp-1"));
    assertThat(haproxy(run)).contains(first);
    markDeleted(run, Map.of());
    run.until("it has left", () -> !haproxy(run).contains(first));
  }

  private static void markDeleted(ProviderRun run, Map<String, String> annotations) {
    MachineDesired machine =
        MachineDesired.newBuilder(
                run.snapshot().view(MachineDesired.class, "Machine", "cp-0").orElseThrow())
            .build();
    machine.setControlPlane(true);
    machine.getMeta().setDeletedAt(run.now());
    machine.getMeta().setAnnotations(annotations);
    run.snapshot().publish(machine);
  }

  @Test
  void theLoadBalancersContainerSetsThePaceOfKeepalives() {
    ProviderRun run = clusterWith(_ -> {});
    assertThat(haproxy(run)).contains("option srvtcpka\n").doesNotContain("srvtcpka-");
    assertThat(
            fixture
                .call(run, engine -> engine.inspectContainer(DockerFixture.loadBalancer(run)))
                .at("/HostConfig/Sysctls/net.ipv4.tcp_keepalive_time")
                .asText())
        .isEqualTo("2");
  }

  @Test
  void aLoadBalancerThatExitsIsNamedWithItsImage() {
    DevCluster cluster = DockerFixture.cluster();
    cluster.getSpec().backend.docker.loadBalancer = new DevClusterSpec.LoadBalancer();
    cluster.getSpec().backend.docker.loadBalancer.imageTag = "faulty";
    untilSaid(run(cluster, DockerFixture.template()), "exits on startup", "haproxy:faulty");
  }

  @Test
  void aCorrectedImageReplacesTheLoadBalancer() {
    DevCluster cluster = DockerFixture.cluster();
    cluster.getSpec().backend.docker.loadBalancer = new DevClusterSpec.LoadBalancer();
    cluster.getSpec().backend.docker.loadBalancer.imageTag = "faulty";
    ProviderRun run = run(cluster, DockerFixture.template());
    untilSaid(run, "exits on startup");

    DevCluster next = Mapper.copy((DevCluster) run.clusterObject(), DevCluster.class);
    next.getSpec().backend.docker.loadBalancer = null;
    run.snapshot().put(next);

    run.create();
    assertThat(run.cluster().getProvisioned()).isTrue();
    run.delete();
  }

  @Test
  void aNewLoadBalancerHasTheAddressOfTheLostOne() {
    ProviderRun run = clusterWith(_ -> {});
    String lost = DockerFixture.loadBalancer(run);
    fixture.call(run, engine -> engine.removeContainer(lost));
    run.until("there is a new one", () -> made("container") == 2 && run.complaints().isEmpty());
    assertThat(run.clusterParts().get(PartKinds.LOAD_BALANCER).attribute(PartKinds.ADDRESS))
        .isEqualTo(run.cluster().getControlPlaneEndpoint().getHost());
  }

  @Test
  void anImageWithCloudInitGetsTheUnchangedDataAsItsSeed() {
    ProviderRun run = workerWith(docker -> docker.customImage = "with-cloud-init:1");
    String data = "## template: jinja\n#cloud-config\nusers: [{name: \"{{ v1.region }}\"}]\n";
    run.surroundings().secrets().put("default", "w-0", Map.of("value", data));
    run.until("it runs", () -> run.provisioned("w-0"));
    assertThat(read(run, container(run, "w-0"), "/etc/cloud/seed/nocloud/user-data"))
        .hasValue(data);
    assertThat(read(run, container(run, "w-0"), "/etc/capi/steps")).isEmpty();
  }

  @Test
  void anImageWithoutCloudInitRefusesAnotherModuleByName() {
    ProviderRun run = workerWith(_ -> {});
    run.surroundings().secrets().put("default", "w-0", Map.of("value", "#cloud-config\nntp: {}\n"));
    untilSaid(run, "BootstrapCompleted", "no cloud-init", "module ntp");
    assertThat(run.provisioned("w-0")).isFalse();
    run.delete();
  }

  @Test
  void aFailedBootSaysWhy() {
    ProviderRun run = workerWith(docker -> docker.customImage = "faulty:1");
    untilSaid(run, "Ready", "preflight", "container runtime is not running");
    assertThat(fixture.nodes()).isEmpty();
    run.delete();
  }

  @Test
  void aStoppedMachineIsReportedUntilSomebodyStartsIt() {
    ProviderRun run = workerWith(_ -> {});
    run.until("it is ready", () -> run.provisioned("w-0") && run.complaints().isEmpty());
    fixture.call(run, engine -> engine.signalContainer(container(run, "w-0"), "SIGKILL"));
    untilSaid(run, "ContainerProvisioned", "is exited");
    fixture.call(run, engine -> engine.startContainer(container(run, "w-0")));
    run.until("it is ready again", () -> run.complaints().isEmpty());
  }

  @Test
  void theBootOfARemovedContainerIsNoLongerAwaited() {
    ProviderRun run = workerWith(docker -> docker.customImage = "faulty:1");
    // The first observation of the boot comes later than this.
    run.until("it runs", () -> run.provisioned("w-0"));
    assertThat(run.machineParts("w-0").get(PartKinds.BOOT).phase()).isEqualTo(PartPhase.PENDING);
    fixture.call(run, engine -> engine.removeContainer(container(run, "w-0")));
    untilSaid(run, "Ready", "no longer exists");
    run.during(Duration.ofMinutes(1));
    int reads = cloud.simulator().faults().calls().get("docker:ReadFile");
    run.during(Duration.ofMinutes(5));
    assertThat(cloud.simulator().faults().calls()).containsEntry("docker:ReadFile", reads);
  }

  @Test
  void aMissingImageIsPulledOnceForAllMachines() {
    ProviderRun run = clusterWith(docker -> docker.customImage = "remote/node:1");
    run.create();
    assertThat(made("image")).isEqualTo(1);
  }

  @Test
  void aFailedPullQuotesTheEngine() {
    untilSaid(
        workerWith(docker -> docker.customImage = "missing/node"),
        "could not pull image missing/node:latest: manifest unknown");
  }

  @Test
  void nothingIsPulledWhenPullsAreOff() {
    fixture.forbidPulls();
    untilSaid(
        workerWith(docker -> docker.customImage = "remote/node:1"),
        "no image remote/node:1",
        "capi.docker.pull");
    assertThat(cloud.simulator().faults().calls()).doesNotContainKey("docker:PullImage");
  }

  @Test
  void aMachineMountsAnAllowedPathOfTheHost() {
    ProviderRun run = workerWith(docker -> docker.extraMounts = mount(DockerFixture.ALLOWED_MOUNT));
    run.until("it runs", () -> run.provisioned("w-0"));
    assertThat(
            fixture
                .call(run, engine -> engine.inspectContainer(container(run, "w-0")))
                .findValuesAsText("Source"))
        .contains(DockerFixture.ALLOWED_MOUNT);
  }

  @Test
  void aPathBelowAnAllowedOneIsRefusedBeforeAnythingIsMade() {
    String path = DockerFixture.ALLOWED_MOUNT + "/link";
    untilSaid(
        workerWith(docker -> docker.extraMounts = mount(path)), path, "capi.docker.allowed-mounts");
    assertThat(made("volume")).isZero();
  }

  private static List<DevMachineSpec.Mount> mount(String hostPath) {
    DevMachineSpec.Mount mount = new DevMachineSpec.Mount();
    mount.hostPath = hostPath;
    mount.containerPath = "/mnt";
    return List.of(mount);
  }
}
