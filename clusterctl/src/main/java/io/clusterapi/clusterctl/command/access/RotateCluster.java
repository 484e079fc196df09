package io.clusterapi.clusterctl.command.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.command.options.OperationOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.operations.CredentialRotationSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rotate cluster}. */
@Command(
    name = "cluster",
    description = "Replaces a cluster's authorities and its service-account key, without downtime.",
    footer = {
      "",
      "Each phase replaces the Machines. Run the command again with --to retire to drop the old keys."
    })
final class RotateCluster implements Runnable {
  private static final String KIND = "CredentialRotation";

  private final Terminal terminal;

  @Mixin private OperationOptions options;

  @Option(
      names = "--to",
      paramLabel = "PHASE",
      description =
          "The last phase to run: trust, switch or retire. undo goes back. Default: switch.")
  private Goal goal;

  @Option(
      names = "--targets",
      paramLabel = "NAME",
      split = ",",
      description = "ClusterCA, EtcdCA, FrontProxyCA, ServiceAccountKey. Default: all.")
  private List<String> targets;

  @Option(
      names = "--replacement",
      paramLabel = "TARGET=SECRET",
      description = "A Secret with new credentials that you supply.")
  private Map<String, String> replacements = new TreeMap<>();

  @Option(
      names = "--ignore-token-secrets",
      description =
          "Retires the service-account key even if token Secrets still have its signature.")
  private boolean ignoreTokenSecrets;

  private enum Goal {
    Trust,
    Switch,
    Retire,
    Undo
  }

  RotateCluster(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    OperationClient client = options.connect(terminal);
    ObjectNode cluster = options.readCluster(client);
    ObjectNode spec = cluster.objectNode();
    if (goal != null) {
      spec.put("advanceTo", goal.name());
    }
    if (ignoreTokenSecrets) {
      spec.put("ignoreTokenSecrets", true);
    }
    String name =
        client.list(KIND).stream()
            .filter(OperationObjects::isUnfinishedRotation)
            .min(Comparator.comparing(rotation -> rotation.at("/status/step").isMissingNode()))
            .map(running -> steer(client, running, spec))
            .orElseGet(() -> begin(client, MovingObjects.uid(cluster), spec));
    options
        .await(terminal, client, KIND, name)
        .ifPresent(done -> terminal.out().println(describe(done, client)));
  }

  /** The rotation's own message tells which field to set. */
  private static String describe(ObjectNode rotation, OperationClient client) {
    String next =
        "Fetch its kubeconfigs again, and then run:%n  clusterctl rotate cluster %s -n %s --to "
            .formatted(client.cluster(), client.namespace());
    return switch (rotation.at("/status/phase").asText()) {
      case CredentialRotationSpec.TRUST ->
          "PhaseReached: The Cluster trusts both credentials. " + next + "switch";
      case CredentialRotationSpec.SWITCH ->
          "PhaseReached: The Cluster signs with the new keys, and still trusts the old ones. "
              + next
              + "retire";
      default -> OperationObjects.describe(rotation);
    };
  }

  private String steer(OperationClient client, ObjectNode running, ObjectNode spec) {
    String name = MovingObjects.name(running);
    if (targets != null || !replacements.isEmpty()) {
      throw new Failure(
          MovingObjects.key(running) + " has not ended, and its targets cannot change.",
          "Leave out --targets and --replacement to go on with it, or end it with --to undo.");
    }
    client.edit(KIND, name, spec);
    terminal.out().println(MovingObjects.key(running) + " goes on.");
    return name;
  }

  private String begin(OperationClient client, String clusterUid, ObjectNode spec) {
    if (goal == Goal.Undo) {
      throw new Failure(
          "Cluster %s/%s has no rotation to undo.".formatted(client.namespace(), client.cluster()),
          "");
    }
    List<String> keys = targets == null ? CredentialRotationSpec.TARGETS : targets;
    keys.forEach(spec.putArray("targets")::add);
    replacements.forEach(
        (target, secret) ->
            spec.withArrayProperty("replacements")
                .addObject()
                .put("target", target)
                .put("secretName", secret));
    String name = client.nameAt(terminal.clock().instant());
    try {
      client.create(KIND, name, spec.deepCopy().put("clusterUID", clusterUid));
    } catch (ApiFailure refusal) {
      if (!refusal.getMessage().contains("spec.clusterUID")) {
        throw refusal;
      }
      // A plane below feature level 3 lacks the field.
      client.create(KIND, name, spec);
    }
    terminal
        .out()
        .printf(
            "Created %s %s/%s. It goes on without this command.%nIt replaces: %s%n",
            KIND, client.namespace(), name, String.join(", ", keys));
    return name;
  }
}
