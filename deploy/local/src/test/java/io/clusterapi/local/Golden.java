package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.ProviderCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Expected texts. With {@code -Dgolden.write=true} the actual text replaces them. {@code
 * <providers>} in a file stands for the providers' names.
 */
public final class Golden {
  private Golden() {}

  public static void check(String name, String printed) throws IOException {
    String actual = printed.replace(String.join(", ", ProviderCatalog.names()), "<providers>");
    Path file = Path.of("src/test/resources/golden", name);
    if (Boolean.getBoolean("golden.write")) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, actual);
    }
    assertThat(actual).isEqualTo(Files.readString(file));
  }
}
