package io.clusterapi.clusterctl.command.snapshot;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.clusterctl.snapshot.SnapshotTables;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code snapshot}, with the commands that only list. */
@Command(
    name = "snapshot",
    description = "Takes, lists, restores and decrypts snapshots of a cluster's etcd.",
    subcommands = {TakeSnapshot.class, RestoreSnapshot.class, DecryptSnapshot.class},
    synopsisSubcommandLabel = "COMMAND")
public final class Snapshot implements Runnable {
  private final Terminal terminal;

  @Spec private CommandSpec spec;

  Snapshot(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    spec.commandLine().usage(terminal.data());
  }

  @Command(
      name = "list",
      description = "Lists etcd snapshots, including those of deleted clusters.")
  void list(
      @Mixin Management management,
      @Parameters(
              arity = "0..1",
              defaultValue = "",
              paramLabel = "CLUSTER",
              description = "Name of the cluster. Default: all.")
          String cluster) {
    print(
        management,
        "EtcdSnapshot",
        cluster,
        found -> SnapshotTables.snapshots(found, terminal.clock().instant()));
  }

  @Command(name = "stores", description = "Lists the SnapshotStores.")
  void stores(@Mixin Management management) {
    print(management, "SnapshotStore", "", SnapshotTables::stores);
  }

  @Command(name = "schedules", description = "Lists the snapshot schedules.")
  void schedules(@Mixin Management management) {
    print(management, "EtcdSnapshotSchedule", "", SnapshotTables::schedules);
  }

  private void print(
      Management management,
      String kind,
      String cluster,
      Function<List<ObjectNode>, List<String>> table) {
    ApiClient api = management.connect(terminal);
    String namespace = management.namespace(api);
    List<ObjectNode> found = new OperationClient(api, namespace, cluster).list(kind);
    if (found.isEmpty()) {
      terminal
          .err()
          .printf(
              "The namespace %s has no %s%s.%n",
              namespace, kind, cluster.isEmpty() ? "" : " of " + cluster);
    } else {
      table.apply(found).forEach(terminal.out()::println);
    }
  }
}
