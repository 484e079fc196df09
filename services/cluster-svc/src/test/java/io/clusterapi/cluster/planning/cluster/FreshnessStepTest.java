package io.clusterapi.cluster.planning.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterFreshness;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.ImageReport;
import io.clusterapi.rollout.ImageReport.Image;
import io.clusterapi.rollout.ImageReport.Lookup;
import io.clusterapi.rollout.ImageReport.Presence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FreshnessStepTest {
  private static final Image MAY = image("may", "2026-05-01T00:00:00Z", true);
  private static final Image JUNE = image("june", "2026-06-01T00:00:00Z", true);

  private final ClusterWorld world = new ClusterWorld();

  @BeforeEach
  void createCluster() {
    world.create();
    world.infrastructure(true, "lb");
    world.controlPlane(true, true);
    world.cluster.publish(
        ControlPlaneObserved.newBuilder(
                world.cluster.view(ControlPlaneObserved.class).orElseThrow())
            .setVersion("v1.35.3")
            .build());
    reportWorkers("v1.35.3", "2026-07-01T00:00:00Z");
  }

  @Test
  void theLowestVersionDecidesTheEndOfLife() {
    assertThat(freshness().endOfLife).isEqualTo("2027-02-28T00:00:00Z");

    reportWorkers("v1.34.10", "2026-07-01T00:00:00Z");
    assertThat(freshness().version).isEqualTo("v1.34.10");
    assertThat(freshness().endOfLife).isEqualTo("2026-10-27T00:00:00Z");
    assertThat(freshness().oldestMachine.name).isEqualTo("w-0");
  }

  @Test
  void theOldestImageInUseCounts() {
    reportImages(
        lookup(Presence.Exists, JUNE),
        lookup(Presence.Exists, MAY, image("unused", "2026-01-01T00:00:00Z", false)));

    assertThat(freshness().oldestImage.name).isEqualTo("may");
    assertThat(freshness().imagesExist).isTrue();
  }

  @Test
  void oneImageOfUnknownAgeMakesTheAgeUnknown() {
    reportImages(lookup(Presence.Exists, JUNE, new Image("other", null, Presence.Exists, true)));
    assertThat(freshness().oldestImage).isNull();

    reportImages(lookup(Presence.Exists, JUNE));
    reportWorkers("v1.35.3", "2026-05-31T00:00:00Z");
    assertThat(freshness().oldestImage).as("the Machine is older than the image").isNull();
  }

  @Test
  void imagesExistOnlyIfEveryLookupSaysSo() {
    assertThat(freshness().imagesExist).isNull();

    reportImages(lookup(Presence.Exists, MAY), lookup(Presence.Unknown));
    assertThat(freshness().imagesExist).isNull();

    reportImages(lookup(Presence.Unknown), lookup(Presence.Missing));
    assertThat(freshness().imagesExist).isFalse();
    assertThat(freshness().imageMessage).isEqualTo("Missing. This affects AWSMachineTemplate md.");
  }

  @Test
  void aPausedClusterDoesNotClaimThatItsImagesExist() {
    reportImages(lookup(Presence.Exists, MAY));
    Cluster cluster = world.cluster();
    cluster.getSpec().paused = true;
    world.cluster.put(cluster);

    assertThat(freshness().imagesExist).isNull();
    assertThat(freshness().imageMessage).contains("paused");
  }

  @Test
  void thePassageOfTimeChangesNothing() {
    reportImages(lookup(Presence.Exists, MAY));
    String before = Mapper.json().valueToTree(freshness()).toString();
    world.cluster.advance(Duration.ofDays(1000));

    assertThat(Mapper.json().valueToTree(freshness()).toString()).isEqualTo(before);
  }

  private ClusterFreshness freshness() {
    world.reconcile();
    return world.cluster().getStatus().freshness;
  }

  private void reportWorkers(String version, String oldest) {
    world.workers(DeletionStage.NONE, 1);
    WorkersObserved workers =
        WorkersObserved.newBuilder(world.cluster.view(WorkersObserved.class).orElseThrow())
            .setVersions(Map.of(version, 1))
            .build();
    workers.getMeta().setAnnotations(Map.of(ClusterFreshness.OLDEST_MACHINE, oldest + " w-0"));
    world.cluster.publish(workers);
  }

  private void reportImages(Lookup... lookups) {
    InfraClusterObserved infra =
        InfraClusterObserved.newBuilder(
                world.cluster.view(InfraClusterObserved.class).orElseThrow())
            .build();
    String report = Mapper.json().valueToTree(new ImageReport(List.of(lookups))).toString();
    infra.getMeta().setAnnotations(Map.of(RolloutAnnotations.IMAGES, report));
    world.cluster.publish(infra);
  }

  private static Lookup lookup(Presence repair, Image... images) {
    String message = repair == Presence.Exists ? null : repair.name();
    return new Lookup(
        "key", true, List.of(images), repair, message, List.of("AWSMachineTemplate md"));
  }

  private static Image image(String name, String created, boolean inUse) {
    return new Image(name, Instant.parse(created), Presence.Exists, inUse);
  }
}
