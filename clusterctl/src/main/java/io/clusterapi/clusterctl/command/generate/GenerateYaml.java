package io.clusterapi.clusterctl.command.generate;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.template.EnvFile;
import io.clusterapi.clusterctl.template.Template;
import io.clusterapi.clusterctl.template.TemplateError;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code generate yaml}: works without a management API. */
@Command(
    name = "yaml",
    description =
        "Substitutes the variables in a YAML file, and prints the result. Changes nothing.",
    footer = {
      "",
      "Example:",
      "  clusterctl generate yaml --from examples/cluster.yaml --env examples/aws.env"
    })
final class GenerateYaml implements Runnable {
  private final Terminal terminal;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      defaultValue = "-",
      description = "Template to read. Default: standard input.")
  private String from;

  @Option(
      names = "--env",
      paramLabel = "FILE",
      description =
          "File with KEY=VALUE lines for the template's variables; environment variables override them.")
  private Path envFile;

  @Option(
      names = "--list-variables",
      description = "Prints the template's variables instead of the result.")
  private boolean listVariables;

  GenerateYaml(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    Map<String, String> values = new HashMap<>(EnvFile.read(terminal.workingDirectory(), envFile));
    values.putAll(terminal.environment());
    try {
      Template template =
          Template.parse(
              InputText.read("--from", terminal.workingDirectory(), from, terminal.in()));
      if (listVariables) {
        terminal.out().println("Variables:");
        template.variables().forEach(variable -> terminal.out().println("  - " + variable.name()));
      } else {
        String text = template.fill(name -> Optional.ofNullable(values.get(name)));
        terminal.data().print(text.endsWith("\n") ? text : text + "\n");
        terminal.data().flush();
      }
    } catch (TemplateError e) {
      throw new Failure("The template cannot be rendered: " + e.getMessage() + ".", "");
    }
  }
}
