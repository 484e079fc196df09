package io.clusterapi.clusterctl.command.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.clusterupgrade.EarlierUndos;
import io.clusterapi.clusterctl.clusterupgrade.UndoPlan;
import io.clusterapi.clusterctl.clusterupgrade.UndoRun;
import io.clusterapi.clusterctl.clusterupgrade.UpgradeClient;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.progress.ClusterFollower;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.topology.upgrade.UpgradeFacts;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upgrade undo}. */
@Command(
    name = "undo",
    description = {
      "Rolls a cluster back to the Kubernetes version and etcd snapshot from before an upgrade. Data written after the snapshot is lost.",
      "Sets the older version in the topology, or in the control plane and each upgraded worker group, and restores the snapshot. If the command is interrupted, run it again to resume."
    })
public final class UndoUpgrade implements Runnable {
  private static final String RESTORE = "EtcdRestore";

  private final Terminal terminal;

  @Mixin private Management management;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the cluster.")
  private String name;

  @Option(
      names = "--snapshot",
      paramLabel = "NAME",
      description =
          "EtcdSnapshot to restore. Default: the newest verified snapshot of an older version.")
  private String snapshotName;

  @Option(
      names = "--image",
      paramLabel = "[GROUP:]VERSION=IMAGE",
      description =
          "Machine image to use for the older Kubernetes version."
              + " See the same option of clusterctl upgrade cluster.")
  private Map<String, String> images = new LinkedHashMap<>();

  @Option(
      names = "--waive",
      paramLabel = "CHECK",
      split = ",",
      description =
          "Skips one of the checks that run before the snapshot is restored."
              + " See the same option of clusterctl snapshot restore.")
  private List<String> waived = new ArrayList<>();

  @Option(names = "--dry-run", description = "Prints the plan and changes nothing.")
  private boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Skips the confirmation prompt. Required in scripts.")
  private boolean yes;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      defaultValue = "1800",
      description = "How long to wait while the cluster makes no progress. Default: 1800 seconds.")
  private int timeoutSeconds;

  public UndoUpgrade(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    ApiClient api = management.connect(terminal);
    OperationClient client = new OperationClient(api, management.namespace(api), name);
    UpgradeFacts facts = readFacts(client);
    EarlierUndos earlier = new EarlierUndos(facts, client.list(RESTORE));
    Optional<ObjectNode> resumed = earlier.findResumable(snapshotName);
    String chosen =
        resumed.map(found -> found.at("/spec/snapshotName").asText()).orElse(snapshotName);
    UndoPlan plan =
        new UndoPlan(
            facts,
            client.list("EtcdSnapshot").stream()
                .filter(one ->
                    chosen == null
                        ? !OperationObjects.isTakenByRestore(one)
                        : chosen.equals(MovingObjects.name(one)))
                .toList(),
            resumed.isPresent(),
            images);
    if (chosen == null) {
      earlier.refuseSecondStep(plan);
    }
    if (resumed.isPresent() && !OperationObjects.isRunningRestore(resumed.get())) {
      terminal
          .out()
          .printf(
              "Cluster %s/%s has already been rolled back to the snapshot %s. To roll back"
                  + " further, add --snapshot.%n",
              client.namespace(), name, chosen);
    } else {
      show(plan, client);
    }
    if (dryRun) {
      terminal.out().println("This was a dry run: nothing has changed.");
      return;
    }
    String restore = resumed.map(MovingObjects::name).orElseGet(() -> order(plan, facts, client));
    carryOut(plan, restore, client);
  }

  private UpgradeFacts readFacts(OperationClient client) {
    return new UpgradeClient(client.api())
        .readFacts(
            ClusterObjects.fetch(client.api(), client.namespace(), name)
                .orElseThrow(() -> Management.noCluster(client.namespace(), name)));
  }

  private void show(UndoPlan plan, OperationClient client) {
    PrintWriter out = terminal.out();
    out.printf(
        "Cluster %s/%s will be rolled back to %s and the snapshot %s.%n",
        client.namespace(), name, plan.version(), MovingObjects.name(plan.snapshot()));
    plan.lines().forEach(out::println);
    plan.findEarlierSnapshot()
        .ifPresent(earlier ->
            out.printf(
                "The selected snapshot was taken after the upgrade had begun."
                    + " To roll back further, add --snapshot %s.%n",
                MovingObjects.name(earlier)));
    out.printf(
        "All data written to etcd after %s will be lost. The cluster's API is down during"
            + " the restore.%n",
        OperationObjects.takenAt(plan.snapshot()));
    out.println("Pause Flux or Argo CD first, or they will apply the upgrade again.");
  }

  private String order(UndoPlan plan, UpgradeFacts facts, OperationClient client) {
    if (!yes
        && !(terminal.interactive()
            && terminal.ask("Type the cluster's name to begin: ").equals(name))) {
      throw new Failure(
          "The undo was not confirmed. Nothing has changed.",
          terminal.interactive() ? "" : "To confirm without a prompt, add --yes.");
    }
    ObjectNode cluster = facts.objects().cluster();
    String restore = client.nameAt(terminal.clock().instant());
    ObjectNode spec =
        cluster
            .objectNode()
            .put("clusterUID", MovingObjects.uid(cluster))
            .put("snapshotName", MovingObjects.name(plan.snapshot()))
            .put("version", plan.version())
            .put("destroyControlPlane", true);
    waived.stream().distinct().forEach(check -> spec.withArrayProperty("waive").add(check));
    client.create(RESTORE, restore, spec);
    terminal.out().printf("Created %s %s/%s.%n", RESTORE, client.namespace(), restore);
    return restore;
  }

  private void carryOut(UndoPlan plan, String restore, OperationClient client) {
    PrintWriter out = terminal.out();
    Duration patience = Duration.ofSeconds(timeoutSeconds);
    UndoRun run =
        new UndoRun(
            new ClusterFollower(client.api(), client.namespace(), name, patience), out::println);
    client.awaitChecks(restore, patience);
    run.declare(plan);
    out.println("If you keep the cluster's manifests in Git, make these edits there too:");
    plan.editsForGit(readFacts(client)).forEach(out::println);
    try {
      String last =
          client
              .await(RESTORE, restore, patience, step -> out.println("  " + step))
              .at("/status/lastSnapshot")
              .asText();
      if (!last.isEmpty()) {
        out.println(
            "The etcd data as it was just before this rollback is saved in the snapshot "
                + last
                + ".");
      }
    } catch (Failure failure) {
      if (isRejected(restore, client) && run.revert(plan)) {
        throw new Failure(
            failure.text(),
            "The cluster's specs again have the Kubernetes version that they had before this"
                + " command, so leave your manifests in Git unchanged. Fix the error and repeat this command.");
      }
      throw new Failure(
          failure.text(),
          ("This command has already set the older version %s in the cluster's specs."
                  + " To finish the rollback, fix the error and repeat this command."
                  + " To abandon the rollback, set the newer version in the specs again.")
              .formatted(plan.version()));
    }
    run.awaitGroups(plan);
    out.printf("Cluster %s/%s runs %s.%n", client.namespace(), name, plan.version());
  }

  private static boolean isRejected(String restore, OperationClient client) {
    return client.list(RESTORE).stream()
        .filter(one -> MovingObjects.name(one).equals(restore))
        .anyMatch(one -> one.at("/status/phase").asText().equals("Refused"));
  }
}
