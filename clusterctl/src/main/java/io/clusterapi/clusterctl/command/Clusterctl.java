package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.access.Get;
import io.clusterapi.clusterctl.command.access.PrintCredential;
import io.clusterapi.clusterctl.command.access.Rotate;
import io.clusterapi.clusterctl.command.cluster.Describe;
import io.clusterapi.clusterctl.command.cluster.GatherBundle;
import io.clusterapi.clusterctl.command.cluster.Validate;
import io.clusterapi.clusterctl.command.generate.Convert;
import io.clusterapi.clusterctl.command.generate.Generate;
import io.clusterapi.clusterctl.command.login.Login;
import io.clusterapi.clusterctl.command.login.Logout;
import io.clusterapi.clusterctl.command.login.Revoke;
import io.clusterapi.clusterctl.command.move.BackupCommand;
import io.clusterapi.clusterctl.command.move.MoveCommand;
import io.clusterapi.clusterctl.command.move.RestoreCommand;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.command.rollout.Check;
import io.clusterapi.clusterctl.command.rollout.Rollout;
import io.clusterapi.clusterctl.command.rollout.Topology;
import io.clusterapi.clusterctl.command.snapshot.Snapshot;
import io.clusterapi.clusterctl.command.stack.Bootstrap;
import io.clusterapi.clusterctl.command.stack.Config;
import io.clusterapi.clusterctl.command.stack.Init;
import io.clusterapi.clusterctl.command.stack.Republish;
import io.clusterapi.clusterctl.command.stack.Setup;
import io.clusterapi.clusterctl.command.stack.Version;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.topology.proposal.ProposalRefused;
import io.clusterapi.topology.upgrade.UpgradeRejected;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The entry point. Exit codes: 0 done, 1 failed, 2 wrong usage, 3 the described cluster is not
 * available, a restore holds clusters, or a check could not tell. {@code RolloutStatus} and {@code
 * GetSafety} have codes of their own.
 */
@Command(
    name = "clusterctl",
    description = "Creates, shows and deletes clusters through the management API.",
    synopsisSubcommandLabel = "COMMAND")
public final class Clusterctl implements Runnable {

  private static final String DEBUG = "CLUSTERCTL_DEBUG";

  /** A heading of the help, and its commands. */
  private record Task(String heading, List<Class<?>> commands) {}

  private static final List<Task> TASKS =
      List.of(
          new Task("Sign in", List.of(Login.class, Logout.class, Revoke.class)),
          new Task(
              "Create clusters",
              List.of(Generate.class, Check.class, Topology.class, Convert.class, Qualify.class)),
          new Task(
              "Inspect clusters",
              List.of(Get.class, Describe.class, Validate.class, GatherBundle.class)),
          new Task(
              "Change and protect clusters",
              List.of(Upgrade.class, Rollout.class, Snapshot.class, Rotate.class, Delete.class)),
          new Task(
              "Run the management plane",
              List.of(
                  Init.class,
                  Bootstrap.class,
                  Setup.class,
                  Config.class,
                  Republish.class,
                  MoveCommand.class,
                  BackupCommand.class,
                  RestoreCommand.class)),
          new Task(
              "Other commands",
              List.of(PrintCredential.class, Completion.class, Version.class, Alpha.class)));

