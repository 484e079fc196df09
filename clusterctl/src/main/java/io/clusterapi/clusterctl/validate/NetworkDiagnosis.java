package io.clusterapi.clusterctl.validate;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Derives the causes of network failures from the probes that each client Pod has passed. Pure.
 *
 * @param dnsRuns whether the cluster's DNS has a Ready Pod
 */
record NetworkDiagnosis(List<PodStatus> servers, List<PodStatus> clients, boolean dnsRuns) {
  private static final String NEEDS_NETWORK = "This test needs a working Pod network";

  List<TestResult> results() {
    List<String> blocked = failedPaths("small");
    if (!blocked.isEmpty()) {
      return List.of(
          judgeBlocked(blocked),
          Aspect.LARGE_PACKETS.notTested(NEEDS_NETWORK),
          Aspect.SERVICE.notTested(NEEDS_NETWORK),
          judgeDns(false));
    }
    TestResult service = judgeService();
    if (servers.size() < 2) {
      String why = "This test needs two Nodes, but test Pods can run on only one";
      return List.of(
          Aspect.POD_NETWORK.notTested(why),
          Aspect.LARGE_PACKETS.notTested(why),
          service,
          judgeDns(service.passed()));
    }
    return List.of(
        Aspect.POD_NETWORK.passed("Pods on %d Nodes reach each other".formatted(servers.size())),
        judgeLargePackets(),
        service,
        judgeDns(service.passed()));
  }

  private TestResult judgeBlocked(List<String> blocked) {
    boolean worksWithinNodes =
        IntStream.range(0, clients.size())
            .allMatch(i -> passed(clients.get(i), "small " + servers.get(i).address()));
    return Aspect.POD_NETWORK.failed(
        "No connection " + Aspect.examples(blocked),
        worksWithinNodes
            ? "Traffic between Nodes is blocked. Allow the CNI plugin's protocol in the firewall or security group, and check that the Pod CIDR overlaps no other network."
            : "Even Pods on the same Node cannot connect. Check the CNI plugin's log and cluster-wide network policies.");
  }

  private TestResult judgeLargePackets() {
    List<String> stalled = failedPaths("large");
    return stalled.isEmpty()
        ? Aspect.LARGE_PACKETS.passed("Pods can transfer 256 KiB in each direction")
        : Aspect.LARGE_PACKETS.failed(
            "Pods do not receive large responses to their requests " + Aspect.examples(stalled),
            "The MTU of the Pod network is too large for the network between the Nodes. Lower it in the CNI plugin.");
  }

  private TestResult judgeService() {
    List<String> nodes = failedNodes("service");
    return nodes.isEmpty()
        ? Aspect.SERVICE.passed("A Service responds at its cluster IP")
        : Aspect.SERVICE.failed(
            "A Service's cluster IP does not respond on " + Aspect.examples(nodes),
            "kube-proxy, or the CNI plugin that replaces it, is not routing traffic to Services."
                + " Check that component's Pods and their logs.");
  }

  private TestResult judgeDns(boolean servicesWork) {
    List<String> nodes = failedNodes("dns");
    if (nodes.isEmpty()) {
      return Aspect.DNS.passed("Pods resolve the name of a Service");
    }
    String found = "A Service's name does not resolve on " + Aspect.examples(nodes);
    if (!dnsRuns) {
      return Aspect.DNS.failed(
          found,
          "The cluster's DNS is not running: it has no Ready Pod. Check the Deployment coredns in kube-system.");
    }
    return servicesWork
        ? Aspect.DNS.failed(
            found,
            "CoreDNS is running, but either DNS is misconfigured or UDP port 53 is blocked."
                + " Check the CoreDNS log and the kubelet's clusterDNS setting.")
        : Aspect.DNS.notTested(NEEDS_NETWORK + " and working Services");
  }

  private List<String> failedPaths(String probe) {
    return clients.stream()
        .flatMap(client ->
            servers.stream()
                .filter(server -> !passed(client, probe + " " + server.address()))
                .map(server -> "from %s to %s".formatted(client.node(), server.node())))
        .toList();
  }

  private List<String> failedNodes(String probe) {
    return clients.stream().filter(client -> !passed(client, probe)).map(PodStatus::node).toList();
  }

  private static boolean passed(PodStatus client, String probe) {
    return client.message().lines().anyMatch(probe::equals);
  }
}
