package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.cloud.Ledger;
import io.clusterapi.simulator.machine.CommandResult;
import io.clusterapi.simulator.machine.Endpoints;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.machine.MachineFiles;
import io.clusterapi.simulator.machine.Machines;
import io.clusterapi.simulator.workload.pki.Authority;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A Kubernetes cluster of one machine that no cloud has, such as people install the project on. It
 * has an address of its own, and continues from its folder.
 */
public final class HostCluster implements AutoCloseable {
  private static final String VERSION = "v1.36.0";
  private static final int PORT = 6443;
  private static final String CONFIGURATION =
      """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      clusterName: host
      kubernetesVersion: %s
      controlPlaneEndpoint: %s:%d
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      nodeRegistration: {taints: []}
      """;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
  private final Ledger ledger;
  private final WorkloadClusters clusters;
  private final Path kubeconfig;

  private HostCluster(Path folder, WorkloadSettings settings) {
    this.kubeconfig = folder.resolve("kubeconfig");
    this.ledger = Ledger.open(folder.resolve("ledger.jsonl"), Clock.systemUTC());
    Machine machine = machine();
    Here here = new Here(machine);
    this.clusters = new WorkloadClusters(vertx, folder, here, ledger, Clock.systemUTC(), settings);
    clusters.start(here);
    if (clusters.clusters().isEmpty()) {
      create(machine);
    }
  }

  /**
   * Starts the cluster of the folder, and makes it when there is none.
   *
   * @throws IllegalStateException when it cannot be made
   */
  public static HostCluster start(Path folder, WorkloadSettings settings) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make the folder " + folder, e);
    }
    return new HostCluster(folder, settings.withLenientNodes());
  }

  private static Machine machine() {
    return new Machine(
        "host-1",
        "host",
        "host://host-1",
        "host-1",
        "local",
        "local",
        "127.0.0.1",
        Optional.empty(),
        VERSION,
        "host",
        MachineFiles.inMemory());
  }

  private void create(Machine machine) {
    MachineFiles files = machine.files();
    String pki = "/etc/kubernetes/pki/";
    for (String name : List.of("ca", "etcd/ca", "front-proxy-ca")) {
      Authority authority = Authority.create(name);
      files.write(pki + name + ".crt", authority.certificatePem());
      files.write(pki + name + ".key", authority.keyPem());
    }
    Authority accounts = Authority.create("service-accounts");
    files.write(pki + "sa.pub", accounts.publicKeyPem());
    files.write(pki + "sa.key", accounts.keyPem());
    files.write("/kubeadm.yaml", CONFIGURATION.formatted(VERSION, PodAddresses.get().next(), PORT));
    try {
      CommandResult result =
          clusters
              .run(machine, List.of("init", "--config", "/kubeadm.yaml"))
              .toCompletableFuture()
              .get(60, TimeUnit.SECONDS);
      if (!result.succeeded()) {
        throw new IllegalStateException("the host cluster was not made: " + result.output());
      }
      Files.deleteIfExists(kubeconfig);
      Files.createFile(
          kubeconfig,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(kubeconfig, files.readText("/etc/kubernetes/admin.conf").orElseThrow());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + kubeconfig, e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the host cluster was not made", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the host cluster was made", e);
    }
  }

  /** The administrator's kubeconfig. */
  public Path kubeconfig() {
    return kubeconfig;
  }

  @Override
  public void close() {
    clusters.close();
    ledger.close();
    vertx.close();
  }

  /** The one machine, always on, and reached at any address. */
  private record Here(Machine machine) implements Machines, Endpoints {
    @Override
    public Optional<Machine> find(String id) {
      return Optional.of(machine).filter(one -> one.id().equals(id));
    }

    @Override
    public Collection<Machine> all() {
      return List.of(machine);
    }

    @Override
    public boolean isRunning(String id) {
      return id.equals(machine.id());
    }

    @Override
    public Optional<Set<String>> targets(String host, int port) {
      return Optional.of(Set.of(machine.id()));
    }

    @Override
    public void onChange(Consumer<Set<String>> callback) {}
  }
}
