package io.clusterapi.topology.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PinnedImageTest {
  @ParameterizedTest
  @CsvSource({
    "ubuntu-2404-kube-v1.33.1, ubuntu-2404-kube-v1.34.2",
    "k8s-1-33-1-gpu, k8s-1-34-2-gpu",
    "1.33.1, 1.34.2",
    "kube-v1.33.10,",
    "ami-0123,"
  })
  void aNameWithTheVersionGivesTheNextName(String name, String next) {
    assertThat(new PinnedImage("/image", name).renamed("v1.33.1", "v1.34.2"))
        .isEqualTo(Optional.ofNullable(next));
  }

  @ParameterizedTest
  @CsvSource({
    "AWS, /ami, id",
    "Azure, /image/computeGallery, version",
    "VSphere, '', template",
    "Maas, '', image"
  })
  void copiesHaveTheNewImageAndTheirNamesDoNotGrow(String cloud, String parent, String field) {
    ObjectNode template =
        JsonNodeFactory.instance.objectNode().put("kind", cloud + "MachineTemplate");
    template.putObject("metadata").put("name", "md").put("uid", "1");
    assertThat(PinnedImage.of(template)).isEmpty();
    template.withObject("/spec/template/spec" + parent).put(field, "old");
    PinnedImage next = new PinnedImage(PinnedImage.of(template).orElseThrow().path(), "new");

    ObjectNode copy = next.copyOf(next.copyOf(template, "v1.34.2"), "v1.35.3");

    assertThat(PinnedImage.of(copy)).contains(next);
    assertThat(copy.path("metadata").toString()).matches("\\{\"name\":\"md-v1-35-\\w{8}\"}");
  }
}
