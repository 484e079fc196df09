package io.clusterapi.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.docker.cloud.DockerHostInventory;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.provider.contract.InventoryContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.PartState;
import org.junit.jupiter.api.Test;

class DockerHostInventoryTest extends InventoryContract<DockerFixture> {
  DockerHostInventoryTest() {
    super(new DockerFixture());
  }

  @Override
  protected HostInventory inventory(Surroundings around) {
    return new DockerHostInventory(fixture.engine(around));
  }

  @Test
  void itNamesTheContainersAsTheirOwnersRememberThem() {
    ProviderRun run = provisioned(DockerFixture.cluster(), DockerFixture.template());
    DockerHostInventory hostInventory = new DockerHostInventory(fixture.engine(run.surroundings()));

    assertThat(hostInventory.list(Engine.ACCOUNT))
        .singleElement()
        .satisfies(found -> {
          assertThat(found.cluster().toString()).isEqualTo(run.snapshot().key().toString());
          assertThat(found.mark()).isEqualTo(run.clusterObject().getMetadata().getUid());
          assertThat(run.clusterParts().values()).extracting(PartState::id).contains(found.id());
        });
    run.delete();
    assertThat(hostInventory.list(Engine.ACCOUNT)).isEmpty();
  }
}
