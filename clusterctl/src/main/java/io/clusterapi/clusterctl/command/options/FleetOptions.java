package io.clusterapi.clusterctl.command.options;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.model.Mapper;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of the commands that show a fleet. */
public final class FleetOptions {
  private static final int MOST_CLUSTERS = 10;

  public enum Format {
    text,
    json,
    yaml
  }

  @Mixin public Management management;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Includes all namespaces.")
  private boolean allNamespaces;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "json|yaml",
      defaultValue = "text",
      description = "Prints the full result as JSON or YAML.")
  public Format format;

  /** Empty for all. */
  public String namespace(ApiClient api) {
    return allNamespaces ? "" : management.namespace(api);
  }

  public static int mostClusters(boolean all) {
    return all ? Integer.MAX_VALUE : MOST_CLUSTERS;
  }

  /** The output for the lines of {@link #render}. */
  public PrintWriter out(Terminal terminal) {
    return format == Format.text ? terminal.out() : terminal.data();
  }

  public List<String> render(Object answer, List<String> text) {
    return switch (format) {
      case text -> text;
      case json -> Mapper.valueToTree(answer).toPrettyString().lines().toList();
      case yaml -> YamlText.of(List.of(Mapper.valueToTree(answer))).lines().toList();
    };
  }
}
