package io.clusterapi.e2e.kubectl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.ChildProcess;
import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.embedded.StopSignal;
import io.clusterapi.local.Component;
import io.clusterapi.local.JvmOptions;
import io.clusterapi.local.Options;
import io.clusterapi.local.ProgramFiles;
import io.clusterapi.local.SimulatedImages;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A simulated Kubernetes cluster to install the project on, whose Pods run the programs of this
 * build, and simulated clouds beside it.
 */
final class SimulatedHost implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern READY = Pattern.compile("Simulator ready on (http://[0-9.:]+)");

  private final ChildProcess simulator;
  private final Path kubeconfig;

  private SimulatedHost(ChildProcess simulator, Path kubeconfig) {
    this.simulator = simulator;
    this.kubeconfig = kubeconfig;
  }

  static SimulatedHost start(Path folder) throws IOException {
    return start(folder, UnaryOperator.identity());
  }

  /**
   * @param moreImages adds to the images of this build
   */
  static SimulatedHost start(Path folder, UnaryOperator<ObjectNode> moreImages) throws IOException {
    Path kubeconfig = folder.resolve("host.kubeconfig");
    Path images = folder.resolve("images.yaml");
    JSON.writeValue(
        images.toFile(),
        moreImages.apply(
            SimulatedImages.of(
                Options.onFreePorts(Settings.root(), folder).withHeapMegabytes(192))));
    Random random = new Random();
    List<String> command = new ArrayList<>(List.of(JavaCommand.program()));
    command.addAll(JvmOptions.SERVICE);
    command.add("-Xmx384m");
    command.addAll(
        List.of(
            "-Dcapi.simulator.port=0",
            "-Dcapi.simulator.data=" + folder.resolve("simulator"),
            "-Dcapi.simulator.load-balancer.addresses=127.%d.%d.0/20"
                .formatted(128 + random.nextInt(127), random.nextInt(16) * 16),
            "-Dcapi.simulator.workload.images=" + images,
            "-Dcapi.simulator.host-cluster=" + kubeconfig,
            "-jar",
            ProgramFiles.jar(Settings.root(), Component.SIMULATOR).toString()));
    ChildProcess simulator =
        ChildProcess.start(
            new ChildSettings(
                "simulator",
                command,
                Map.of(),
                folder,
                folder.resolve("simulator.log"),
                null,
                0,
                StopSignal.TERM,
                Duration.ofSeconds(20),
                true));
    simulator.awaitReady(() -> Files.exists(kubeconfig), Duration.ofSeconds(60));
    return new SimulatedHost(simulator, kubeconfig);
  }

  /** The administrator's, on this cluster. */
  Path kubeconfig() {
    return kubeconfig;
  }

  /** The port on which the clouds answer. */
  int cloudPort() throws IOException {
    Matcher ready = READY.matcher(Files.readString(simulator.logFile()));
    if (!ready.find()) {
      throw new IOException("the simulator does not say where it answers");
    }
    return URI.create(ready.group(1)).getPort();
  }

  /** What exists in the clouds. */
  JsonNode live() throws IOException, InterruptedException {
    URI ledger = URI.create("http://127.0.0.1:" + cloudPort() + "/ledger?live=true");
    return JSON.readTree(
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(ledger).build(), HttpResponse.BodyHandlers.ofString())
            .body());
  }

  @Override
  public void close() {
    simulator.close();
  }
}