  private static final List<Class<?>> COMMANDS =
      TASKS.stream().flatMap(task -> task.commands().stream()).toList();

  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = CommandLine.ScopeType.INHERIT,
      description = "Shows this help.")
  @SuppressWarnings("unused") // picocli looks for this method.
  private boolean help;

  public static void main(String[] arguments) {
    // Libraries log through SLF4J, which would print three lines about having nowhere to log.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    System.exit(run(Terminal.system(), arguments));
  }

  /** Runs a command and returns its exit code. Other programs embed the commands with it. */
  public static int run(Terminal terminal, String... arguments) {
    return commandLine(terminal, chooseCommands(arguments)).execute(arguments);
  }

  /** Reading the options of all commands is slow. Only help, hints and completion need them all. */
  private static List<Class<?>> chooseCommands(String... arguments) {
    String first = arguments.length == 0 ? "" : arguments[0];
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(command -> command.getAnnotation(Command.class).name().equals(first))
            .toList();
    return named.isEmpty() || named.contains(Completion.class) ? COMMANDS : named;
  }

  /** The version of the build. */
  public static String version() {
    return Version.read();
  }

  /** All commands. The manual's reference is generated from them. */
  public static CommandLine commandLine(Terminal terminal) {
    return commandLine(terminal, COMMANDS);
  }

  private static CommandLine commandLine(Terminal terminal, List<Class<?>> commands) {
    CommandLine line = new CommandLine(Clusterctl.class, new Factory(terminal));
    commands.forEach(line::addSubcommand);
    line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Clusterctl::listByTask);
    // Only the help goes there, in picocli's colors.
    line.setOut(terminal.data());
    line.setErr(terminal.err());
    line.setColorScheme(
        CommandLine.Help.defaultColorScheme(
            terminal.color() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setExecutionStrategy(Clusterctl::execute);
    line.setParameterExceptionHandler((wrong, _) -> {
      terminal.err().println("error: " + told(wrong));
      terminal
          .err()
          .println(
              "Run '"
                  + wrong.getCommandLine().getCommandSpec().qualifiedName()
                  + " --help' for its usage.");
      return CommandLine.ExitCode.USAGE;
    });
    line.setExecutionExceptionHandler((failure, _, _) -> {
      if (failure instanceof ProposalRefused refused) {
        terminal.err().println("error: " + refused.text());
        return ExitCodes.FAILED;
      }
      if (failure instanceof UpgradeRejected rejected) {
        terminal.err().println("error: " + rejected.text());
        return ExitCodes.FAILED;
      }
      if (!(failure instanceof Failure known)) {
        return broken(terminal, failure);
      }
      terminal.err().println("error: " + known.text());
      return ExitCodes.FAILED;
    });
    return line;
  }

  private static String listByTask(CommandLine.Help help) {
    StringBuilder text = new StringBuilder();
    for (Task task : TASKS) {
      Map<String, CommandLine.Help> commands = new LinkedHashMap<>(help.subcommands());
      commands
          .values()
          .removeIf(
              command -> !task.commands().contains(command.commandSpec().userObject().getClass()));
      text.append(help.createHeading("%n%s:%n", task.heading())).append(help.commandList(commands));
    }
    return text.toString();
  }

  /** Refuses options before a subcommand: it would ignore them, even {@code --kubeconfig}. */
  private static int execute(CommandLine.ParseResult parsed) {
    for (var parent = parsed; parent.hasSubcommand(); parent = parent.subcommand()) {
      CommandSpec child = parent.subcommand().commandSpec();
      for (var option : parent.matchedOptions()) {
        if (option.scopeType() == CommandLine.ScopeType.LOCAL && !option.usageHelp()) {
          throw new CommandLine.ParameterException(
              child.commandLine(),
              option.longestName() + " cannot come before \"" + child.name() + "\"");
        }
      }
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /** Reports a defect of the program, with details for a bug report. */
  private static int broken(Terminal terminal, Exception failure) {
    terminal
        .err()
        .println(
            "error: "
                + PlainWords.known(failure)
                    .map(cause -> "clusterctl failed: " + cause + ".")
                    .orElse("clusterctl failed unexpectedly. This is a bug."));
    if (terminal.environment().getOrDefault(DEBUG, "").isEmpty()) {
      terminal
          .err()
          .println(
              "Run the command again with "
                  + DEBUG
                  + "=1, and include the output in a bug report.");
    } else {
      failure.printStackTrace(terminal.err());
    }
    return ExitCodes.FAILED;
  }

  private static String told(CommandLine.ParameterException wrong) {
    if (wrong instanceof CommandLine.UnmatchedArgumentException unmatched) {
      String given = unmatched.getUnmatched().getFirst();
      List<String> suggestions =
          unmatched.getSuggestions().stream()
              .filter(name -> !given.isEmpty() && name.startsWith(given.substring(0, 1)))
              .toList();
      String hint =
          suggestions.isEmpty() ? "" : "; did you mean " + String.join(" or ", suggestions) + "?";
      return "there is no command or option \"" + given + "\"" + hint;
    }
    return wrong.getMessage();
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  /** Gives commands their terminal. */
  private record Factory(Terminal terminal) implements CommandLine.IFactory {
    @Override
    public <K> K create(Class<K> type) throws Exception {
      for (var constructor : type.getDeclaredConstructors()) {
        if (constructor.getParameterCount() == 1
            && constructor.getParameterTypes()[0] == Terminal.class) {
          constructor.setAccessible(true);
          return type.cast(constructor.newInstance(terminal));
        }
      }
      return CommandLine.defaultFactory().create(type);
    }
  }
}
