package io.clusterapi.clusterctl.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nobody has published this project's images, so no default may pull their names. */
class UnpublishedImagesTest {
  private final ChoicesBuilder choices =
      ChoicesBuilder.builder(Choices.DEFAULT).providers(Choices.PROVIDERS).bridge(true);

  @Test
  void withoutARepositoryOnlyTheServersImagesArePulled() {
    assertThat(containers())
        .hasSizeGreaterThan(10)
        .allSatisfy(container ->
            assertThat(container.path("imagePullPolicy").asText().equals("Never"))
                .as("%s is never pulled", container.path("image"))
                .isEqualTo(container.path("image").asText().startsWith("clusterapi/")));
  }

  @Test
  void aChosenRepositoryIsPulledFrom() {
    choices.imageRepository("registry.example.org/team");

    assertThat(containers()).noneMatch(container -> container.has("imagePullPolicy"));
  }

  @Test
  void aMissingImageNamesTheFlag() {
    ObjectNode pod = JsonNodeFactory.instance.objectNode();
    pod.withArray("/status/containerStatuses")
        .addObject()
        .put("image", "clusterapi/capi-gateway:1")
        .withObject("/state/waiting")
        .put("reason", "ErrImageNeverPull");

    assertThat(Readiness.why(pod)).contains("clusterapi/capi-gateway:1", "--image-repository");
  }

  private List<JsonNode> containers() {
    return Release.render("0.0.1", choices.build()).objects().stream()
        .flatMap(object -> object.findParents("image").stream())
        .toList();
  }
}
