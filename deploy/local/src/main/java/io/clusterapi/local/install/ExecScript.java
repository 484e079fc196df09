package io.clusterapi.local.install;

import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.local.terminal.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the shell commands that replace the start script with a process. Java has no exec. */
public final class ExecScript {
  private ExecScript() {}

  /** Variables are set by shell built-ins, so no secret appears in a command line. */
  public static String render(ChildSettings process) {
    List<String> lines = new ArrayList<>();
    process
        .environment()
        .forEach((name, value) ->
            lines.add(
                value.isEmpty()
                    ? "unset " + ShellWord.of(name)
                    : "export " + ShellWord.of(name + "=" + value)));
    if (process.folder() != null) {
      lines.add("cd " + ShellWord.of(process.folder()));
    }
    lines.add(
        "exec " + process.command().stream().map(ShellWord::of).collect(Collectors.joining(" ")));
    return String.join("\n", lines);
  }
}
