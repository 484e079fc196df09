package io.clusterapi.e2e.pairs;

import static io.clusterapi.e2e.pairs.Site.NAMESPACE;
import static io.clusterapi.e2e.pairs.Site.OPERATIONS;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Approves the replacement of Machines that have outlived their maximum age. */
final class AgeErrand implements Action.Errand {
  private static final Duration AGE = Duration.ofDays(1);

  private final Site site;

  AgeErrand(Site site) {
    this.site = site;
  }

  /** The day passes before the story, because it would end the deadlines of the other actions. */
  static void prepare(Site site) throws InterruptedException {
    site.demandApproval();
    site.patch(OPERATIONS, "RolloutPolicy", "spec: {maxMachineAge: 1d}");
    site.cluster().await("a maximum age", () -> findRefresh(site).isPresent());
    Simulation.current().scheduler().jump(AGE);
    site.cluster()
        .await("old Machines", () -> findRefresh(site).map(MachineRefresh::change).isPresent());
  }

  @Override
  public boolean advance() {
    if (site.deleted || site.changingHands) {
      return site.deleted;
    }
    site.find("RolloutPolicy", "fleet")
        .map(policy -> policy.at("/status/stages/0"))
        .filter(stage ->
            stage.path("message").asText().contains("because of their age or image")
                && stage.has("changeToApprove"))
        .ifPresent(this::approve);
    Instant limit = Instant.now().minus(AGE);
    return findRefresh(site).filter(MachineRefresh.IDLE::equals).isPresent()
        && site.cluster().machines().stream()
            .allMatch(machine ->
                Instant.parse(machine.at("/metadata/creationTimestamp").asText()).isAfter(limit));
  }

  private void approve(JsonNode stage) {
    site.api()
        .patch(
            OPERATIONS,
            "RolloutPolicy",
            NAMESPACE,
            "fleet",
            yaml(
                "metadata: {annotations: {%sall: %s}}"
                    .formatted(RolloutControls.APPROVE, stage.get("changeToApprove"))));
  }

  private static Optional<MachineRefresh> findRefresh(Site site) {
    return site.cluster()
        .cluster()
        .flatMap(cluster ->
            ClusterRollout.of(
                Mapper.fromTree(cluster, Cluster.class).getMetadata().getAnnotations()))
        .map(ClusterRollout::refresh);
  }
}
