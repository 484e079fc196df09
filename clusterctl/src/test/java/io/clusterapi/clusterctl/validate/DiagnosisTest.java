package io.clusterapi.clusterctl.validate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The causes that a validation derives from what it has observed. */
class DiagnosisTest {
  private static final String ALL = "small a\nsmall b\nlarge a\nlarge b\nservice\ndns";

  @ParameterizedTest
  @CsvSource({
    "small b|service|dns, true, POD_NETWORK, between Nodes is blocked",
    "small ., true, POD_NETWORK, same Node",
    "large b, true, LARGE_PACKETS, MTU",
    "service|dns, true, SERVICE, kube-proxy",
    "dns, true, DNS, CoreDNS is running",
    "dns, false, DNS, not running"
  })
  void onlyTheRootCauseFails(String lost, boolean dnsRuns, Aspect test, String cause) {
    List<PodStatus> pods = List.of(pod("a", ALL.replaceAll(lost, "")), pod("b", ALL));

    assertThat(new NetworkDiagnosis(pods, pods, dnsRuns).results())
        .filteredOn(result -> result.result() == Verdict.FAILED)
        .singleElement()
        .returns(test, TestResult::test)
        .extracting(TestResult::likelyCause)
        .asString()
        .contains(cause);
  }

  @Test
  void oneNodeProvesNoTrafficBetweenNodes() {
    List<PodStatus> pods = List.of(pod("a", ALL));

    assertThat(new NetworkDiagnosis(pods, pods, true).results())
        .filteredOn(TestResult::passed)
        .extracting(TestResult::test)
        .containsExactly(Aspect.SERVICE, Aspect.DNS);
  }

  @Test
  void aBrokenNodeNamesItsAddOn() {
    ObjectNode node = node("a", "z");
    NodeHealth health = new NodeHealth(List.of(node));
    MachineGroup group =
        new MachineGroup(
            yaml("{kind: MachineDeployment, spec: {replicas: 2}}"),
            List.of(yaml("status: {nodeRef: {name: a}}")),
            false);
    assertThat(health.judgeNodes(List.of(group)).found()).contains("has 1 of 2 Nodes");

    node.withArray("/spec/taints")
        .addObject()
        .put("key", "node.cloudprovider.kubernetes.io/uninitialized");
    assertThat(health.judgeNodes(List.of()).likelyCause()).contains("cloud controller manager");

    node.withObject("/status/conditions/0")
        .put("status", "False")
        .put("message", "NetworkPluginNotReady");
    assertThat(health.judgeNodes(List.of()).likelyCause()).contains("No CNI plugin");
  }

  @Test
  void systemPodsMustExistAndBeReady() {
    ObjectNode node = node("a", "z");
    node.withObject("/metadata/labels").put(NodeHealth.CONTROL_PLANE, "");
    NodeHealth health = new NodeHealth(List.of(node));
    PodStatus pod =
        PodStatus.of(
            yaml("status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}"));

    assertThat(health.judgeSystemPods(List.of(), true).found()).contains("kube-scheduler-a");
    assertThat(health.judgeSystemPods(List.of(pod), true).likelyCause()).contains("cannot pull");
  }

  @Test
  void theSampleSpansZonesAndAvoidsWindows() {
    ObjectNode windows = node("w", "x");
    windows.withObject("/status/nodeInfo").put("operatingSystem", "windows");

    assertThat(
            new NodeHealth(List.of(windows, node("a", "y"), node("b", "y"), node("c", "z")))
                .sample(2))
        .extracting(MachineGroup::nameOf)
        .containsExactly("a", "c");
  }

  private static ObjectNode node(String name, String zone) {
    ObjectNode node = yaml("status: {conditions: [{type: Ready, status: 'True'}]}");
    node.putObject("metadata")
        .put("name", name)
        .putObject("labels")
        .put("topology.kubernetes.io/zone", zone);
    return node;
  }

  private static PodStatus pod(String node, String probes) {
    return new PodStatus("test", "pod", node, node, "Succeeded", false, "", probes);
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}
