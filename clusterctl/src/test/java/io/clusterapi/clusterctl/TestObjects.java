package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Objects and expected texts of the test resources. */
public final class TestObjects {
  private TestObjects() {}

  public static List<ObjectNode> read(String name) {
    return Manifests.read(resource("/objects/" + name), Limits.DEFAULT).stream()
        .map(ManifestObject::tree)
        .toList();
  }

  /**
   * The expected text. With {@code -Dgolden.write=true} the actual text replaces it; check the
   * difference before you commit. {@code <providers>} in a file stands for the providers' names.
   */
  public static String golden(String name, String actual) {
    String providers = String.join(", ", ProviderCatalog.names());
    if (Boolean.getBoolean("golden.write")) {
      try {
        Files.writeString(
            Path.of("src/test/resources/golden").resolve(name),
            actual.replace(providers, "<providers>"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return actual;
    }
    return new String(resource("/golden/" + name), java.nio.charset.StandardCharsets.UTF_8)
        .replace("<providers>", providers);
  }

  private static byte[] resource(String path) {
    try (InputStream stream = TestObjects.class.getResourceAsStream(path)) {
      return stream.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
