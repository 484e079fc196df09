package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.await;

import io.clusterapi.simulator.machine.BootSource;
import io.clusterapi.simulator.machine.CommandResult;
import io.clusterapi.simulator.machine.Kubeadm;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.machine.MachineRegistry;
import io.clusterapi.simulator.machine.NodeTools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;

/** Boots a machine that runs a restore script and then kubeadm. Its sleeps take no time. */
record RestoringMachine(WorkloadClusters clusters, Machine machine)
    implements Kubeadm, NodeTools, BootSource {
  static final String SCRIPT = "/etc/restore-etcd.sh";
  static final String CONFIG = "/run/kubeadm/kubeadm.yaml";

  /** The steps of controlplane-svc's script. No module may depend on a service. */
  static String readSteps() throws IOException {
    String source =
        Files.readString(
            Path.of(
                System.getProperty("capi.root", ".."),
                "services/controlplane-svc/src/main/java",
                "io/clusterapi/controlplane/bootstrap/RestoreScript.java"));
    return source.split("\"\"\"\n?")[1].stripIndent().translateEscapes();
  }

  /** Returns the console's log. */
  String boot(Path folder, String script, String config) {
    machine.files().write(SCRIPT, script);
    machine.files().write(CONFIG, config);
    MachineRegistry registry =
        new MachineRegistry(folder, ForkJoinPool.commonPool(), Clock.systemUTC());
    registry.connect(this);
    registry.powerOn(machine, this);
    return await()
        .pollInterval(Duration.ofMillis(20))
        .until(
            () -> registry.consoleLog(machine.id()).orElse(""),
            log -> log.contains("cloud-init: finished") || log.contains("broke off"));
  }

  @Override
  public byte[] userData() {
    return "#cloud-config\nruncmd: ['sh %s %s && kubeadm init --config %s']"
        .formatted(SCRIPT, CONFIG, CONFIG)
        .getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public Map<String, Object> metadata() {
    return Map.of();
  }

  @Override
  public void runBootHook(Machine on, String script) {}

  @Override
  public String name() {
    return machine.id();
  }

  @Override
  public CompletionStage<CommandResult> run(Machine on, List<String> arguments) {
    return clusters.run(on, arguments);
  }

  @Override
  public void poweredOff(Machine on) {}

  @Override
  public void poweredOn(Machine on) {}

  @Override
  public void destroyed(Machine on) {}

  @Override
  public boolean listens(Machine on, int port) {
    return false;
  }

  @Override
  public Optional<NodeTools> tools() {
    return Optional.of(this);
  }

  @Override
  public CompletionStage<byte[]> download(String url, boolean verify) {
    return clusters.tools().orElseThrow().download(url, verify);
  }

  @Override
  public CompletionStage<Void> sleep(Duration length) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CommandResult etcdutl(Machine on, List<String> arguments) {
    return clusters.tools().orElseThrow().etcdutl(on, arguments);
  }
}
