package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Terminal;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code completion}. */
@Command(
    name = "completion",
    description = "Prints a shell completion script.",
    footer = {
      "",
      "This command only prints the script. To enable completion in the current shell:",
      "  source <(clusterctl completion bash)",
      "  clusterctl completion fish | source"
    })
final class Completion implements Runnable {
  private final Terminal terminal;

  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "bash|zsh|fish", description = "The shell.")
  private String shell;

  Completion(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    String script =
        switch (shell) {
          case "bash", "zsh" -> AutoComplete.bash("clusterctl", spec.root().commandLine());
          case "fish" -> FishCompletion.script(spec.root());
          default ->
              throw new Failure(
                  "There is no completion for the shell \"" + shell + "\".",
                  "Use bash, zsh or fish.");
        };
    terminal.data().print(script);
    terminal.data().flush();
  }
}
