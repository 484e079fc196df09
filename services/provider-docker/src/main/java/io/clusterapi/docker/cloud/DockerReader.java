package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.planning.DockerCheck;
import io.clusterapi.provider.check.CloudReader;
import io.clusterapi.provider.check.ResourceSearch;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** Answers the questions of a check. */
public record DockerReader(Engine engine, DockerSettings settings) implements CloudReader {
  @Override
  public List<ResourceSearch> searches(Account account, String cluster) {
    return List.of(
        ResourceSearch.ofHosts("containers", new DockerHostInventory(engine), account, cluster),
        new ResourceSearch(
            "volumes",
            () -> engine.listVolumes(Labels.OWNER).map(all -> names("volume", all, cluster))),
        new ResourceSearch(
            "networks", () -> engine.listNetworks().map(all -> names("network", all, cluster))));
  }

  @Override
  public Uni<?> read(Account account, Query<?> query) {
    Images images = new Images(engine, settings);
    if (query instanceof DockerCheck.NodeImage node) {
      return state(images.of(node.container()));
    }
    return query instanceof DockerCheck.BalancerImage image
        ? state(images.of(image.balancer()))
        : engine.readInfo();
  }

  private Uni<DockerCheck.ImageState> state(String image) {
    return engine
        .hasImage(image)
        .map(present -> new DockerCheck.ImageState(image, present, settings.pull()));
  }

  private static List<String> names(String type, List<JsonNode> resources, String cluster) {
    return resources.stream()
        .filter(one -> Labels.read(one, Labels.CLUSTER).equals(cluster))
        .map(one -> type + " " + one.path("Name").asText())
        .toList();
  }
}
