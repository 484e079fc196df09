package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.Options;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.SystemFiles;
import io.clusterapi.local.settings.SettingsFile;
import io.clusterapi.local.terminal.Terminal;
import io.clusterapi.text.TerminalWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code ./capi} command. */
@Command(
    name = "./capi",
    description = "Runs Cluster API on Kafka on this machine.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Begin with: ./capi quickstart", "Options of a command: ./capi help COMMAND"},
    subcommands = {
      QuickstartCommand.class,
      BootstrapCommand.class,
      UpCommand.class,
      DownCommand.class,
      InstallCommand.class,
      UninstallCommand.class,
      BackupCommand.class,
      ServerCommand.class,
      RunCommand.class,
      StatusCommand.class,
      LogsCommand.class,
      ApplyCommand.class,
      DeleteCommand.class,
      KubeconfigCommand.class,
      PageCommand.class,
      TokenCommand.class,
      CaCommand.class,
      TopicsCommand.class,
      TopicUserCommand.class,
      PrometheusCommand.class,
      EventsCommand.class,
      LedgerCommand.class,
      DeadLetterCommand.class,
      UpgradeCommand.class,
      BuildCommand.class,
      PackageCommand.class,
      ImagesCommand.class,
      NodeImageCommand.class,
      BenchCommand.class
    })
public final class Capi implements Runnable {
  @Spec private CommandSpec spec;

  private final Path project;
  private final Terminal terminal;
  private final Installation server;
  private LocalSettings settings;

  Capi(Path project, Terminal terminal) {
    this(project, terminal, Installation.onThisServer());
  }

  Capi(Path project, Terminal terminal, Installation server) {
    this.project = project;
    this.server = server;
    this.terminal = terminal;
  }

  public static void main(String[] arguments) {
    // Libraries log through SLF4J, which would print three lines about having nowhere to log.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    Path project = Path.of(System.getProperty("capi.root", "")).toAbsolutePath().normalize();
    Capi capi = new Capi(project, Terminal.ofProcess(System.getenv()));
    System.exit(commandLine(capi).execute(arguments));
  }

  static CommandLine commandLine(Capi capi) {
    CommandLine line = new CommandLine(capi);
    line.getCommandSpec().version("Cluster API on Kafka " + Clusterctl.version());
    return line.setErr(TerminalWriter.of(line.getErr()))
        .setExecutionExceptionHandler(new PlainErrors(capi))
        .setParameterExceptionHandler(new UsageErrors())
        .setExecutionStrategy(Capi::execute)
        .setUsageHelpAutoWidth(true);
  }

  /** Refuses an unknown command also beside {@code --help}, where picocli would ignore it. */
  private static int execute(ParseResult parsed) {
    if (!parsed.unmatched().isEmpty()) {
      throw new UnmatchedArgumentException(parsed.commandSpec().commandLine(), parsed.unmatched());
    }
    return new RunLast().execute(parsed);
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  /** The project's folder. */
  Path project() {
    return project;
  }

  /** This server's installation, which need not exist. */
  Installation server() {
    return server;
  }

  /** The installation, if commands act on it and not on a stack of {@code capi up}. */
  Optional<Installation> installation() {
    return Optional.of(server).filter(each -> each.isManagedFrom(project));
  }

  /** Rejects a command that would start or stop processes behind systemd's back. */
  void rejectOnInstallation(String systemctlVerb) {
    if (installation().isPresent()) {
      throw new Failure(
          "This server's installation is managed by systemd.",
          ("Use: sudo systemctl %s capi.target\nTo run a separate local management plane, set"
                  + " CAPI_LOCAL_STATE to a directory.")
              .formatted(systemctlVerb));
    }
  }

  /** Whether root runs the Debian package without an installation, or a stack of its own. */
  boolean lacksInstallation() {
    return server.isRoot()
        && !server.exists()
        && !server.host().environment().containsKey("CAPI_LOCAL_STATE")
        && SystemFiles.resolve(project)
            .equals(SystemFiles.resolve(server.layout().systemPackage()));
  }

  /** The failure of a command that needs running processes. */
  Failure notRunning() {
    if (lacksInstallation()) {
      return new Failure("Nothing is installed on this server.", "Run: sudo capi install");
    }
    return installation().isPresent()
        ? new Failure(
            "The installation is not running.",
            "Start the installation: sudo systemctl start capi.target")
        : new Failure("The local management plane is not running.", "Start it: ./capi up --detach");
  }

  /** Where commands write kubeconfigs. On an installation, that is the caller's own directory. */
  StateFolder output() {
    return installation().isPresent() ? new StateFolder(StateFolder.standard(project)) : state();
  }

  /** How the user calls kubectl with a kubeconfig that this command has written. */
  String kubectl(Path kubeconfig) {
    return (installation().isPresent() ? "sudo " : "")
        + "kubectl --kubeconfig "
        + NextSteps.shown(project, kubeconfig);
  }

  /** Warns of the settings that {@code capi install} would reject. */
  void warnOfSettings() {
    SettingsFile file = SettingsFile.in(project);
    file.findProblems().forEach(problem -> Terminal.error("warning: " + file + ": " + problem));
    file.findSlips().forEach(slip -> Terminal.error("warning: " + file + ": " + slip));
  }

  /** The installation's settings, or those in {@code capi.properties} and the environment. */
  LocalSettings settings() {
    if (settings == null) {
      settings =
          installation().isPresent()
              ? server.settings(server.appliedSettings())
              : LocalSettings.read(project, System.getenv());
    }
    return settings;
  }

  /** The state folder of the user's stack. */
  StateFolder state() {
    return new StateFolder(settings().state());
  }

  /** The options of a stack that has been started before, and so has its keys. */
  Options preparedOptions() {
    if (!Files.exists(state().adminKubeconfig())) {
      throw notRunning();
    }
    return installation()
        .map(Installation::options)
        .orElseGet(() -> StoredCloudChoice.asLastStarted(Options.of(project, settings())));
  }

  /** The output for the user. */
  Terminal terminal() {
    return terminal;
  }
}
