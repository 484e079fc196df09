package io.clusterapi.cluster.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.embedded.test.ChartServer;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChartGuardsTest {
  @Test
  void aPrefixCoversWholeSegmentsAndTheLongestMirrorWins() {
    AllowedSources sources =
        new AllowedSources(
            List.of("oci://a.example/team/"),
            List.of(
                "https://b.example=https://m.example/b", "https://b.example/x=oci://m.example/x"));
    assertThat(sources.locate("oci://a.example/team/sub/")).isEqualTo("oci://a.example/team/sub");
    assertThat(sources.locate("https://b.example/x")).isEqualTo("oci://m.example/x");
    assertThat(sources.locate("https://b.example/xy")).isEqualTo("https://m.example/b/xy");
    for (String url :
        List.of("oci://a.example/teams", "https://b.example.test", "http://b.example")) {
      assertThatThrownBy(() -> sources.locate(url))
          .hasMessageContaining("capi.addons.allowed-repositories");
    }
  }

  private static byte[] withSchema(String name, String schema) throws IOException {
    return ChartServer.pack(Map.of(name, schema.replace('\'', '"').getBytes(UTF_8)));
  }

  @Test
  void aSchemaRefersOnlyToItselfAtAnyDepth() throws IOException {
    String name = "demo/values.schema.json";
    assertThat(
            ChartArchive.check(
                withSchema(
                    name,
                    "{'$schema':'http://json-schema.org/draft-07/schema#','items':{'$ref':'#/a'}}")))
        .isNotEmpty();
    for (String field : List.of("$ref", "$schema", "$dynamicRef")) {
      byte[] outer =
          ChartServer.pack(
              Map.of(
                  "top/charts/demo.tgz",
                  withSchema(name, "{'items':{'" + field + "':'other.json'}}")));
      assertThatThrownBy(() -> ChartArchive.check(outer))
          .hasMessageContaining(field + " to refer to another document");
    }
    assertThatThrownBy(() -> ChartArchive.check(withSchema(name + "/x/..", "{}")))
        .hasMessageContaining(". or .. as a segment");
    assertThatThrownBy(
            () -> ChartArchive.check(ChartServer.pack(Map.of("demo/a", new byte[33 << 20]))))
        .hasMessageContaining("32 MiB");
  }

  @Test
  void noMessageQuotesAValue() {
    ChartValues values = new ChartValues();
    values.add("a", "---\n# empty\n");
    values.add("b", "a: [sesame]");
    assertThat(values.redact("bad sesame and c2VzYW1l")).isEqualTo("bad [hidden] and [hidden]");
    ObjectNode chart = Mapper.json().createObjectNode();
    chart.withArray("/spec/valuesFrom").addObject().put("secretName", "values");
    assertThat(new ChartInputs((_, _) -> Optional.of(chart), "demo").quote("bad sesam", values))
        .doesNotContain("sesam")
        .contains("helm history");
    assertThatThrownBy(() -> values.add("Secret c", "a: [sesame"))
        .hasMessageContaining("Secret c")
        .hasMessageNotContaining("sesame");
  }

  @Test
  void aTemplateSeesTheRunningVersion() {
    Map<String, String> objects =
        Map.of(
            "HelmChartProxy",
                "{metadata: {name: a}, spec: {valuesTemplate: 'tag: {{ .ControlPlane.spec.version }}'}}",
            "Cluster",
                "spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: a}}",
            "KubeadmControlPlane", "spec: {version: v1.36.0}");
    ChartInputs inputs =
        new ChartInputs(
            (kind, _) ->
                Optional.of((ObjectNode) Manifests.value(objects.get(kind.kind()), Limits.DEFAULT)),
            "a");
    assertThat(inputs.readValues("c1", "v1.35.3").files()).containsExactly("tag: v1.35.3");
  }

  @Test
  void aBusyNamespaceLeavesAProcessToTheOthers() {
    HelmTurns turns = new HelmTurns(2);
    assertThat(
            turns.<String>run(
                new ClusterKey("a", "1"),
                Set.of(),
                _ -> {
                  assertThatThrownBy(() -> turns.run(new ClusterKey("a", "2"), Set.of(), _ -> ""))
                      .hasMessageContaining("free Helm process");
                  return turns.run(new ClusterKey("b", "1"), Set.of(), _ -> "ran");
                }))
        .isEqualTo("ran");
  }

  @Test
  void waitingChartsLeaveAProcessToTheCniPlugin() {
    assertThat(runBesideWaiting(new HelmTurns(4), List.of("a", "a", "a")))
        .isEqualTo("wait wait throttled ran");
    assertThat(runBesideWaiting(new HelmTurns(4), List.of("a", "a", "b", "b")))
        .isEqualTo("wait wait wait throttled ran");
  }

  /** Starts a waiting chart in each namespace, and then a chart that does not wait. */
  private static String runBesideWaiting(HelmTurns turns, List<String> namespaces) {
    if (namespaces.isEmpty()) {
      try {
        return turns.run(new ClusterKey("a", "new"), Set.of(), _ -> "ran");
      } catch (OperationFailure _) {
        return "starved";
      }
    }
    List<String> rest = namespaces.subList(1, namespaces.size());
    try {
      return turns.run(
          new ClusterKey(namespaces.getFirst(), "c" + rest.size()),
          Set.of(),
          beforeWait -> {
            beforeWait.run();
            return "wait " + runBesideWaiting(turns, rest);
          });
    } catch (OperationFailure _) {
      return "throttled " + runBesideWaiting(turns, rest);
    }
  }

  @Test
  void aChartWithInstallHooksMayWaitUnlessItIsACniPlugin() throws IOException {
    String hook = "'helm.sh/hook': post-install";
    byte[] hooked = withSchema("demo/templates/job.yaml", hook);
    byte[] tested = withSchema("demo/templates/job.yaml", "helm.sh/hook: test");
    assertThat(
            ChartArchive.mayWaitForNetwork(
                ChartServer.pack(Map.of("top/charts/demo.tgz", hooked)), false))
        .isTrue();
    assertThat(ChartArchive.mayWaitForNetwork(tested, false)).isFalse();
    assertThat(ChartArchive.mayWaitForNetwork(tested, true)).isTrue();
    assertThat(
            ChartArchive.mayWaitForNetwork(
                withSchema("demo/values.yaml", hook + "\npath: /etc/cni/net.d"), true))
        .isFalse();
  }
}
