package io.clusterapi.cluster.planning.addon;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.ReleaseForecast;
import io.clusterapi.rollout.UninstallGuard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real planners of one cluster. The test plays the operations. */
class HelmReleaseTest extends HelmReleaseFixture {
  @Test
  void aNewClusterGetsItsChartsInAFreezeButLaterChartsAndEditsWait() {
    freeze();
    start();
    assertThat(reason("net")).isEqualTo("Ready");
    addChart("other", "other");
    assertThat(setValues("b")).isEmpty();
    assertThat(reason("net")).isEqualTo("RolloutHeld");
    assertThat(pass(3600)).containsExactly("net b@v1.35.3", "other b@v1.35.3");
    assertThat(change()).isNull();
    assertThat(pass(86400)).isEmpty();
  }

  @Test
  void aChangeLastsUntilItsWorkloadsAreReadyAndARevertIsAWayBack() {
    start();
    freeze();
    waiting = "DaemonSet ns/net";
    setValues("b");
    pass(3600);
    pass(601);
    assertThat(reason("net")).isEqualTo("HelmReleaseNotReady");
    assertThat(change().returning()).isFalse();
    assertThat(setValues("a")).containsExactly("net a@v1.35.3");
    assertThat(change().returning()).isTrue();
    waiting = "";
    pass(60);
    assertThat(change()).isNull();
  }

  @Test
  void aFailureIsRepeatedAfterAPauseAndARevertCallsHelmAgain() {
    start();
    failing = HelmWork.CHANGE;
    assertThat(setValues("b")).hasSize(1);
    assertThat(reason("net")).isEqualTo("Broken");
    assertThat(pass(5)).hasSize(1);
    assertThat(pass(5)).isEmpty();
    failing = "none";
    assertThat(setValues("a")).containsExactly("net a@v1.35.3");
  }

  @Test
  void valuesThatCannotBeRenderedKeepTheStageOpen() {
    start();
    freeze();
    failing = HelmWork.RENDER;
    setValues("b");
    pass(3600);
    assertThat(change()).isNotNull();
    failing = "none";
    assertThat(setValues("a")).isEmpty();
    assertThat(change()).isNull();
  }

  private List<String> run(String version) {
    plane.publish(
        ControlPlaneObserved.newBuilder(plane.view(ControlPlaneObserved.class).orElseThrow())
            .setVersion(version)
            .build());
    return settle();
  }

  @Test
  void valuesFollowAKubernetesUpgradeWithoutAPermitButCarryNoHeldEdit() {
    start();
    freeze();
    assertThat(run("v1.36.0")).containsExactly("net a@v1.36.0");
    setValues("b");
    String id = change().id();
    assertThat(run("v1.37.0")).isEmpty();
    assertThat(change().id()).isEqualTo(id);
  }

  @Test
  void aRestoreStopsAChangeAndRenewsTheReleaseEvenInAFreeze() {
    start();
    hanging = HelmWork.CHANGE;
    setValues("b");
    world.annotateControlPlane(Map.of(EtcdRestore.IN_PROGRESS, "r"));
    hanging = "none";
    assertThat(settle()).isEmpty();
    world.annotateControlPlane(Map.of(EtcdRestore.COUNT, "1"));
    assertThat(settle()).containsExactly("net b@v1.35.3");
    freeze();
    world.annotateControlPlane(Map.of(EtcdRestore.COUNT, "2"));
    assertThat(settle()).containsExactly("net b@v1.35.3");
  }

  @Test
  void aRotationCallsNoHelmAndGoesBeforeAnEdit() {
    start();
    freeze();
    pass(3600);
    world.annotateControlPlane(
        Map.of(
            RolloutAnnotations.ROTATION,
            "r1",
            CredentialRotation.STEP,
            "trust",
            RolloutAnnotations.ROTATION_AT_WORK,
            "true"));
    world.source("Secret", "c1-kubeconfig", "new", "");
    assertThat(settle()).isEmpty();
    assertThat(setValues("b")).isEmpty();
    world.annotateControlPlane(Map.of());
    assertThat(settle()).containsExactly("net b@v1.35.3");
  }

