package io.clusterapi.clusterctl.command.snapshot;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.OperationOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.clusterctl.snapshot.SnapshotTables;
import io.clusterapi.model.move.MovingObjects;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code snapshot take}. */
@Command(
    name = "take",
    description = "Takes an etcd snapshot, and waits until its file is verified.")
final class TakeSnapshot implements Runnable {
  private final Terminal terminal;

  @Mixin private OperationOptions options;

  @Option(
      names = "--store",
      paramLabel = "NAME",
      description =
          "SnapshotStore to write to. Default: the namespace's store, if it has only one.")
  private String store;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the snapshot. Default: the cluster's name and the time.")
  private String name;

  TakeSnapshot(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    OperationClient client = options.connect(terminal);
    ObjectNode spec =
        options
            .readSelfManagedCluster(
                client, "Back up the cluster's objects through its Kubernetes API instead.")
            .objectNode()
            .put("storeName", chooseStore(client));
    String snapshot = name == null ? client.nameAt(terminal.clock().instant()) : name;
    client.create("EtcdSnapshot", snapshot, spec);
    terminal.out().printf("Created EtcdSnapshot %s/%s.%n", client.namespace(), snapshot);
    options
        .await(terminal, client, "EtcdSnapshot", snapshot)
        .ifPresent(ready ->
            terminal
                .out()
                .printf(
                    "The snapshot is verified: %s, in the file %s%n",
                    SnapshotTables.size(ready), ready.at("/status/path").asText()));
  }

  private String chooseStore(OperationClient client) {
    List<String> stores = client.list("SnapshotStore").stream().map(MovingObjects::name).toList();
    if (stores.isEmpty()) {
      throw new Failure(
          "The namespace %s has no SnapshotStore.".formatted(client.namespace()),
          "Create a SnapshotStore; kubectl explain snapshotstore.spec shows its fields.");
    }
    if (store == null ? stores.size() > 1 : !stores.contains(store)) {
      throw new Failure(
          "The namespace %s has %s."
              .formatted(
                  client.namespace(),
                  store == null ? "several SnapshotStores" : "no SnapshotStore " + store),
          "Choose one with --store: " + String.join(", ", stores) + ".");
    }
    return store == null ? stores.getFirst() : store;
  }
}
