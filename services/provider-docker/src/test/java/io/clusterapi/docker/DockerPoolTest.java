package io.clusterapi.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.docker.DevMachinePool;
import io.clusterapi.model.infrastructure.docker.DevMachineSpec;
import io.clusterapi.provider.contract.PoolContract;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class DockerPoolTest extends PoolContract<DockerFixture> {
  DockerPoolTest() {
    super(new DockerFixture());
  }

  @Test
  void aStoppedContainerStaysAndARemovedOneIsReplaced() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, DockerFixture.pool("workers"));
    pool.start(1);
    pool.untilRunning(1);
    String id = pool.ids().getFirst();
    String name = id.substring("docker:////".length());
    run.until("the Node has its providerID", () -> id.equals(fixture.nodes().get(name)));
    pool.untilApplied();
    Parts booted = pool.parts();
    pool.bootstrap("data-1", "first");
    pool.untilApplied();
    assertThat(pool.parts()).as("the parts after a new join token").isEqualTo(booted);

    fixture.call(run, engine -> engine.signalContainer(name, "SIGKILL"));
    pool.untilSaid("Container " + name + " is exited");
    assertThat(pool.instances().getFirst().getState()).isEqualTo("stopped");
    assertThat(pool.started()).isEqualTo(1);

    fixture.call(run, engine -> engine.removeContainer(name));
    run.until("another runs", () -> pool.ids().size() == 1 && !pool.ids().contains(id));
    pool.untilRunning(1);
    pool.untilApplied();
    assertThat(count("volume")).isEqualTo(1);
    assertThat(pool.parts().parts()).as("the stored parts").hasSize(4);
  }

  @Test
  void aForbiddenMountStartsNothingAndStopsNoRelease() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, DockerFixture.pool("workers"));
    pool.start(2);
    pool.untilRunning(2);

    mount(pool, "/etc");
    pool.untilSaid("the host path /etc is not allowed");
    assertThat(pool.outdated()).isEmpty();
    pool.release(pool.ids().getFirst());
    assertThat(pool.started()).isEqualTo(2);

    List<String> old = pool.ids();
    mount(pool, DockerFixture.ALLOWED_MOUNT);
    pool.untilRunning(2);
    assertThat(pool.outdated()).isEqualTo(old);
  }

  private static void mount(PoolRun pool, String hostPath) {
    DevMachineSpec.Mount mount = new DevMachineSpec.Mount();
    mount.hostPath = hostPath;
    mount.containerPath = "/mnt";
    pool.edit(
        DevMachinePool.class, next -> next.getSpec().backend.docker.extraMounts = List.of(mount));
  }
}
