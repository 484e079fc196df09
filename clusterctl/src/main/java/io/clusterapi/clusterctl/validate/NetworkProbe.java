package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.progress.Waiter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a server Pod and a client Pod on each of some Nodes. */
record NetworkProbe(ApiClient api, Sandbox sandbox) {
  /** The probes retry for up to 80 seconds, which a short timeout must not cut off. */
  private static final Duration PROBE_TIME = Duration.ofMinutes(2);

  List<TestResult> run(List<String> nodes) {
    TestManifests manifests = sandbox.manifests();
    JsonNode service = sandbox.create(manifests.service("server", "ClusterIP"));
    List<PodStatus> servers =
        sandbox.run(
            IntStream.range(0, nodes.size())
                .mapToObj(i -> manifests.server(i, nodes.get(i)))
                .toList(),
            PodStatus::ready);
    Optional<PodStatus> stuck = servers.stream().filter(pod -> !pod.ready()).findFirst();
    if (stuck.isPresent()) {
      return List.of(explain(stuck.get()));
    }
    List<PodStatus> clients = runClients(service.at("/spec/clusterIP").asText(), servers);
    stuck = clients.stream().filter(pod -> !pod.succeeded()).findFirst();
    if (stuck.isPresent()) {
      return List.of(explain(stuck.get()));
    }
    boolean dnsRuns =
        api.list("v1", "Pod", "kube-system", "k8s-app=kube-dns").items().stream()
            .anyMatch(pod -> PodStatus.of(pod).ready());
    List<TestResult> results =
        new ArrayList<>(new NetworkDiagnosis(servers, clients, dnsRuns).results());
    results.add(
        Aspect.POD_START.passed(
            "Test Pods with a restricted security context run on %d of %<d selected Nodes"
                .formatted(nodes.size())));
    return Collections.unmodifiableList(results);
  }

  private List<PodStatus> runClients(String service, List<PodStatus> servers) {
    List<String> addresses =
        Stream.concat(Stream.of(service), servers.stream().map(PodStatus::address)).toList();
    String script = readScript();
    List<ObjectNode> pods =
        IntStream.range(0, servers.size())
            .mapToObj(i -> sandbox.manifests().client(i, servers.get(i).node(), script, addresses))
            .toList();
    sandbox.run(pods, PodStatus::succeeded);
    return new Waiter(PROBE_TIME, Duration.ofSeconds(2))
        .until(
            () -> pods.stream().map(sandbox::read).map(PodStatus::of).toList(),
            all -> all.stream().noneMatch(pod -> pod.phase().equals("Running")));
  }

  private TestResult explain(PodStatus pod) {
    String cause =
        pod.likelyCause()
            .orElse(
                pod.isFinal()
                    ? "The test image is not a BusyBox image that can run on this Node."
                        + " Specify a suitable image with --test-image."
                    : "The kubelet cannot reach the Pod, or the Node is overloaded. Check the CNI plugin's log.");
    return Aspect.POD_START.failed(
        pod.describe() + (pod.message().isEmpty() ? sandbox.lastWarning(pod.name()) : ""),
        cause
            + (pod.lacksImage()
                ? " In an air-gapped environment, specify a copy of BusyBox with --test-image."
                : ""));
  }

  private static String readScript() {
    try (InputStream script = NetworkProbe.class.getResourceAsStream("/validate/probe.sh")) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
