package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.clusterctl.move.Mover;
import io.clusterapi.clusterctl.move.Plane;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code clusterctl move}. */
@Command(
    name = "move",
    sortOptions = false,
    description = {
      "Hands the clusters of a namespace to another management plane.",
      "Removes all objects of the namespace from the source, and stores them in the target with their UIDs. Changes nothing in the clouds. If it is interrupted, run it again, or add --abort."
    })
final class MoveCommand implements Runnable {
  private static final String PASSPHRASE = "CLUSTERCTL_PASSPHRASE";
  private static final int SHORTEST_PASSPHRASE = 12;

  private final Terminal terminal;

  @Spec private CommandSpec spec;
  @Mixin private Management management;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Moves the clusters of all namespaces.")
  private boolean allNamespaces;

  @Option(names = "--to-kubeconfig", paramLabel = "FILE", description = "Kubeconfig of the target.")
  private Path toKubeconfig;

  @Option(
      names = "--to-kubeconfig-context",
      paramLabel = "NAME",
      description = "Its context. Default: its current one.")
  private String toContext;

  @Option(
      names = "--to-directory",
      paramLabel = "DIR",
      description = "Writes an encrypted backup. The source keeps the clusters.")
  private Path toDirectory;

  @Option(
      names = "--remove-from-source",
      description = "With --to-directory: the source gives the clusters up.")
  private boolean remove;

  @Option(
      names = "--from-directory",
      paramLabel = "DIR",
      description =
          "Gives all clusters of a backup to the target. Their source must not manage them any more.")
  private Path fromDirectory;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "Holds the backup's passphrase. Default: the variable " + PASSPHRASE + ".")
  private String passphraseFile;

  @Option(names = "--dry-run", description = "Checks and prints the plan, and changes nothing.")
  private boolean dryRun;

  @Option(names = "--abort", description = "Gives the clusters of an interrupted move back.")
  private boolean abort;

  @Option(
      names = "--step-timeout",
      paramLabel = "SECONDS",
      description = "How long a step waits for a service. Default: 300.")
  private int stepTimeout = 300;

  @Option(names = "--hide-api-warnings", paramLabel = "WHICH", hidden = true)
  @SuppressWarnings("unused") // Scripts for upstream pass it. A move causes no warnings.
  private String hiddenWarnings;

  MoveCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    checkUsage();
    Mover mover = new Mover(terminal.out()::println, dryRun);
    if (fromDirectory != null) {
      restore(mover);
      return;
    }
    ApiClient api = management.connect(terminal);
    List<String> namespaces = allNamespaces ? List.of() : List.of(management.namespace(api));
    refuse(namespaces.contains(""), "--namespace is empty; name one, or use --all-namespaces");
    if (abort) {
      mover.abort(plane(api), target());
    } else if (toDirectory != null) {
      String passphrase = passphrase();
      mover.toDirectory(plane(api), resolve(toDirectory), passphrase, namespaces, remove);
    } else if (toKubeconfig != null) {
      mover.move(plane(api), target().orElseThrow(), namespaces);
    } else {
      mover.preview(plane(api), namespaces);
    }
  }

  private void restore(Mover mover) {
    Plane target = target().orElseGet(() -> plane(management.connect(terminal)));
    if (abort) {
      mover.abort(target, Optional.empty());
    } else {
      mover.fromDirectory(resolve(fromDirectory), passphrase(), target);
    }
  }

  private void checkUsage() {
    refuse(
        toKubeconfig == null && toDirectory == null && fromDirectory == null && !dryRun && !abort,
        "name the other side: --to-kubeconfig, --to-directory or --from-directory");
    refuse(
        toDirectory != null && (toKubeconfig != null || fromDirectory != null),
        "--to-directory excludes --to-kubeconfig and --from-directory");
    refuse(
        toContext != null && toKubeconfig == null, "--to-kubeconfig-context needs --to-kubeconfig");
    refuse(remove && toDirectory == null, "--remove-from-source needs --to-directory");
    refuse(abort && dryRun, "--abort excludes --dry-run");
    refuse(
        allNamespaces && spec.commandLine().getParseResult().hasMatchedOption("--namespace"),
        "--all-namespaces excludes --namespace");
    refuse(stepTimeout < 1, "--step-timeout is " + stepTimeout + "; give 1 second or more");
  }

  private void refuse(boolean wrong, String why) {
    if (wrong) {
      throw new CommandLine.ParameterException(spec.commandLine(), why);
    }
  }

  private Optional<Plane> target() {
    return Optional.ofNullable(toKubeconfig)
        .map(file -> Kubeconfig.read(resolve(file), Optional.ofNullable(toContext)))
        .map(kubeconfig -> plane(ApiClient.of(kubeconfig, warning -> {})));
  }

  private Plane plane(ApiClient api) {
    return Plane.at(api, Duration.ofSeconds(stepTimeout));
  }

  private String passphrase() {
    String passphrase =
        passphraseFile == null
            ? terminal.environment().getOrDefault(PASSPHRASE, "")
            : InputText.read(
                    "--passphrase-file", terminal.workingDirectory(), passphraseFile, terminal.in())
                .lines()
                .findFirst()
                .orElse("");
    if (passphrase.length() < SHORTEST_PASSPHRASE) {
      throw new Failure(
          "A backup needs a passphrase of at least %d characters.".formatted(SHORTEST_PASSPHRASE),
          "Set " + PASSPHRASE + ", or name a file with --passphrase-file.");
    }
    if (passphrase.indexOf('\uFFFD') >= 0) {
      throw new Failure(
          PASSPHRASE + " has characters that this locale cannot read.",
          "Name a file with --passphrase-file.");
    }
    return passphrase;
  }

  private Path resolve(Path path) {
    return terminal.workingDirectory().resolve(path);
  }
}
