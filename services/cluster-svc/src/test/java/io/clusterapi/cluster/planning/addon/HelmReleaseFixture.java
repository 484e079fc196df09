package io.clusterapi.cluster.planning.addon;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.rollout.RolloutStep;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.rollout.PendingChange;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;

/** A cluster with a chart, and a stub that answers the Helm operations. */
abstract class HelmReleaseFixture {
  final ClusterWorld world = new ClusterWorld();
  final TestCluster plane = world.cluster;
  final List<String> calls = new ArrayList<>();
  String values = "a";
  String waiting = "";
  String failing = "none";
  String hanging = "none";
  String failure = "Broken";

  @BeforeEach
  void create() {
    world.create();
    world.infrastructure(true, "host");
    addChart("net", "net");
    settle();
  }

  static <T extends HasMetadata> T read(String yaml, Class<T> type) {
    return Mapper.value(Manifests.value(yaml, Limits.DEFAULT), type);
  }

  void addChart(String name, String release) {
    plane.put(
        read(
            """
            metadata: {name: %s, namespace: default, finalizers: [test]}
            spec: {clusterSelector: {matchLabels: {cni: calico}}, repoURL: "oci://a.example", chartName: demo, version: 1.0.0,
              releaseName: %s, namespace: ns, valuesFrom: [{secretName: values}], options: {wait: true, timeout: 10m}}
            """
                .formatted(name, release),
            HelmChartProxy.class));
  }

  void start() {
    world.controlPlane(true, true);
    world.link(true, plane.now());
    assertThat(settle()).containsExactly("net a@v1.35.3");
  }

  void freeze() {
    plane.put(
        read(
            "{metadata: {name: w, namespace: default}, spec: {clusterSelector: {}, exclusions: [{from: '2000-01-01T00:00:00Z', to: '%s'}]}}"
                .formatted(plane.now().plusSeconds(3600)),
            MaintenanceWindow.class));
    settle();
  }

  List<String> pass(int seconds) {
    plane.advance(Duration.ofSeconds(seconds));
    world.link(true, plane.now());
    return settle();
  }

  List<String> setValues(String next) {
    values = next;
    world.source("Secret", "values", next, "");
    return settle();
  }

  <T extends HasMetadata> List<String> edit(Class<T> type, String name, Consumer<T> change) {
    T object = Mapper.copy(plane.sharedNamed(type, name).orElseThrow(), type);
    change.accept(object);
    plane.put(object);
    return settle();
  }

  List<String> editChart(String name, Consumer<HelmChartProxy> change) {
    return edit(HelmChartProxy.class, name, change);
  }

  List<String> deleteChart(String name) {
    plane.delete(plane.sharedNamed(HelmChartProxy.class, name).orElseThrow());
    return settle();
  }

  List<String> protect() {
    return edit(
        Cluster.class,
        "c1",
        cluster -> cluster.getMetadata().setAnnotations(Map.of(Protection.ANNOTATION, "true")));
  }

  List<String> allow(String chart) {
    return edit(
        HelmReleaseProxy.class,
        ReleasePlanner.nameOf(chart, "c1"),
        release -> release.getMetadata().setAnnotations(Map.of(Protection.ALLOW_DELETION, "true")));
  }

  List<String> unlabel() {
    return edit(Cluster.class, "c1", cluster -> cluster.getMetadata().setLabels(Map.of()));
  }

  /** Returns the calls of Helm. */
  List<String> settle() {
    calls.clear();
    for (int i = 0; i < 10; i++) {
      world.reconcile();
      plane.all(HelmReleaseProxy.class).stream()
          .flatMap(release -> plane.operations(release.getMetadata().getUid()).stream())
          .filter(operation -> operation.inFlight() && !operation.type().startsWith(hanging))
          .toList()
          .forEach(this::play);
    }
    assertThat(plane.faults()).isEmpty();
    assertThat(world.reconcile().isIdle()).isTrue();
    return List.copyOf(calls);
  }

  void play(OperationState operation) {
    Object result = waiting;
    if (operation.type().equals(HelmWork.RENDER)) {
      var render = StoredJson.read(operation.intent().request(), HelmWork.Render.class);
      String start = render.chart() + " " + values + "@";
      result =
          new HelmWork.Rendered(
              start + render.kubernetes(), start + render.formerKubernetes(), "salt");
    } else if (operation.type().startsWith(HelmWork.CHANGE)) {
      var change = StoredJson.read(operation.intent().request(), HelmWork.Change.class);
      change.obsolete().forEach(place -> calls.add("uninstall " + place));
      Optional.ofNullable(change.digest()).ifPresent(calls::add);
      result = 1;
    }
    if (operation.type().startsWith(failing)) {
      plane.fail(operation.id(), failure, "it is broken");
    } else {
      plane.succeed(operation.id(), StoredJson.text(result));
    }
  }

  String reason(String chart) {
    return Conditions.reason(
        plane
            .get(HelmReleaseProxy.class, ReleasePlanner.nameOf(chart, "c1"))
            .getStatus()
            .conditions,
        "Ready");
  }

  PendingChange change() {
    return RolloutStep.stateOf(world.cluster()).orElseThrow().change();
  }
}
