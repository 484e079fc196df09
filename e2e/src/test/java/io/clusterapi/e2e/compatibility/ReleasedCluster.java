package io.clusterapi.e2e.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.TestCluster;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The cluster of a manifest that the last release generated. */
public record ReleasedCluster(ApiClient api, String name) {
  private static final String ADDONS = "addons.cluster.x-k8s.io/v1alpha1";
  private static final List<String> SETTLED =
      List.of("Available=True", "RollingOut=False", "ScalingUp=False", "Reconciling=False");

  /** The manifests whose name, PROVIDER-FLAVOR, matches a pattern. */
  public static List<String> names(String pattern) {
    List<String> names =
        LastRelease.manifestNames().stream().filter(name -> name.matches(pattern)).toList();
    assertThat(names).as(pattern).isNotEmpty();
    return names;
  }

  public void create() {
    LastRelease.manifest(name).apply(api, System.out::println);
  }

  public void awaitSettled() {
    await().untilAsserted(this::assertSettled);
  }

  /**
   * No event tells that a rollout will not begin, so it observes the cluster for a while. If the
   * release notes list a change of the template, its users take the listed step instead.
   */
  public void assertThatRegenerationReplacesNoMachine() {
    if (ReleaseNotes.read().accepts(TemplateComparison.nameTemplate(name))) {
      return;
    }
    List<String> machines = machineUids();
    LastRelease.regenerate(name).apply(api, System.out::println);
    await().during(Duration.ofSeconds(15)).untilAsserted(this::assertSettled);
    assertThat(machineUids()).as("the Machines of %s", name).isEqualTo(machines);
  }

  public void delete() {
    LastRelease.manifest(name).delete(api, Settings.patience(), _ -> {});
  }

  private ConditionFactory await() {
    return Awaitility.await(name).atMost(Settings.patience()).pollInterval(Duration.ofSeconds(1));
  }

  private void assertSettled() {
    JsonNode status = api.get(TestCluster.CORE, "Cluster", name, name).orElseThrow().path("status");
    assertThat(status.path("conditions"))
        .as("%s", status)
        .extracting(each -> each.path("type").asText() + "=" + each.path("status").asText())
        .containsAll(SETTLED);
    assertThat(status.at("/workers/availableReplicas").asInt()).as("%s", status).isPositive();
    assertThat(api.list(ADDONS, "HelmReleaseProxy", name).items())
        .hasSameSizeAs(api.list(ADDONS, "HelmChartProxy", name).items())
        .allMatch(release -> release.at("/status/status").asText().equals("deployed"));
  }

  private List<String> machineUids() {
    return api.list(TestCluster.CORE, "Machine", name).items().stream()
        .map(machine -> machine.at("/metadata/uid").asText())
        .toList();
  }
}
