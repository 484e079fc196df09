package io.clusterapi.maas;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.model.infrastructure.maas.MaasClusterTemplate;
import io.clusterapi.provider.lifecycle.DeprovisionMachineHandler;
import io.clusterapi.provider.lifecycle.InfraPublishing;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** provider-kit takes a third kind beside cluster and machine; a template stands for it here. */
class FurtherKindsTest {
  private static final Topic POOLS = Topics.provisioning("pools");
  private static final CommandHandler<?> HANDLER =
      new DeprovisionMachineHandler<>(MaasClusterTemplate.class);

  private static final class WithThirdKind extends MaasService {
    @Override
    protected List<Published<?>> furtherPublished() {
      return List.of(InfraPublishing.cluster(MaasClusterTemplate.class, cloud()));
    }

    @Override
    protected Map<Topic, List<CommandHandler<?>>> furtherCommands() {
      return Map.of(POOLS, List.of(HANDLER));
    }
  }

  @Test
  void aThirdKindIsPublishedAndGetsItsCommandsAndItsClusters() {
    MaasService service = new WithThirdKind();

    assertThat(service.published().stream().map(row -> row.type().getSimpleName()))
        .containsExactly("MaasCluster", "MaasMachine", "MaasClusterTemplate");
    assertThat(service.commandTopics()).containsExactlyInAnyOrder(Topics.PROVISIONING_MAAS, POOLS);
    assertThat(service.commandHandlers()).hasSize(3).contains(HANDLER);
    assertThat(service.usesInfrastructure("MaasClusterTemplate")).isTrue();
    assertThat(new MaasService().usesInfrastructure("MaasClusterTemplate")).isFalse();
  }
}