  @Test
  void theOtherDigestsAndTheMissingChartOfAnotherPlaneCallNoHelm() {
    start();
    edit(HelmChartProxy.class, "net", chart -> chart.getMetadata().setFinalizers(List.of()));
    plane.delete(plane.sharedNamed(HelmChartProxy.class, "net").orElseThrow());
    assertThat(settle()).isEmpty();
    assertThat(reason("net")).isEqualTo("ChartProxyMissing");
    addChart("net", "net");
    world.source("Secret", "values", "under another key", "");
    assertThat(settle()).isEmpty();
    assertThat(reason("net")).isEqualTo("Ready");
  }

  @Test
  void anUninstallWaitsForItsWindowAndForTheEndOfAPause() {
    start();
    freeze();
    assertThat(unlabel()).isEmpty();
    edit(Cluster.class, "c1", cluster -> cluster.getSpec().paused = true);
    assertThat(pass(3600)).isEmpty();
    assertThat(edit(Cluster.class, "c1", cluster -> cluster.getSpec().paused = false))
        .containsExactly("uninstall ns/net");
    assertThat(plane.all(HelmReleaseProxy.class)).isEmpty();
    assertThat(change()).isNull();
  }

  @Test
  void aProtectedClusterKeepsADeletedChartAndADeletedClusterUninstallsNothing() {
    start();
    edit(
        Cluster.class,
        "c1",
        cluster -> cluster.getMetadata().setAnnotations(Map.of(Protection.ANNOTATION, "true")));
    plane.delete(plane.sharedNamed(HelmChartProxy.class, "net").orElseThrow());
    assertThat(settle()).isEmpty();
    assertThat(reason("net")).isEqualTo("UninstallHeld");
    plane.delete(world.cluster());
    assertThat(settle()).isEmpty();
    assertThat(plane.all(HelmReleaseProxy.class)).isEmpty();
  }

  @Test
  void aDeletedChartThatKeepsItsReleasesUninstallsNothing() {
    start();
    edit(
        HelmChartProxy.class,
        "net",
        chart -> chart.getMetadata().setAnnotations(Map.of(UninstallGuard.KEEP_RELEASES, "")));
    plane.delete(plane.sharedNamed(HelmChartProxy.class, "net").orElseThrow());
    assertThat(settle()).isEmpty();
    assertThat(plane.all(HelmReleaseProxy.class)).isEmpty();
  }

  @Test
  void aSecondChartForOneReleaseWaitsAndThenTakesItOver() {
    start();
    addChart("next", "net");
    assertThat(settle()).isEmpty();
    assertThat(reason("next")).isEqualTo("ReleaseConflict");
    plane.delete(plane.sharedNamed(HelmChartProxy.class, "net").orElseThrow());
    assertThat(settle()).containsExactly("next a@v1.35.3");
  }

  @Test
  void installOnceNeitherUpgradesNorUninstalls() {
    edit(HelmChartProxy.class, "net", chart -> chart.getSpec().reconcileStrategy = "InstallOnce");
    start();
    assertThat(setValues("b")).isEmpty();
    assertThat(unlabel()).isEmpty();
    assertThat(plane.all(HelmReleaseProxy.class)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true, label",
    "true, selector",
    "true, name",
    "true, namespace",
    "true, deletion",
    "false, label",
    "false, selector",
    "false, name",
    "false, namespace"
  })
  void eachCauseOfAnUninstallPassesTheGuard(boolean protection, String cause) {
    start();
    if (protection) {
      protect();
    } else {
      editChart(
          "net",
          chart -> chart.getMetadata().setAnnotations(Map.of(UninstallGuard.KEEP_RELEASES, "")));
    }
    List<String> held =
        switch (cause) {
          case "label" -> unlabel();
          case "selector" ->
              editChart(
                  "net", chart -> chart.getSpec().clusterSelector.setMatchLabels(Map.of("a", "b")));
          case "name" -> editChart("net", chart -> chart.getSpec().releaseName = "other");
          case "namespace" -> editChart("net", chart -> chart.getSpec().namespace = "other");
          default -> deleteChart("net");
        };
    assertThat(held).isEmpty();
    assertThat(reason("net")).isEqualTo("UninstallHeld");
    assertThat(
            edit(
                HelmReleaseProxy.class,
                ReleasePlanner.nameOf("net", "c1"),
                release ->
                    release
                        .getMetadata()
                        .setAnnotations(Map.of(Protection.ALLOW_DELETION, "true"))))
        .startsWith("uninstall ns/net");
    assertThat(plane.all(HelmReleaseProxy.class))
        .noneMatch(release ->
            Mapper.valueToTree(release).at("/metadata/annotations").has(Protection.ALLOW_DELETION));
  }

