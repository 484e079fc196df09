package io.clusterapi.clusterctl.command;

import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Writes the completions of fish, for which picocli has no generator. */
final class FishCompletion {
  private static final String FUNCTIONS =
      """
      # Whether the subcommands typed so far are exactly the arguments.
      function __clusterctl_at
          set -l typed
          for word in (commandline -opc)[2..-1]
              if contains -- (string join -- ' ' $typed $word) $__clusterctl_commands
                  set -a typed $word
              end
          end
          test "$typed" = "$argv"
      end
      complete -c clusterctl -e
      complete -c clusterctl -f
      set -g __clusterctl_commands
      """;

  private FishCompletion() {}

  static String script(CommandSpec root) {
    StringBuilder script = new StringBuilder(FUNCTIONS);
    add(root, "", script);
    return script.toString();
  }

  private static void add(CommandSpec command, String path, StringBuilder script) {
    String complete = "complete -c clusterctl -n " + quoted("__clusterctl_at" + path);
    for (OptionSpec option : command.options()) {
      if (!option.hidden()) {
        script.append(complete).append(flags(option)).append(summary(option.description()));
      }
    }
    command
        .subcommands()
        .forEach((name, line) -> {
          CommandSpec child = line.getCommandSpec();
          if (!child.usageMessage().hidden()) {
            String below = path + " " + name;
            script
                .append("set -a __clusterctl_commands ")
                .append(quoted(below.strip()))
                .append('\n');
            script
                .append(complete)
                .append(" -a ")
                .append(name)
                .append(summary(child.usageMessage().description()));
            add(child, below, script);
          }
        });
  }

  private static String flags(OptionSpec option) {
    StringBuilder flags = new StringBuilder();
    for (String name : option.names()) {
      flags.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
    }
    if (option.arity().min() > 0) {
      String label = option.paramLabel();
      flags.append(option.type() == Path.class || label.equals("FILE") ? " -r -F" : " -x");
      if (label.matches("[a-z]+(\\|[a-z]+)+")) {
        flags.append(" -a ").append(quoted(label.replace('|', ' ')));
      }
    }
    return flags.toString();
  }

  /** The first sentence, and the end of the line. */
  private static String summary(String[] description) {
    return " -d "
        + quoted(String.join(" ", description).replaceFirst("(?s)\\.(\\s.*|$)", ""))
        + "\n";
  }

  private static String quoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
