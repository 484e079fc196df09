package io.clusterapi.controlplane.planning.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.operations.CertificateEnds;
import io.clusterapi.model.operations.CertificateRenewal;
import io.clusterapi.planning.FixedPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Machines are replaced before the certificates end that kubeadm made on them. */
class CertificatesExpiryTest {
  private final FakeCluster cluster = new FakeCluster(1);

  @Test
  void aMachineIsReplacedThatManyDaysBeforeItsYearIsOver() {
    cluster.change(spec -> spec.rollout = before(30));
    isReplacedAfter(365 - 30);
  }

  /** Somebody renewed them on the host after they were read. */
  @Test
  void aMachineWhoseCertificatesWereRenewedStays() {
    cluster.change(spec -> spec.rollout = before(30));
    play();
    String machine = cluster.machines.keySet().iterator().next();
    cluster.table.now = cluster.table.now.plus(Duration.ofDays(340));
    cluster.certificates.put(machine, cluster.table.now.plus(Duration.ofDays(365)));
    play();
    assertThat(cluster.machines).containsOnlyKeys(machine);
    assertThat(cluster.done.stream().filter(CertificateExpiry.READ::equals)).hasSize(2);
    cluster.table.now = cluster.table.now.plus(Duration.ofDays(336));
    play();
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(machine);
  }

  @Test
  void nothingIsReplacedWhileNobodyKnowsWhenTheyEnd() {
    cluster.change(spec -> spec.rollout = before(30));
    play();
    String machine = cluster.machines.keySet().iterator().next();
    KubeadmConfig config =
        Mapper.copy(cluster.table.get(KubeadmConfig.class, machine), KubeadmConfig.class);
    Metadata.setAnnotation(config, Labels.CERTIFICATES_EXPIRY, null);
    cluster.table.update(config);
    cluster.table.now = cluster.table.now.plus(Duration.ofDays(400));
    cluster.table.settle();
    assertThat(cluster.controlPlane().getStatus().upToDateReplicas).isEqualTo(1);
    assertThat(cluster.table.operations().values())
        .extracting(OperationState::type)
        .contains(CertificateExpiry.READ);
  }

  @Test
  void byDefaultItWarnsAMonthAheadAndReplacesAWeekAhead() {
    String old = create();
    liveFor(334);
    assertThat(warning()).isEmpty();
    liveFor(2);
    assertThat(warning()).contains("CertificatesExpireSoon", old, "replacement at 2026-12-25");
    liveFor(21);
    assertThat(cluster.machines).containsOnlyKeys(old);
    liveFor(2);
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(old);
    assertThat(warning()).isEmpty();
  }

  @Test
  void eachOfSevenMachinesIsReplacedOnce() {
    cluster.change(spec -> spec.replicas = 7);
    play();
    String[] old = cluster.machines.keySet().toArray(String[]::new);
    liveFor(359);
    assertThat(cluster.machines).hasSize(7).doesNotContainKeys(old);
    assertThat(created()).isEqualTo(14);
  }

  @Test
  void afterAnOptOutItWarnsUntilItNoticesARenewalByHand() {
    annotate(CertificateRenewal.ANNOTATION, "manual");
    String machine = create();
    liveFor(362);
    assertThat(warning()).contains("CertificatesExpireSoon", "Renew the certificates yourself");
    renewByHand(machine);
    liveFor(1);
    assertThat(warning()).isEmpty();
    assertThat(cluster.machines).containsOnlyKeys(machine);
  }

  @Test
  void aDeclaredLeadOverridesTheOptOut() {
    annotate(CertificateRenewal.ANNOTATION, "manual");
    cluster.change(spec -> spec.rollout = before(30));
    isReplacedAfter(365 - 30);
  }

  @ParameterizedTest
  @CsvSource({
    // validity, declared lead, days, Machines created
    "P1D, , 3, 5",
    "P7DT5M, , 10, 3",
    "P8D, , 10, 2",
    "P365DT5M, 365, 360, 2",
    "P365D, 400, 360, 2",
    "PT17H, , 1, 1"
  })
  void aShortValidityCausesNoLoop(Duration validity, Integer lead, int days, int machines) {
    cluster.validity = validity;
    cluster.change(spec -> spec.rollout = lead == null ? null : before(lead));
    play();
    liveFor(days);
    assertThat(created()).isEqualTo(machines);
  }

  @ParameterizedTest
  @ValueSource(ints = {-100, 3, 8})
  void anEarlierDateOnTheMachineReplacesItOnce(int daysLeft) {
    cluster.change(spec -> spec.rollout = before(7));
    String old = create();
    override(old, daysLeft);
    liveFor(2);
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(old);
    assertThat(created()).isEqualTo(2);
  }

  @Test
  void aLaterDateOnTheMachinePostponesTheRenewalButNotTheWarning() {
    String machine = create();
    override(machine, 500);
    liveFor(362);
    assertThat(cluster.machines).containsOnlyKeys(machine);
    assertThat(warning()).contains("expire at 2027-01-01", "remove the Machine's annotation");
  }

  @Test
  void aDateInTheTemplateCausesOneRolloutAndLaterRenewalsStillCome() {
    cluster.change(spec -> {
      spec.machineTemplate.metadata = new TemplateMetadata();
      spec.machineTemplate.metadata.annotations =
          Map.of(Labels.CERTIFICATES_EXPIRY, "2026-01-10T00:00:00Z");
    });
    play();
    liveFor(20);
    assertThat(created()).isEqualTo(2);
    liveFor(345);
    assertThat(created()).isEqualTo(3);
  }

