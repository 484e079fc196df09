package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.qualify.Qualification;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs commands within this process, and passes their output on line by line.
 *
 * @param common options for each command
 */
record NestedCommands(Terminal terminal, List<String> common) implements Qualification.Commands {

  @Override
  public int run(List<String> arguments, String input, Consumer<String> output) {
    StringWriter lines =
        new StringWriter() {
          @Override
          public void flush() {
            int end = getBuffer().lastIndexOf("\n") + 1;
            output.accept(getBuffer().substring(0, end));
            getBuffer().delete(0, end);
          }
        };
    PrintWriter out = new PrintWriter(lines, true);
    int exitCode = run(arguments, input, out, out);
    out.flush();
    return exitCode;
  }

  /** The standard output of a command; empty if it fails. Its errors go to the user. */
  Optional<String> read(List<String> arguments) {
    StringWriter text = new StringWriter();
    return run(arguments, "", new PrintWriter(text), terminal.err()) == 0
        ? Optional.of(text.toString())
        : Optional.empty();
  }

  private int run(List<String> arguments, String input, PrintWriter out, PrintWriter err) {
    return Clusterctl.run(
        new Terminal(
            out,
            err,
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            false,
            terminal.environment(),
            terminal.workingDirectory(),
            terminal.clock()),
        Stream.concat(arguments.stream(), common.stream()).toArray(String[]::new));
  }
}
