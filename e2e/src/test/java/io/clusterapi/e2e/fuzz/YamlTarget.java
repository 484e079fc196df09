package io.clusterapi.e2e.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.util.stream.Stream;

/** The input is a manifest. A value that the API writes as YAML must read back unchanged. */
final class YamlTarget implements FuzzTarget {
  @Override
  public boolean accepts(byte[] input) {
    readOrReject(() -> Manifests.readBody(input, Limits.DEFAULT));
    readOrReject(() -> Manifests.readAddOn(new String(input, UTF_8), Limits.DEFAULT));
    JsonNode value;
    try {
      value = Manifests.value(TextFiles.decode(input), Limits.DEFAULT);
    } catch (ManifestInvalid | CharConversionException _) {
      return false;
    }
    JsonNode holder = Mapper.json().createObjectNode().set("value", value);
    Limits deeper =
        new Limits(Integer.MAX_VALUE, 2 * Limits.DEFAULT.maxDepth(), Integer.MAX_VALUE, 0);
    assertThat((Object) Manifests.value(Mapper.toYaml(holder), deeper)).isEqualTo(holder);
    return true;
  }

  private static void readOrReject(Runnable reader) {
    try {
      reader.run();
    } catch (ManifestInvalid e) {
      assertThat(e.withoutInput()).isNotBlank();
    }
  }

  @Override
  public Stream<byte[]> seeds() {
    return ProjectFiles.documents()
        .flatMap(text -> Stream.of(text, text.replace(": ", ":\t")))
        .map(text -> text.getBytes(UTF_8));
  }
}
