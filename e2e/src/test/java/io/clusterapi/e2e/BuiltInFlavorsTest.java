package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.generate.BuiltInTemplates;
import io.clusterapi.clusterctl.generate.ClusterManifest;
import io.clusterapi.clusterctl.generate.ClusterRequest;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.ProviderCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flavors for pools and private clusters, and a class with a pool, get their machines. */
@Tag("ci")
@Simulated
class BuiltInFlavorsTest {
  private final Stack stack;

  BuiltInFlavorsTest(Stack stack) {
    this.stack = stack;
  }

  @ParameterizedTest
  @CsvSource({"aws, machinepool", "azure, machinepool", "azure, private"})
  void aFlavorBecomesReadyAndLeavesNothing(String provider, String flavor) throws Exception {
    String name = "flavor-" + provider + "-" + flavor;

    buildAndDelete(name, generate(provider, flavor, name, 1));
  }

  @ParameterizedTest
  @CsvSource({"aws, AWSMachinePool", "azure, AzureMachinePool"})
  void aClassMakesAPoolFromItsTemplate(String provider, String kind) throws Exception {
    String name = "class-pool-" + provider;
    List<ObjectNode> pool = generate(provider, "machinepool", name, 1);
    ObjectNode infrastructure = toTemplate(find(pool, kind));
    ObjectNode bootstrap = toTemplate(find(pool, "KubeadmConfig"));
    List<ObjectNode> objects = new ArrayList<>(List.of(infrastructure, bootstrap));
    objects.addAll(generate(provider, "topology", name, 0));
    ObjectNode poolClass =
        find(objects, "ClusterClass").withArray("/spec/workers/machinePools").addObject();
    poolClass.put("class", "pool");
    refer(poolClass.withObject("/infrastructure/templateRef"), infrastructure);
    refer(poolClass.withObject("/bootstrap/templateRef"), bootstrap);
    find(objects, "Cluster")
        .withArray("/spec/topology/workers/machinePools")
        .addObject()
        .put("class", "pool")
        .put("name", "pool")
        .put("replicas", 1);

    buildAndDelete(name, objects);
  }

  private void buildAndDelete(String name, List<ObjectNode> objects) throws InterruptedException {
    TestCluster cluster = new TestCluster(stack, name, name);
    Bundle bundle = new Bundle(objects);
    bundle.apply(stack.api(), _ -> {});

    cluster.awaitReady(1, 1).deleteAndAwaitGone(bundle);

    assertThat(stack.ledger().history(name)).isNotEmpty();
    assertThat(stack.ledger().live(name)).isEmpty();
  }

  private static List<ObjectNode> generate(
      String provider, String flavor, String name, int workers) {
    Map<String, String> values =
        ProviderCatalog.named(provider).orElseThrow().templateDefaults(Recipe.KUBERNETES);
    return ClusterManifest.objects(
        BuiltInTemplates.read(provider, flavor),
        new ClusterRequest(name, name, Optional.empty(), Optional.of(1), Optional.of(workers)),
        variable -> Optional.ofNullable(values.get(variable)));
  }

  private static ObjectNode find(List<ObjectNode> objects, String kind) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .findFirst()
        .orElseThrow();
  }

  private static ObjectNode toTemplate(ObjectNode object) {
    ObjectNode template = object.deepCopy().put("kind", object.path("kind").asText() + "Template");
    template.putObject("spec").putObject("template").set("spec", object.get("spec"));
    return template;
  }

  private static void refer(ObjectNode reference, ObjectNode template) {
    reference.setAll(template.deepCopy().retain("apiVersion", "kind"));
    reference.set("name", template.at("/metadata/name"));
  }
}
