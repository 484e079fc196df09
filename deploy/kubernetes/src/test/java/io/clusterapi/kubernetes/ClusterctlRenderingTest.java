package io.clusterapi.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.install.Choices;
import io.clusterapi.clusterctl.install.ChoicesBuilder;
import io.clusterapi.clusterctl.install.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** clusterctl renders the manifests by itself. Kustomize is the judge. */
class ClusterctlRenderingTest {
  @TempDir Path folder;

  @Test
  void initInstallsTheOverlays() throws Exception {
    ChoicesBuilder aws = ChoicesBuilder.builder(Choices.DEFAULT).providers(List.of("aws"));
    assertSame(aws.build(), Rendering.MANIFESTS.resolve("overlays/evaluation"));
    assertSame(
        aws.kafka("strimzi").postgres("cloudnativepg").monitoring(true).build(),
        Rendering.MANIFESTS.resolve("overlays/production"));
  }

  @ParameterizedTest
  @CsvSource({
    "evaluation, evaluation",
    "strimzi, postgresql://me@db.example.org/capi",
    "me@kafka.example.org:9093, cloudnativepg"
  })
  void everyComponentRendersAsWithKustomize(String kafka, String postgres) throws Exception {
    Choices choices =
        ChoicesBuilder.builder(Choices.DEFAULT)
            .providers(Choices.PROVIDERS)
            .kafka(kafka)
            .postgres(postgres)
            .monitoring(true)
            .bridge(true)
            .replicas(2)
            .settings(Map.of("capi.kafka.partitions", "12", "capi.kafka.prefix", "staging."))
            .build();
    for (String part : List.of("base", "components")) {
      Files.createSymbolicLink(folder.resolve(part), Rendering.MANIFESTS.resolve(part));
    }
    Files.writeString(folder.resolve("kustomization.yaml"), choices.overlay().toString());
    assertSame(choices, folder);
  }

  @Test
  void strimzisUserGetsThePrefixedTopics() {
    ChoicesBuilder strimzi =
        ChoicesBuilder.builder(Choices.DEFAULT).kafka("strimzi").postgres("cloudnativepg");

    assertThat(topicsOfAcls(strimzi.build())).isNotEmpty();
    assertThat(topicsOfAcls(strimzi.build()).stream().map(name -> "staging." + name).toList())
        .isEqualTo(topicsOfAcls(strimzi.settings(Map.of("capi.kafka.prefix", "staging.")).build()));
    assertThatThrownBy(() -> strimzi.settings(Map.of("capi.kafka.prefix", "a/b")).build().overlay())
        .hasMessageContaining("capi.kafka.prefix is \"a/b\"");
  }

  private static List<String> topicsOfAcls(Choices choices) {
    return Release.render(Clusterctl.version(), choices).objects().stream()
        .flatMap(object -> object.at("/spec/authorization/acls").valueStream())
        .filter(acl -> acl.at("/resource/type").asText().equals("topic"))
        .map(acl -> acl.at("/resource/name").asText())
        .toList();
  }

  private static void assertSame(Choices choices, Path overlay) throws Exception {
    Map<String, JsonNode> expected = byName(Rendering.of(overlay).objects());
    Map<String, JsonNode> actual = byName(Release.render(Clusterctl.version(), choices).objects());
    // Only clusterctl knows that no registry was chosen. An overlay may rename the images.
    expected.values().stream()
        .flatMap(object -> object.findParents("image").stream())
        .filter(container -> container.path("image").asText().startsWith("registry.invalid/"))
        .forEach(container ->
            ((ObjectNode) container)
                .put("image", container.path("image").asText().replace("registry.invalid/", ""))
                .put("imagePullPolicy", "Never"));
    assertThat(actual.keySet()).isEqualTo(expected.keySet());
    expected.forEach(
        (name, object) -> assertThat((Object) actual.get(name)).as(name).isEqualTo(object));
  }

  /** The two hash the settings differently. */
  private static Map<String, JsonNode> byName(List<ObjectNode> objects) throws IOException {
    Map<String, JsonNode> named = new TreeMap<>();
    new ObjectMapper()
        .readTree(objects.toString().replaceAll("capi-settings-\\w{10}", "capi-settings-HASH"))
        .forEach(object -> named.put(Rendering.name(object), object));
    return named;
  }
}
