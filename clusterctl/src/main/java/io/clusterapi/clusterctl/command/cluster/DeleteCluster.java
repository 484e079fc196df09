package io.clusterapi.clusterctl.command.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ClusterWatch;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.tree.Ages;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.clusterctl.waiting.ApiWaitSource;
import io.clusterapi.clusterctl.waiting.WaitNews;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.Waits;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code delete cluster}. The services delete workers, control plane and infrastructure in this
 * order.
 */
@Command(
    name = "cluster",
    description =
        "Deletes a cluster with all its machines and infrastructure, and waits until it is gone.")
public final class DeleteCluster implements Runnable {
  private static final String CORE = "cluster.x-k8s.io/v1beta2";
  private static final Duration REFRESH = Duration.ofSeconds(1);

  private final Terminal terminal;

  @Mixin private Management management;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the cluster.")
  private String name;

  @Option(
      names = "--wait",
      paramLabel = "true|false",
      arity = "0..1",
      defaultValue = "true",
      fallbackValue = "true",
      description = "Waits until the cluster is gone. Default: true.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      defaultValue = "1800",
      description = "How long to wait for the cluster to be deleted. Default: 1800 seconds.")
  private long timeoutSeconds;

  @Option(
      names = "--dry-run",
      description = "Shows what the deletion would destroy, and changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--after",
      paramLabel = "DURATION",
      description =
          "Schedules the deletion for the end of a grace period, such as 24h, and returns immediately.")
  private String after;

  @Option(names = "--cancel", description = "Cancels the cluster's scheduled deletions.")
  private boolean cancel;

  @Option(
      names = {"-y", "--yes"},
      description = "Skips the preview and the confirmation prompt on a terminal.")
  private boolean yes;

  DeleteCluster(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    if (cancel && (dryRun || after != null)) {
      throw new Failure(
          "--cancel cannot be combined with --after or --dry-run.", "Use --cancel alone.");
    }
    ApiClient api = management.connect(terminal);
    String namespace = management.namespace(api);
    PlannedDeletion planned = new PlannedDeletion(api, terminal.out(), namespace, name);
    if (terminal.interactive() && !yes && !dryRun && !cancel) {
      planned.confirm(Optional.ofNullable(after), terminal);
    }
    if (dryRun) {
      planned.preview(Optional.ofNullable(after));
    } else if (after != null) {
      planned.request(after);
    } else if (cancel) {
      planned.cancel();
    } else {
      deleteNow(api, namespace);
    }
  }

  private void deleteNow(ApiClient api, String namespace) {
    if (!api.delete(CORE, "Cluster", namespace, name)) {
      throw Management.noCluster(namespace, name);
    }
    if (!wait) {
      terminal.out().println("Deletion of cluster " + namespace + "/" + name + " has begun.");
      return;
    }
    try {
      follow(api, namespace);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure(
          "Interrupted; the deletion continues.",
          "Check the progress with clusterctl describe cluster %s -n %s."
              .formatted(name, namespace));
    }
  }

  private void follow(ApiClient api, String namespace) throws InterruptedException {
    Instant start = terminal.clock().instant();
    String told = "";
    List<String> drawn = List.of();
    WaitNews news = new WaitNews(terminal.clock());
    String selector = ClusterObjects.selector(name);
    try (ClusterWatch changes = ClusterWatch.start(api, namespace, selector)) {
      while (true) {
        Optional<ObjectNode> cluster = api.get(CORE, "Cluster", namespace, name);
        Duration taken = Duration.between(start, terminal.clock().instant());
        if (cluster.isEmpty()) {
          terminal.redraw(
              drawn,
              List.of(
                  "Cluster "
                      + namespace
                      + "/"
                      + name
                      + " is deleted, after "
                      + Ages.of(taken)
                      + "."));
          return;
        }
        List<ObjectNode> machines = changes.list(CORE, "Machine", selector);
        String state = state(cluster.get(), machines.size());
        Wait cause =
            Waits.find(
                cluster.get(),
                new ApiWaitSource(api, machines, Set.of("Machine")),
                terminal.clock().instant());
        List<String> changed = news.take(cause);
        if (!changed.isEmpty()) {
          terminal.redraw(drawn, List.of());
          drawn = List.of();
          changed.forEach(terminal.out()::println);
        }
        if (terminal.interactive()) {
          List<String> line =
              List.of(
                  "Deleting "
                      + namespace
                      + "/"
                      + name
                      + ": "
                      + state
                      + " ("
                      + Ages.of(taken)
                      + ")");
          terminal.redraw(drawn, line);
          drawn = line;
        } else if (!state.equals(told)) {
          terminal.out().println("Deleting " + namespace + "/" + name + ": " + state);
          told = state;
        }
        if (taken.toSeconds() >= timeoutSeconds) {
          throw new Failure(
              "The cluster "
                  + namespace
                  + "/"
                  + name
                  + " still exists after "
                  + Ages.of(taken)
                  + ": "
                  + state
                  + ".",
              "The deletion continues.\n" + String.join("\n", WaitText.of(cause)));
        }
        changes.await(REFRESH);
      }
    }
  }

  private static String state(ObjectNode cluster, int machines) {
    Optional<Condition> deleting = Conditions.get(Conditions.read(cluster), "Deleting");
    String what =
        deleting
            .filter(condition -> "True".equals(condition.getStatus()))
            .map(DeleteCluster::text)
            .orElse("waiting");
    return what + ", " + machines + (machines == 1 ? " machine left" : " machines left");
  }

  private static String text(Condition condition) {
    return condition.getMessage() == null || condition.getMessage().isEmpty()
        ? condition.getReason()
        : condition.getMessage().replace("\n", " ");
  }
}