  @Test
  void aRestoredLabelNeedsNeitherHelmNorAPermit() {
    start();
    protect();
    unlabel();
    freeze();
    assertThat(
            edit(
                Cluster.class,
                "c1",
                cluster -> cluster.getMetadata().setLabels(Map.of("cni", "calico"))))
        .isEmpty();
    assertThat(reason("net")).isEqualTo("Ready");
  }

  @Test
  void protectionCancelsAnUninstallThatWaitsForAProcess() {
    start();
    hanging = HelmWork.CHANGE;
    unlabel();
    hanging = "none";
    assertThat(protect()).isEmpty();
  }

  @Test
  void aSuccessorWithoutAReleaseNameInheritsTheRelease() {
    start();
    addChart("next", "''");
    assertThat(deleteChart("net")).containsExactly("next a@v1.35.3");
    assertThat(deleteChart("next")).containsExactly("uninstall ns/net");
  }

  @Test
  void aSecondInstanceOfTheChartIsNoSuccessor() {
    start();
    addChart("next", "''");
    settle();
    assertThat(deleteChart("net")).containsExactly("uninstall ns/net");
  }

  @Test
  void aReleaseStaysWhileItsReplacementUnderAnotherNameLacksItsChart() {
    start();
    failing = HelmWork.CHANGE;
    failure = "ChartUnavailable";
    addChart("next", "next");
    assertThat(deleteChart("net")).containsExactly("next a@v1.35.3");
    failure = "HelmInstallOrUpgradeFailed";
    assertThat(pass(5)).contains("uninstall ns/net");
  }

  @Test
  void aFailedUninstallHasItsOwnReason() {
    start();
    failing = HelmWork.CHANGE;
    failure = "HelmInstallOrUpgradeFailed";
    unlabel();
    assertThat(reason("net")).isEqualTo("HelmReleaseDeletionFailed");
  }

  @Test
  void aMemoryOfRelease06OwnsOnlyWhatItInstalled() {
    String places = "{places: [{namespace: ns, name: a}, {namespace: ns, name: b}], ";
    Map.of(
            "attempt: t}",
            "null",
            "attempt: t, installed: {digest: d}}",
            "ns/a",
            "installed: {digest: d}}",
            "ns/b")
        .forEach((rest, owned) -> {
          ReleaseMemory stored =
              Mapper.value(Manifests.value(places + rest, Limits.DEFAULT), ReleaseMemory.class);
          assertThat(String.valueOf(stored.copy().deployed)).isEqualTo(owned);
        });
  }

  @Test
  void aPreviewAgreesWithTheGuardAndTheHandover() {
    start();
    assertThat(preview("net", "other"))
        .containsExactly(
            "Helm uninstalls release ns/net of HelmChartProxy net.",
            "Helm installs release ns/other of HelmChartProxy net.");
    protect();
    assertThat(preview("net", "other"))
        .containsExactly(
            "Release ns/net of HelmChartProxy net stays installed, because the Cluster has deletion protection.");
    assertThat(preview("next", ""))
        .containsExactly("Helm upgrades release ns/net of HelmChartProxy next.");
  }

  private List<String> preview(String name, String release) {
    Optional<ObjectNode> cluster = Optional.of(Mapper.valueToTree(world.cluster()));
    ObjectNode chart =
        Mapper.valueToTree(plane.sharedNamed(HelmChartProxy.class, "net").orElseThrow());
    ObjectNode next = chart.deepCopy();
    next.withObject("/metadata").put("name", name);
    next.withObject("/spec").put("releaseName", release);
    return ReleaseForecast.between(
        cluster,
        List.of(chart),
        cluster,
        List.of(next),
        plane.all(HelmReleaseProxy.class).stream().map(Mapper::valueToTree).toList());
  }
}
