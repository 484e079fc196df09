package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The ClusterClass flavors of the providers become ready and leave nothing behind. In the long lane
 * they are also scaled, upgraded by two minor versions and rebased, and upstream's are among them.
 */
@Tag("ci")
@Simulated
class ClassFlavorsTest {
  private static final List<String> VERSIONS = List.of("v1.33.3", "v1.34.3", "v1.35.3");

  private final Stack stack;
  private final List<JsonNode> ofOtherTests;

  ClassFlavorsTest(Stack stack) {
    this.stack = stack;
    this.ofOtherTests = LedgerReader.read(stack.local().port(Component.SIMULATOR), true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws", "azure", "maas", "vsphere"})
  void ours(String provider) throws Exception {
    ClassCluster one = cluster("ours-" + provider);
    List<ObjectNode> objects = generate(one, provider, "-i", provider, "--flavor", "topology");
    objects.forEach(stack.api()::apply);
    assertThat(generate(one, provider, "-i", provider, "--flavor", "topology"))
        .as("once the class exists")
        .noneMatch(ClassFlavorsTest::isOfClass);
    live(one, provider, objects);
  }

  /** Upstream has no class for MAAS. */
  @ParameterizedTest
  @ValueSource(strings = {"aws", "azure", "vsphere"})
  void upstreams(String provider) throws Exception {
    Assumptions.assumeTrue(
        Files.isDirectory(manifests().resolve("classes")), "needs upstream's classes");
    ClassCluster one = cluster("theirs-" + provider);
    List<ObjectNode> objects = new ArrayList<>();
    for (String part : List.of("clusterclass", "topology")) {
      objects.addAll(
          generate(
              one,
              provider,
              "--from",
              manifests().resolve("classes/" + provider + "-" + part + ".yaml").toString()));
    }
    objects.forEach(stack.api()::apply);
    if (provider.equals("azure")) {
      one.cluster().await("its control plane", one.cluster()::isInitialized);
      WorkloadCluster.installAzureControllers(one.cluster());
    }
    live(one, provider, objects);
  }

  private void live(ClassCluster one, String provider, List<ObjectNode> first)
      throws InterruptedException {
    List<ObjectNode> all = new ArrayList<>(first);
    one.awaitSettled(1, 1);
    if (Settings.thorough()) {
      one.edit(topology -> ClassCluster.workers(topology).put("replicas", 2));
      one.awaitSettled(1, 2);
      for (String version : VERSIONS.subList(1, VERSIONS.size())) {
        // Upstream's class for vSphere names one image, so each version needs a class of its own.
        if (first.stream()
            .anyMatch(object -> isOfClass(object) && object.toString().contains(VERSIONS.get(0)))) {
          all.addAll(rebase(one, first, version, version.replace('.', '-')));
        } else {
          one.edit(topology -> topology.put("version", version));
        }
        one.awaitSettled(1, 2);
        assertThat(one.cluster().machines())
            .extracting(machine -> machine.at("/status/nodeInfo/kubeletVersion").asText())
            .containsOnly(version);
      }
      List<String> machines = one.machineNames();
      all.addAll(rebase(one, first, VERSIONS.get(2), "rebased"));
      one.cluster()
          .await(
              "the label of the new class",
              () ->
                  one.cluster().workerMachines().stream()
                      .allMatch(machine ->
                          machine.at("/metadata/labels/class").asText().equals("rebased")));
      one.awaitSettled(1, 2);
      assertThat(one.machineNames()).isEqualTo(machines);
    }
    one.cluster().deleteAndAwaitGone(new Bundle(all));
    one.awaitNothingLeft();
    assertThat(LedgerReader.read(stack.local().port(Component.SIMULATOR), true))
        .filteredOn(entry -> entry.path("cloud").asText().equals(provider))
        .isSubsetOf(ofOtherTests);
  }

  /** Moves the cluster to a copy of its class that labels the workers. Answers the copy. */
  private List<ObjectNode> rebase(
      ClassCluster one, List<ObjectNode> objects, String version, String suffix) {
    List<ObjectNode> copies =
        objects.stream()
            .filter(ClassFlavorsTest::isOfClass)
            .map(object ->
                ClassCluster.yaml(object.toString().replace(VERSIONS.getFirst(), version)))
            .map(Conversion::toStorage)
            .toList();
    for (ObjectNode copy : copies) {
      List<JsonNode> named = new ArrayList<>(copy.findValues("templateRef"));
      named.add(copy.get("metadata"));
      named.forEach(
          node -> ((ObjectNode) node).put("name", node.get("name").asText() + "-" + suffix));
      if (copy.path("kind").asText().equals("ClusterClass")) {
        copy.withObject("/metadata").put("name", suffix);
        ClassCluster.workers(copy.get("spec")).withObject("/metadata/labels").put("class", suffix);
      }
      stack.api().apply(copy);
    }
    one.edit(
        topology -> topology.put("version", version).withObject("/classRef").put("name", suffix));
    return copies;
  }

  static List<ObjectNode> generate(ClassCluster one, String provider, String... source) {
    String image = "ubuntu-2404-kube-" + VERSIONS.getFirst();
    Map<String, String> values =
        Map.of(
            "VSPHERE_TEMPLATE",
            image,
            "CONTROL_PLANE_MACHINE_IMAGE",
            "custom/" + image,
            "WORKER_MACHINE_IMAGE",
            "custom/" + image,
            EndpointAddresses.VARIABLE,
            EndpointAddresses.next(),
            "AZURE_CLIENT_ID",
            "00000000-0000-0000-0000-000000000003",
            "CLUSTER_CLASS_NAME",
            "upstream",
            "CNI_RESOURCES",
            "{}",
            "CAPI_IMAGES_REGISTRY",
            "unused",
            "E2E_IMAGE_TAG",
            "unused");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "generate",
                "cluster",
                one.cluster().name(),
                "--target-namespace=" + one.cluster().namespace(),
                "--kubernetes-version=" + VERSIONS.getFirst(),
                "--control-plane-machine-count=1",
                "--worker-machine-count=1"));
    if (!provider.equals("docker")) {
      arguments.add("--env=" + manifests().resolve(provider + ".env"));
    }
    arguments.addAll(List.of(source));
    Map<String, String> all = new HashMap<>(values);
    if (arguments.stream().anyMatch(argument -> argument.matches("--flavor=(complete|aks).*"))) {
      ProviderCatalog.named(provider)
          .orElseThrow()
          .templateDefaults(VERSIONS.getFirst())
          .forEach(all::putIfAbsent);
    }
    var printed = one.clusterctl(all, "", arguments.toArray(String[]::new));
    assertThat(printed.code()).as(printed.err()).isZero();
    return Manifests.read(printed.out(), Limits.DEFAULT).stream()
        .map(ManifestObject::tree)
        .toList();
  }

  private static Path manifests() {
    Assumptions.assumeTrue(
        Settings.upstreamManifests().isPresent(), "needs the values beside upstream's manifests");
    return Settings.upstreamManifests().orElseThrow();
  }

  private ClassCluster cluster(String name) {
    return new ClassCluster(stack, new TestCluster(stack, name, name));
  }

  private static boolean isOfClass(ObjectNode object) {
    return object.path("kind").asText().matches("ClusterClass|.*Template");
  }
}
