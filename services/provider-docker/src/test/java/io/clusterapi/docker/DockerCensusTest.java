package io.clusterapi.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.docker.cloud.DockerCensus;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.PartState;
import org.junit.jupiter.api.Test;

class DockerCensusTest extends OnSimulator<DockerFixture> {
  DockerCensusTest() {
    super(new DockerFixture());
  }

  @Test
  void itNamesTheContainersAsTheirOwnersRememberThem() {
    ProviderRun run = provisioned(DockerFixture.cluster(), DockerFixture.template());
    DockerCensus census = new DockerCensus(fixture.engine(run.surroundings()));

    assertThat(census.list(Engine.ACCOUNT))
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.cluster().toString()).isEqualTo(run.snapshot().key().toString());
              assertThat(found.mark()).isEqualTo(run.clusterObject().getMetadata().getUid());
              assertThat(run.clusterParts().values())
                  .extracting(PartState::id)
                  .contains(found.id());
            });
    run.delete();
    assertThat(census.list(Engine.ACCOUNT)).isEmpty();
  }
}
