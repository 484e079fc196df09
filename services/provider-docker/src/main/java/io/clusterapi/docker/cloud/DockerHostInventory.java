package io.clusterapi.docker.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.Account;
import java.util.List;

/** Lists the containers that have an owner's label. */
public final class DockerHostInventory implements HostInventory {
  private final Engine engine;

  public DockerHostInventory(Engine engine) {
    this.engine = engine;
  }

  @Override
  public List<Account> ownAccounts() {
    return List.of(Engine.ACCOUNT);
  }

  @Override
  public List<Marked> list(Account account) {
    return await(engine.listContainers(Labels.OWNER)).stream()
        .map(DockerHostInventory::describe)
        .toList();
  }

  private static Marked describe(JsonNode container) {
    String name = container.at("/Names/0").asText().replaceFirst("^/", "");
    String machine = Labels.read(container, Labels.OWNER_NAME);
    return new Marked(
        new ClusterName(
            Labels.read(container, Labels.NAMESPACE), Labels.read(container, Labels.CLUSTER)),
        Labels.read(container, Labels.OWNER),
        container.path("Id").asText(),
        "container " + name,
        new CloudSearch.Host(Labels.read(container, Labels.NAMESPACE), machine, name, machine));
  }
}
