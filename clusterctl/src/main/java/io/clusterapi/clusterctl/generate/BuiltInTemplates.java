package io.clusterapi.clusterctl.generate;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** The built-in templates, by provider and flavor. The default flavor has no name. */
public final class BuiltInTemplates {
  private BuiltInTemplates() {}

  /**
   * The text of a template.
   *
   * @param infrastructure provider, optionally with a version ({@code aws:v2.11.0}), which is
   *     ignored; empty for the only provider
   * @param flavor empty for the default
   * @throws Failure when there is none, with the existing ones
   */
  public static String read(String infrastructure, String flavor) {
    String provider = infrastructure.isEmpty() ? "aws" : infrastructure.split(":", 2)[0];
    List<String> flavors =
        ProviderCatalog.named(provider).map(ProviderDescriptor::flavors).orElse(null);
    if (flavors == null) {
      throw new Failure(
          "There is no built-in template for the provider \""
              + provider
              + "\"; there are: "
              + String.join(", ", ProviderCatalog.names())
              + ".",
          "Name one of these with --infrastructure, or a template file with --from FILE.");
    }
    if (!flavors.contains(flavor)) {
      throw new Failure(
          "The provider " + provider + " has no template flavor \"" + flavor + "\".",
          flavors.stream()
              .map(known -> known.isEmpty() ? "Omit --flavor, " : "use --flavor " + known + ", ")
              .collect(Collectors.joining("", "", "or name a template with --from FILE.")));
    }
    String path =
        "/templates/"
            + provider
            + "/cluster-template"
            + (flavor.isEmpty() ? "" : "-" + flavor)
            + ".yaml";
    try (InputStream stream = BuiltInTemplates.class.getResourceAsStream(path)) {
      if (stream == null) {
        throw new IllegalStateException("the template " + path + " is missing from the program");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
