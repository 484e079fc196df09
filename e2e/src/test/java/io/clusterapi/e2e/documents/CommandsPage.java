package io.clusterapi.e2e.documents;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The page of clusterctl's commands, from picocli's model. */
public final class CommandsPage {
  private CommandsPage() {}

  public static CommandSpec program() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Terminal terminal =
        new Terminal(
            nowhere,
            nowhere,
            InputStream.nullInputStream(),
            false,
            Map.of(),
            Path.of(""),
            Clock.systemUTC());
    return Clusterctl.commandLine(terminal).getCommandSpec();
  }

  /** All commands that the help lists, each before its subcommands. */
  private static Stream<CommandSpec> below(CommandSpec parent) {
    return parent.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .distinct()
        .filter(command -> !command.usageMessage().hidden())
        .sorted(Comparator.comparing(CommandSpec::name))
        .flatMap(command -> Stream.concat(Stream.of(command), below(command)));
  }

  static String render() {
    List<CommandSpec> commands = below(program()).filter(CommandsPage::acts).toList();
    StringBuilder page =
        new StringBuilder(
            """
            # clusterctl's commands

            Generated from the commands themselves; `--help` prints the same. \
            [clusterctl](../guide/clusterctl.md) has the exit codes, and the differences from upstream's.
            """);
    page.append(Manual.tableHead("command", "what it does"));
    for (CommandSpec command : commands) {
      String name = command.qualifiedName();
      String link = "[%s](#%s)".formatted(name.replace("clusterctl ", ""), Manual.anchor(name));
      page.append(
          Manual.row(link, text(command.usageMessage().description()).split("(?<=\\.) ", 2)[0]));
    }
    commands.forEach(command -> page.append(section(command)));
    return page.toString();
  }

  /** A command that only groups others needs no section. */
  static boolean acts(CommandSpec command) {
    return command.subcommands().isEmpty() || !arguments(command).isEmpty();
  }

  private static List<ArgSpec> arguments(CommandSpec command) {
    Stream<OptionSpec> options =
        command.options().stream()
            .filter(option -> !option.usageHelp())
            .sorted(Comparator.comparing(OptionSpec::longestName));
    return Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
        .filter(argument -> !argument.hidden())
        .toList();
  }

  private static String section(CommandSpec command) {
    StringBuilder text = new StringBuilder("\n## " + command.qualifiedName() + "\n\n");
    text.append(text(command.usageMessage().description())).append("\n\n    ");
    text.append(command.qualifiedName());
    for (ArgSpec parameter : command.positionalParameters()) {
      String label = label(parameter);
      text.append(' ').append(parameter.arity().min() > 0 ? label : "[" + label + "]");
    }
    text.append(" [options]\n");
    List<ArgSpec> arguments = arguments(command);
    if (!arguments.isEmpty()) {
      text.append(Manual.tableHead("argument", "meaning"));
    }
    for (ArgSpec argument : arguments) {
      boolean required = argument.isOption() && argument.required() && argument.group() == null;
      String meaning = text(argument.description()) + (required ? " Required." : "");
      text.append(Manual.row("`" + label(argument) + "`", meaning));
    }
    String footer = String.join("\n", command.usageMessage().footer()).strip();
    if (!footer.isEmpty()) {
      text.append("\n```text\n").append(formatted(footer)).append("\n```\n");
    }
    return text.toString();
  }

  private static String label(ArgSpec argument) {
    String more = argument.isMultiValue() ? "..." : "";
    if (argument instanceof OptionSpec option) {
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel() + more;
      return String.join(", ", option.names()) + value;
    }
    return argument.paramLabel() + more;
  }

  private static String text(String[] lines) {
    return Manual.escaped(formatted(String.join(" ", lines)));
  }

  /** Picocli's texts are format strings. */
  private static String formatted(String text) {
    return text.replace("%n", "\n").replace("%%", "%");
  }
}
