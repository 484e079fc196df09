package io.clusterapi.cluster.planning.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.config.ClusterService;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.MaintenanceWindowStatus;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.safety.Coverage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceWindowControllerTest {
  @Test
  void itTellsItsNextTimesAndWakesAtTheFirst() {
    TestCluster shared = new TestCluster(new ClusterService(), "default", "");
    String uid =
        shared
            .put(
                admit(
                    "timeZone: Europe/Berlin, windows: [{days: [Sat], start: '23:00', duration: 4h}], exclusions: [{from: '2026-01-01T00:00:00Z', to: '2026-01-04T00:00:00+01:00'}]"))
            .getMetadata()
            .getUid();
    Instant opening = Instant.parse("2026-01-03T23:00:00Z");
    assertThat(shared.reconcile().wakes().get(uid)).contains(opening);

    shared.advance(Duration.between(shared.now(), opening));
    shared.reconcile();
    MaintenanceWindowStatus status = shared.get(MaintenanceWindow.class, "nights").getStatus();
    assertThat(Progress.of(status))
        .isEqualTo(Progress.ready("WindowOpen", "open until 2026-01-04T02:00:00Z"));
    assertThat(status.opensAt).isEqualTo("2026-01-10T22:00:00Z");
  }

  @Test
  void aWindowThatSelectsNoClusterSaysSoAndStaysReady() {
    TestCluster shared = new TestCluster(new ClusterService(), "default", "");
    MaintenanceWindow window = admit("windows: [{start: '02:00', duration: 1h}]");
    window.getSpec().clusterSelector.setMatchLabels(Map.of("tier", "production"));
    String uid = shared.put(window).getMetadata().getUid();
    SelectedClusters request = SelectedClusters.of(window);
    assertThat(
            Stream.of(
                    "{labels: {tier: production}}",
                    "{labels: {tier: prod}}",
                    "{labels: {tier: production}, deletionTimestamp: now}")
                .map(own -> request.read(Manifests.value("metadata: " + own, Limits.DEFAULT))))
        .containsExactly(Optional.of(true), Optional.empty(), Optional.empty());

    shared.notice(uid, request.answer(List.of()));
    shared.reconcile();

    MaintenanceWindowStatus status = shared.get(MaintenanceWindow.class, "nights").getStatus();
    assertThat(Progress.of(status).isReady()).isTrue();
    assertThat(status.clusters).isZero();
    assertThat(Conditions.message(status.conditions, Coverage.CONDITION))
        .isEqualTo(
            "selects no Cluster: this namespace has no Cluster that matches tier=production");

    shared.notice(uid, request.answer(List.of(true, true)));
    shared.reconcile();

    status = shared.get(MaintenanceWindow.class, "nights").getStatus();
    assertThat(status.clusters).isEqualTo(2);
    assertThat(Conditions.isTrue(status.conditions, Coverage.CONDITION)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "spec.windows | timeZone: UTC",
        "spec.timeZone | timeZone: Berlin, windows: [{start: '02:00', duration: 1h}]",
        "spec.windows[0].start | windows: [{start: '24:00', duration: 1h}]",
        "spec.windows[0].duration | windows: [{start: '02:00', duration: 169h}]",
        "spec.windows[0].days | windows: [{days: [Sunday], start: '02:00', duration: 1h}]",
        "spec.exclusions[0].from | exclusions: [{from: '2027-01-01', to: '2027-01-02T00:00:00Z'}]",
        "spec.exclusions[0].to | exclusions: [{from: '2027-01-02T00:00:00Z', to: '2027-01-02T00:00:00Z'}]"
      })
  void aCalendarThatCannotBeReadNeverReachesIt(String field, String spec) {
    assertThatThrownBy(() -> admit(spec)).hasMessageContaining(field);
  }

  private static MaintenanceWindow admit(String spec) {
    ObjectNode tree =
        (ObjectNode)
            Manifests.value(
                "{apiVersion: operations.clusterapi.io/v1alpha1, kind: MaintenanceWindow, metadata: {name: nights, namespace: default}, spec: {clusterSelector: {}, "
                    + spec
                    + "}}",
                Limits.DEFAULT);
    return Mapper.fromTree(
        Admission.admit(
                Kinds.of(MaintenanceWindow.class), tree, Optional.empty(), FieldValidation.STRICT)
            .object(),
        MaintenanceWindow.class);
  }
}
