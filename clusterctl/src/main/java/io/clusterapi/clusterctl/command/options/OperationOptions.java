package io.clusterapi.clusterctl.command.options;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.model.ManagedService;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of the commands that order a snapshot, a restore or a rotation, and wait for it. */
public final class OperationOptions {
  @Mixin private Management management;

  @Parameters(index = "0", paramLabel = "CLUSTER", description = "Name of the cluster.")
  private String cluster;

  @Option(
      names = "--wait",
      paramLabel = "true|false",
      arity = "0..1",
      defaultValue = "true",
      fallbackValue = "true",
      description = "Waits for the result. Default: true.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      defaultValue = "1800",
      description = "How long to wait for each step. Default: 1800 seconds.")
  private long timeoutSeconds;

  public OperationClient connect(Terminal terminal) {
    ApiClient api = management.connect(terminal);
    return new OperationClient(api, management.namespace(api), cluster);
  }

  public ObjectNode readCluster(OperationClient client) {
    return client
        .findCluster()
        .orElseThrow(() -> Management.noCluster(client.namespace(), cluster));
  }

  /**
   * The Cluster, unless a cloud keeps its etcd and its keys.
   *
   * @param remedy what the user can do instead
   */
  public ObjectNode readSelfManagedCluster(OperationClient client, String remedy) {
    ObjectNode found = readCluster(client);
    Optional<ManagedService> service = ManagedService.ofCluster(found);
    if (service.isPresent()) {
      throw new Failure(
          ("The managed service %s runs the control plane of Cluster %s, and provides no access to"
                  + " the cluster's etcd or private keys.")
              .formatted(service.get().name(), cluster),
          remedy);
    }
    return found;
  }

  boolean waits() {
    return wait;
  }

  /** The object once it is ready; empty if the user does not wait. */
  public Optional<ObjectNode> await(
      Terminal terminal, OperationClient client, String kind, String name) {
    return wait
        ? Optional.of(
            client.await(
                kind,
                name,
                Duration.ofSeconds(timeoutSeconds),
                step -> terminal.out().println("  " + step)))
        : Optional.empty();
  }
}
