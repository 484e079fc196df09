package io.clusterapi.clusterctl.command.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.command.options.OperationOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.clusterctl.tree.Ages;
import io.clusterapi.model.move.MovingObjects;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code snapshot restore}. If a restore runs, the command follows it, or takes over on request.
 */
@Command(
    name = "restore",
    description =
        "Replaces a cluster's control plane with one that starts from a snapshot. Newer data is lost.")
final class RestoreSnapshot implements Runnable {
  private static final String KIND = "EtcdRestore";
  private static final String BOOTS_DECLARED =
      "  The new Machine boots the declared spec, even if that spec has never worked.";

  private final Terminal terminal;

  @Mixin private OperationOptions options;
  @Mixin private RestoreConsent consent;

  @Option(
      names = "--snapshot",
      paramLabel = "NAME",
      description = "The EtcdSnapshot. Default: the newest verified one that no restore took.")
  private String snapshotName;

  @Option(
      names = "--take-over",
      description = "Replaces a running restore, once the new one has passed its checks.")
  private boolean takeOver;

  @Option(
      names = "--declared-spec",
      description =
          "Boots the control plane's declared spec, also in a running restore. Default: the spec that last gave a working Machine.")
  private boolean declaredSpec;

  @Option(
      names = "--waive",
      paramLabel = "CHECK",
      split = ",",
      description = "Leaves out a check: cloud, or etcdutl if the new host has that program.")
  private List<String> waived = new ArrayList<>();

  @Option(
      names = {"-y", "--yes"},
      description = "Does not ask. Scripts need it.")
  private boolean yes;

  RestoreSnapshot(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    OperationClient client = options.connect(terminal);
    ObjectNode cluster = options.readCluster(client);
    Optional<ObjectNode> running =
        client.list(KIND).stream()
            .filter(OperationObjects::isRunningRestore)
            .max(OperationObjects.OLDEST_FIRST);
    String name =
        running.isPresent() && !takeOver
            ? follow(client, running.get())
            : begin(client, cluster, running);
    options
        .await(terminal, client, KIND, name)
        .ifPresent(done -> terminal.out().println(OperationObjects.describe(done)));
  }

  private String follow(OperationClient client, ObjectNode running) {
    String from = running.at("/spec/snapshotName").asText();
    String state =
        "%s is running, from the snapshot %s.".formatted(MovingObjects.key(running), from);
    List<String> itsWaivers =
        running.at("/spec/waive").valueStream().map(JsonNode::asText).toList();
    if ((snapshotName != null && !snapshotName.equals(from)) || !itsWaivers.containsAll(waived)) {
      throw new Failure(
          state, "Add --take-over to replace it, or omit --snapshot and --waive to follow it.");
    }
    terminal.out().println(state + " If it is stuck, add --take-over.");
    if (declaredSpec) {
      client.edit(
          KIND, MovingObjects.name(running), running.objectNode().put("useDeclaredSpec", true));
      terminal.out().println(BOOTS_DECLARED);
    }
    return MovingObjects.name(running);
  }

  private String begin(OperationClient client, ObjectNode cluster, Optional<ObjectNode> running) {
    ObjectNode snapshot = chooseSnapshot(client, cluster);
    Instant taken = OperationObjects.takenAt(snapshot);
    PrintWriter out = terminal.out();
    out.printf(
        "%s goes back to the snapshot %s.%n",
        MovingObjects.key(cluster), MovingObjects.name(snapshot));
    running.ifPresent(old -> out.printf("  It takes over from %s.%n", MovingObjects.key(old)));
    out.println("  All its control-plane Machines are deleted. Its API is down meanwhile.");
    out.printf(
        "  All that etcd stored after %s (%s ago) is lost.%n",
        taken, Ages.of(Duration.between(taken, terminal.clock().instant())));
    out.println("  If etcd still answers, a last snapshot saves its present state.");
    if (declaredSpec) {
      out.println(BOOTS_DECLARED);
    }
    consent.explain(out);
    if (!yes
        && !(terminal.interactive()
            && terminal.ask("Type the cluster's name to begin: ").equals(client.cluster()))) {
      throw new Failure(
          "The restore was not confirmed. Nothing has changed.",
          terminal.interactive() ? "" : "Add --yes to begin it.");
    }
    String name = client.nameAt(terminal.clock().instant());
    ObjectNode spec =
        cluster
            .objectNode()
            .put("clusterUID", MovingObjects.uid(cluster))
            .put("snapshotName", MovingObjects.name(snapshot))
            .put("destroyControlPlane", true);
    if (declaredSpec) {
      spec.put("useDeclaredSpec", true);
    }
    consent.addTo(spec);
    waived.stream().distinct().forEach(check -> spec.withArrayProperty("waive").add(check));
    client.create(KIND, name, spec);
    out.printf(
        "Created %s %s/%s. It goes on without this command.%n", KIND, client.namespace(), name);
    return name;
  }

  private ObjectNode chooseSnapshot(OperationClient client, ObjectNode cluster) {
    return OperationObjects.findNewest(
            client.list("EtcdSnapshot").stream()
                .filter(
                    one ->
                        snapshotName == null
                            ? consent.covers(one, cluster)
                                && !OperationObjects.isTakenByRestore(one)
                            : snapshotName.equals(MovingObjects.name(one)))
                .toList())
        .orElseThrow(
            () ->
                new Failure(
                    "Cluster %s/%s has no verified snapshot%s."
                        .formatted(
                            client.namespace(),
                            client.cluster(),
                            snapshotName == null ? "" : " " + snapshotName),
                    "See: clusterctl snapshot list %s -n %s"
                        .formatted(client.cluster(), client.namespace())));
  }
}
