package io.clusterapi.cluster.planning.addon;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmChartProxySpec;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.clusterapi.model.core.Cluster;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Charts that share names, labels and releases get up to three wrong edits, which are then
 * reverted. A protected cluster loses no release, and under a hold Helm is never called. {@code
 * -Dcapi.mistakes.releases} sets the number of cases.
 */
class ReleaseMistakesTest extends HelmReleaseFixture {
  private static final List<String> NAMES = List.of("net", "orders", "audit", "spare", "rival");

  /** The HelmChartProxy that last wrote each release, and its chart. */
  private final Map<Place, Written> releases = new HashMap<>();

  private final List<Place> lost = new ArrayList<>();
  private final List<String> story = new ArrayList<>();

  private record Written(String proxy, String chart) {}

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("capi.mistakes.releases", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void revertedMistakesLeaveEachReleaseWithItsChart(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    start();
    declare("orders", "app", null, "calico");
    declare("audit", "app", null, "calico");
    declare("spare", "app", null, "next");
    declare("rival", "other", "net", "next");
    pass(60);
    Map<Place, Written> before = Map.copyOf(releases);
    assertThat(before).hasSize(3);
    boolean held = random.nextBoolean();
    if (held) {
      freeze();
    }
    if (!held || random.nextBoolean()) {
      protect();
    }

    Deque<Runnable> reverts = new ArrayDeque<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      reverts.push(err(random));
      pass(random.nextBoolean() ? 1 : 40);
    }
    reverts.forEach(Runnable::run);
    assertThat(pass(3600)).as("%s", story).filteredOn(_ -> held).isEmpty();

    // The protection also covers a release that a mistake has installed.
    releases.entrySet().stream()
        .filter(release -> !before.containsKey(release.getKey()))
        .map(release -> release.getValue().proxy())
        .toList()
        .forEach(this::allow);

    assertThat(lost).as("%s", story).noneMatch(before::containsKey);
    assertThat(releases).as("%s", story).containsAllEntriesOf(before);
    assertThat(NAMES.subList(0, 3)).map(this::reason).as("%s", story).containsOnly("Ready");
  }

  /** Returns the revert. */
  private Runnable err(SplittableRandom random) {
    if (random.nextInt(4) == 0) {
      Map<String, String> labels = Map.copyOf(world.cluster().getMetadata().getLabels());
      story.add("the label is wrong");
      edit(Cluster.class, "c1", cluster -> cluster.getMetadata().setLabels(Map.of("cni", "next")));
      return () -> edit(Cluster.class, "c1", cluster -> cluster.getMetadata().setLabels(labels));
    }
    String name = pick(random, NAMES);
    HelmChartProxy right = Mapper.copy(findChart(name), HelmChartProxy.class);
    editChart(
        name,
        chart -> {
          HelmChartProxySpec spec = chart.getSpec();
          switch (random.nextInt(5)) {
            case 0 -> spec.chartName = pick(random, List.of("demo", "app", "other"));
            case 1 -> spec.releaseName = pick(random, NAMES);
            case 2 ->
                chart
                    .getMetadata()
                    .setAnnotations(Map.of(ReleaseAdoption.REPLACES, pick(random, NAMES)));
            default ->
                spec.clusterSelector.setMatchLabels(
                    Map.of("cni", pick(random, List.of("calico", "next"))));
          }
          story.add(
              "%s: %s as %s, %s %s"
                  .formatted(
                      name,
                      spec.chartName,
                      spec.releaseName,
                      spec.clusterSelector.getMatchLabels(),
                      chart.getMetadata().getAnnotations()));
        });
    return () ->
        editChart(
            name,
            chart -> {
              chart.setSpec(right.getSpec());
              chart.getMetadata().setAnnotations(right.getMetadata().getAnnotations());
            });
  }

  private static String pick(SplittableRandom random, List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void declare(String name, String chartName, String release, String label) {
    plane.put(
        read(
            """
            metadata: {name: %1$s, namespace: default, finalizers: [test]}
            spec: {clusterSelector: {matchLabels: {cni: %4$s}}, repoURL: "oci://a.example", chartName: %2$s,
              version: 1.0.0, releaseName: %3$s, namespace: ns, valuesTemplate: "name: %1$s"}
            """
                .formatted(name, chartName, release, label),
            HelmChartProxy.class));
    settle();
  }

  private HelmChartProxy findChart(String name) {
    return plane.sharedNamed(HelmChartProxy.class, name).orElseThrow();
  }

  /** This Helm obeys the planner blindly, except that it keeps an unmanaged release. */
  @Override
  void play(OperationState operation) {
    String request = operation.intent().request();
    if (operation.type().equals(HelmWork.RENDER)) {
      // A real digest covers the chart's name.
      String chart = StoredJson.read(request, HelmWork.Render.class).chart();
      values = findChart(chart).getSpec().chartName.replace("demo", "a");
    } else if (operation.type().startsWith(HelmWork.CHANGE)) {
      HelmWork.Change change = StoredJson.read(request, HelmWork.Change.class);
      if (change.obsolete().contains(change.deployed())) {
        releases.remove(change.deployed());
        lost.add(change.deployed());
      }
      if (change.render() != null) {
        Written next = new Written(change.chart(), findChart(change.chart()).getSpec().chartName);
        if (!releases.getOrDefault(change.place(), next).chart().equals(next.chart())) {
          if (change.verdict().predecessor() == null && !change.place().equals(change.deployed())) {
            plane.fail(operation.id(), AddonReason.UninstallHeld.name(), "it is unmanaged");
            return;
          }
          lost.add(change.place());
        }
        releases.put(change.place(), next);
      }
    }
    super.play(operation);
  }
}
