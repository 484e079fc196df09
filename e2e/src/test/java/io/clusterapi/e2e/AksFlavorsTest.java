package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.usage.UsageMarks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The built-in flavors of AKS, from their generation to the deletion of their files. */
@Tag("ci")
@Simulated
class AksFlavorsTest {
  private final Stack stack;

  AksFlavorsTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void poolsChangeAndTheSecretOutlivesAClusterThatIsDeletedWithIt() throws InterruptedException {
    ClassCluster aks = named("aks-plain");
    Bundle file = generate(aks, "aks");
    file.apply(stack.api(), _ -> {});
    awaitNodes(aks, 2);
    autoscaleForAWhile(aks);
    replaceAllMachines(aks);
    cancelTheDeletionOfTheSystemPool(aks, file, "MachinePool");
    cancelTheDeletionOfTheSystemPool(aks, file, "AzureASOManagedMachinePool");
    renameTheSystemPool(aks, "system", "renamed");
    renameTheSystemPool(aks, "renamed", "system");
    replaceTheSystemPool(aks);

    deleteAll(aks, file);
  }

  @Test
  void aClassNeedsAReaderOfTheSecretAndShowsARefusedChange() throws InterruptedException {
    ClassCluster aks = named("aks-classy");
    Bundle file = generate(aks, "aks-topology");
    ObjectNode cluster = file.objects().getFirst();
    setMark(cluster, "eve");
    file.apply(stack.api(), _ -> {});
    awaitSaid(aks, "references Secret aks-classy/aks-classy-azure");
    assertThat(resources(aks)).isEmpty();

    stack.api().apply(setMark(cluster, null));
    awaitNodes(aks, 2);

    cluster.withObject("/spec/topology/workers/machinePools/1").put("replicas", 2);
    stack.api().apply(setMark(cluster, "eve"));
    awaitNodes(aks, 3);

    cluster.withObject("/spec/topology/variables/2").put("value", "Standard_D4s_v3");
    stack.api().apply(setMark(cluster, null));
    awaitSaid(aks, "spec.resources[0].spec.vmSize");

    deleteAll(aks, file);
  }

  private void autoscaleForAWhile(ClassCluster aks) throws InterruptedException {
    TestCluster cluster = aks.cluster();
    editUserPool(
        aks, spec -> spec.put("enableAutoScaling", true).put("minCount", 1).put("maxCount", 4));
    cluster.await(
        "the autoscaler's name",
        () ->
            pool(aks, "user")
                .at("/metadata/annotations")
                .has(Groups.REPLICAS_MANAGED_BY_ANNOTATION));
    editUserPool(aks, spec -> spec.remove(List.of("enableAutoScaling", "minCount", "maxCount")));
    cluster.await(
        "the autoscaler's end",
        () ->
            !pool(aks, "user")
                .at("/metadata/annotations")
                .has(Groups.REPLICAS_MANAGED_BY_ANNOTATION));
    cluster.scale(TestCluster.CORE, "MachinePool", cluster.name() + "-user", 2);
    awaitNodes(aks, 3);
  }

  private void replaceAllMachines(ClassCluster aks) throws InterruptedException {
    TestCluster cluster = aks.cluster();
    List<String> first = stack.api().names(TestCluster.CORE, "Machine", cluster.namespace());
    first.forEach(
        name -> stack.api().delete(TestCluster.CORE, "Machine", cluster.namespace(), name));
    cluster.await(
        "three other Machines with Nodes",
        () ->
            cluster.machines().stream()
                .map(machine ->
                    machine.path("status").has("nodeRef")
                        && !first.contains(machine.at("/metadata/name").asText()))
                .toList()
                .equals(List.of(true, true, true)));
  }

  private void cancelTheDeletionOfTheSystemPool(ClassCluster aks, Bundle file, String kind)
      throws InterruptedException {
    TestCluster cluster = aks.cluster();
    String name = cluster.name() + "-system";
    String version =
        file.objects().stream()
            .filter(object -> object.path("kind").asText().equals(kind))
            .findFirst()
            .orElseThrow()
            .path("apiVersion")
            .asText();
    Supplier<JsonNode> metadata =
        () ->
            stack
                .api()
                .get(version, kind, cluster.namespace(), name)
                .orElseThrow()
                .path("metadata");
    stack.api().delete(version, kind, cluster.namespace(), name);
    cluster.await("the wait", () -> metadata.get().path("annotations").has(UsageMarks.USED_BY));

    ObjectNode patch = Mapper.json().createObjectNode();
    patch.withObject("/metadata/annotations").putNull(UsageMarks.USED_BY);
    stack.api().patch(version, kind, cluster.namespace(), name, patch);

    assertThat(metadata.get().has("deletionTimestamp")).isFalse();
    cluster.await(
        "the recovery", () -> !pool(aks, "system").toString().contains("last System pool"));
  }