  @Test
  void aReadThatKeepsFailingDelaysTheRenewalByHalfTheWeek() {
    String old = create();
    cluster.stalled.add(CertificateExpiry.READ);
    liveFor(359);
    List.copyOf(cluster.table.operations().values()).stream()
        .filter(operation -> operation.type().equals(CertificateExpiry.READ))
        .forEach(read -> cluster.table.retrying(read.intent(), "no tunnel"));
    liveFor(2);
    assertThat(cluster.machines).containsOnlyKeys(old);
    liveFor(1);
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(old);
  }

  @Test
  void aPausedClusterWarnsExpiresAndKeepsItsMachineAfterARecovery() {
    String machine = create();
    annotate(Labels.PAUSED, "true");
    liveFor(360);
    assertThat(warning()).contains("CertificatesExpireSoon", "Resume the cluster");
    liveFor(6);
    assertThat(warning()).contains("CertificatesExpired", machine);
    renewByHand(machine);
    annotate(Labels.PAUSED, null);
    play();
    assertThat(warning()).isEmpty();
    assertThat(created()).isEqualTo(1);
  }

  @Test
  void aRenewalByHandIsNoticedWhileTheReplacementIsStuck() {
    String machine = create();
    cluster.stuck = true;
    liveFor(359);
    assertThat(cluster.machines).hasSize(2);
    renewByHand(machine);
    liveFor(1);
    assertThat(warning()).isEmpty();
  }

  @Test
  void aDateThatWasReadOnRequestShowsWithoutAnotherEvent() {
    String machine = create();
    cluster.certificates.put(machine, cluster.table.now.plus(Duration.ofHours(1)));
    KubeadmConfig config =
        Mapper.copy(cluster.table.get(KubeadmConfig.class, machine), KubeadmConfig.class);
    Metadata.setAnnotation(config, Labels.CERTIFICATES_EXPIRY, null);
    cluster.table.update(config);
    cluster.act("plan");
    cluster.act("operation");
    cluster.act("plan");
    assertThat(cluster.table.wakes).containsValue(cluster.table.now);
    play();
    assertThat(warning()).contains("CertificatesExpireSoon", "validity period is too short");
  }

  @Test
  void anExpiringCaGetsTheWarningToo() {
    cluster.validity = Duration.ofDays(5000);
    play();
    String dates = Metadata.annotations(cluster.controlPlane()).get(CertificateEnds.ANNOTATION);
    cluster.table.now = CertificateEnds.parse(dates).get("ca").minus(Duration.ofDays(29));
    play();
    assertThat(warning()).contains("CertificatesExpireSoon", "Secret c1-ca", "Secret c1-etcd");
  }

  private String create() {
    play();
    return cluster.machines.keySet().iterator().next();
  }

  /** The clock stops only when a planner has asked for it. */
  private void liveFor(int days) {
    Instant end = cluster.table.now.plus(Duration.ofDays(days));
    play();
    while (cluster.table.now.isBefore(end)) {
      cluster.table.now =
          cluster.table.wakes.values().stream()
              .filter(end::isAfter)
              .min(Comparator.naturalOrder())
              .orElse(end);
      play();
    }
  }

  private long created() {
    return cluster.done.stream().filter("CreateMachine"::equals).count();
  }

  private void renewByHand(String machine) {
    cluster.certificates.put(machine, cluster.table.now.plus(Duration.ofDays(365)));
  }

  private void override(String machine, int daysLeft) {
    String date = cluster.table.now.plus(Duration.ofDays(daysLeft)).toString();
    cluster.machines.get(machine).annotations.put(Labels.CERTIFICATES_EXPIRY, date);
    cluster.publishMachines();
  }

  private void annotate(String key, String value) {
    KubeadmControlPlane next = Mapper.copy(cluster.controlPlane(), KubeadmControlPlane.class);
    Metadata.setAnnotation(next, key, value);
    cluster.table.update(next);
  }

  private String warning() {
    return cluster.controlPlane().getStatus().conditions.stream()
        .filter(condition -> condition.getType().equals(CertificateRenewal.CONDITION))
        .map(condition -> condition.getReason() + ": " + condition.getMessage())
        .findFirst()
        .orElse("");
  }

  private void isReplacedAfter(int days) {
    Instant due = cluster.table.now.plus(Duration.ofDays(days));
    play();
    String old = cluster.machines.keySet().iterator().next();
    cluster.table.now = due.minus(Duration.ofHours(1));
    play();
    assertThat(cluster.machines).containsOnlyKeys(old);
    // It is planned again by itself.
    cluster.table.now = due.minusSeconds(5);
    play();
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(old);
  }

  private static KubeadmControlPlaneSpec.Rollout before(int days) {
    KubeadmControlPlaneSpec.Rollout rollout = new KubeadmControlPlaneSpec.Rollout();
    rollout.before = new KubeadmControlPlaneSpec.RolloutBefore();
    rollout.before.certificatesExpiryDays = days;
    return rollout;
  }

  private void play() {
    new FixedPoint(
            cluster.actors().entrySet().stream()
                .map(actor -> new FixedPoint.Actor(actor.getKey(), actor.getValue()))
                .toList(),
            () -> {},
            5_000)
        .run(1);
  }
}
