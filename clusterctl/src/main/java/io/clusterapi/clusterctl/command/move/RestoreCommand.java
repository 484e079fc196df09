package io.clusterapi.clusterctl.command.move;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.PlaneOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.move.HeldClusters;
import io.clusterapi.clusterctl.move.InPlaceRestore;
import io.clusterapi.clusterctl.move.Plane;
import io.clusterapi.clusterctl.move.PlaneRestore;
import io.clusterapi.clusterctl.move.TakeBack;
import io.clusterapi.model.move.ClusterName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code clusterctl restore}. */
@Command(
    name = "restore",
    sortOptions = false,
    description = {
      "Restores a backup onto an empty management plane.",
      "The restore fences the old management plane, and adopts instances that were created after the backup. Clusters that still differ from their cloud resources are held (not reconciled), and the command then exits with 3. If it is interrupted, run it again. To restore a workload cluster's etcd, see clusterctl snapshot."
    })
public final class RestoreCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "A backup file written by clusterctl backup.")
  private Path file;

  @Option(names = "--verify", description = "Only checks the file. Needs no management plane.")
  private boolean verify;

  @Option(
      names = "--drill",
      description =
          "Copies the backup to an empty management plane and compares it, but changes no cluster or cloud.")
  private boolean drill;

  @Option(
      names = "--status",
      description =
          "Compares the held clusters with their cloud resources again, and lists the differences.")
  private boolean status;

  @Option(
      names = "--release",
      paramLabel = "NAME",
      description =
          "Resumes reconciliation of a held cluster, and lists the Machines that its specs delete. May be repeated.")
  private List<String> released = new ArrayList<>();

  @Option(
      names = "--take-back",
      paramLabel = "NAME",
      description =
          "Takes a held cluster back from the management plane that took it over, and fences that one. May be repeated.")
  private List<String> takenBack = new ArrayList<>();

  @Option(
      names = "--in-place",
      description =
          "Restores without a file, after the database has lost its latest changes: compares all clusters, adopts instances, and resumes.")
  private boolean inPlace;

  @Option(
      names = "--force",
      description =
          "With --release, skips comparing the cluster with its cloud resources again. With --in-place, proceeds although no service has found a loss.")
  private boolean force;

  @Mixin private PlaneOptions management;
  @Mixin private ArchiveOptions archive;

  RestoreCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    refuse(
        Stream.of(file != null, status, !released.isEmpty(), !takenBack.isEmpty(), inPlace)
                .filter(given -> given)
                .count()
            != 1,
        "specify exactly one of FILE, --status, --release, --take-back and --in-place");
    refuse(drill && (file == null || verify), "--drill needs FILE, and excludes --verify");
    refuse(force && released.isEmpty() && !inPlace, "--force needs --release or --in-place");
    refuse(verify && file == null, "--verify needs FILE");
    Optional<PlaneRestore> backup =
        Optional.ofNullable(file)
            .map(terminal.workingDirectory()::resolve)
            .map(
                path ->
                    new PlaneRestore(path, archive.passphrase(terminal), terminal.out()::println));
    if (verify) {
      return 0;
    }
    ApiClient api = management.connect(terminal);
    InPlaceRestore database =
        new InPlaceRestore(api, archive.stepTimeout(), terminal.out()::println);
    if (inPlace) {
      database.restore(force);
    } else if (status && database.report()) {
      return ExitCodes.NOT_AVAILABLE;
    }
    Plane plane = Plane.at(api, archive.stepTimeout());
    HeldClusters held = new HeldClusters(plane, terminal.out()::println);
    if (!released.isEmpty()) {
      List<ClusterName> clusters = released.stream().map(ClusterName::parse).toList();
      TakeBack.refuseRelease(plane, Set.copyOf(clusters));
      held.release(clusters, force);
      return 0;
    }
    if (drill) {
      boolean differs =
          backup.orElseThrow().drill(plane, namespace -> PlaneRestore.declare(api, namespace));
      return differs ? ExitCodes.NOT_AVAILABLE : 0;
    }
    if (!takenBack.isEmpty()) {
      new TakeBack(plane, terminal.out()::println)
          .run(takenBack.stream().map(ClusterName::parse).toList());
    }
    backup.ifPresent(one -> one.restore(plane, namespace -> PlaneRestore.declare(api, namespace)));
    return held.report() ? ExitCodes.NOT_AVAILABLE : 0;
  }

  private void refuse(boolean wrong, String why) {
    if (wrong) {
      throw new CommandLine.ParameterException(spec.commandLine(), why);
    }
  }
}