  private void renameTheSystemPool(ClassCluster aks, String from, String to)
      throws InterruptedException {
    TestCluster cluster = aks.cluster();
    Supplier<List<String>> nodes =
        () ->
            cluster.machines().stream()
                .map(one ->
                    one.at("/spec/providerID").asText()
                        + " "
                        + one.at("/status/nodeInfo/systemUUID").asText())
                .sorted()
                .toList();
    List<String> before = nodes.get();
    ObjectNode renamed = pool(aks, from).retain("apiVersion", "kind", "spec");
    renamed.withObject("/spec").remove("providerIDList");
    renamed
        .putObject("metadata")
        .put("namespace", cluster.namespace())
        .put("name", cluster.name() + "-" + to);
    stack.api().apply(renamed);

    stack
        .api()
        .delete(TestCluster.CORE, "MachinePool", cluster.namespace(), cluster.name() + "-" + from);

    cluster.await(
        "the handover",
        () -> pool(aks, from).isEmpty() && pool(aks, to).at("/status/readyReplicas").asInt() == 1);
    assertThat(nodes.get()).isEqualTo(before);
    assertThat(cluster.machines())
        .noneMatch(machine -> machine.path("metadata").has("deletionTimestamp"));
  }

  private void replaceTheSystemPool(ClassCluster aks) throws InterruptedException {
    TestCluster cluster = aks.cluster();
    stack
        .api()
        .delete(TestCluster.CORE, "MachinePool", cluster.namespace(), cluster.name() + "-system");
    cluster.await("the wait", () -> pool(aks, "system").toString().contains("last System pool"));
    assertThat(cluster.machines())
        .noneMatch(machine -> machine.path("metadata").has("deletionTimestamp"));
    String described =
        aks.clusterctl(
                Map.of(), "", "describe", "cluster", cluster.name(), "-n", cluster.namespace())
            .out();
    assertThat(described).contains("last System pool");

    editUserPool(aks, spec -> spec.put("mode", "System"));

    cluster.await("the end of the pool", () -> pool(aks, "system").isEmpty());
    assertThat(resources(aks)).noneMatch(id -> id.contains("/system"));
  }

  private ObjectNode pool(ClassCluster aks, String name) {
    return stack
        .api()
        .get(
            TestCluster.CORE,
            "MachinePool",
            aks.cluster().namespace(),
            aks.cluster().name() + "-" + name)
        .orElseGet(Mapper.json()::createObjectNode);
  }

  private void editUserPool(ClassCluster aks, Consumer<ObjectNode> edit) {
    String version = Groups.INFRASTRUCTURE + "/v1beta1";
    String kind = "AzureASOManagedMachinePool";
    String name = aks.cluster().name() + "-user";
    ObjectNode patch =
        stack
            .api()
            .get(version, kind, aks.cluster().namespace(), name)
            .orElseThrow()
            .retain("spec");
    edit.accept(patch.withObject("/spec").retain("resources").withObject("/resources/0/spec"));
    stack.api().patch(version, kind, aks.cluster().namespace(), name, patch);
  }

  private ClassCluster named(String name) {
    return new ClassCluster(stack, new TestCluster(stack, name, name));
  }

  private static Bundle generate(ClassCluster aks, String flavor) {
    String command =
        "generate cluster %s -n %1$s --infrastructure azure --flavor %s --worker-machine-count 1"
            .formatted(aks.cluster().name(), flavor);
    var printed =
        aks.clusterctl(
            ProviderCatalog.named("azure").orElseThrow().templateDefaults(""),
            "",
            command.split(" "));
    assertThat(printed.code()).as(printed.err()).isZero();
    return Bundle.read(printed.out(), _ -> Optional.empty());
  }

  private static ObjectNode setMark(ObjectNode cluster, String writer) {
    cluster.withObject("/metadata/annotations").put(UsedSecrets.RESTRICTED_BY, writer);
    return cluster;
  }

  private static void awaitNodes(ClassCluster aks, int count) throws InterruptedException {
    aks.cluster()
        .await(
            count + " ready workers",
            () -> status(aks).at("/workers/readyReplicas").asInt() == count);
  }

  private static void awaitSaid(ClassCluster aks, String words) throws InterruptedException {
    aks.cluster().await(words, () -> status(aks).toString().contains(words));
  }

  private static JsonNode status(ClassCluster aks) {
    return aks.cluster().cluster().orElseThrow().path("status");
  }

  /** Deletes the objects without a pause between them, as kubectl does. */
  private void deleteAll(ClassCluster aks, Bundle file) throws InterruptedException {
    TestCluster cluster = aks.cluster();
    assertThat(resources(aks)).isNotEmpty();
    for (ObjectNode object : file.objects()) {
      stack
          .api()
          .delete(
              object.path("apiVersion").asText(),
              object.path("kind").asText(),
              cluster.namespace(),
              object.at("/metadata/name").asText());
    }
    aks.awaitNothingLeft();
    cluster.await(
        "the end of the Secret",
        () -> cluster.secret(cluster.name() + "-azure", "AZURE_CLIENT_ID").isEmpty());
    assertThat(resources(aks)).isEmpty();
  }

  private List<String> resources(ClassCluster aks) {
    return stack.ledger().live().stream()
        .map(entry -> entry.id())
        .filter(id -> id.contains(aks.cluster().name()))
        .toList();
  }
}
