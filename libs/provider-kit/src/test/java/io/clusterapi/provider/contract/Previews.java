package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.service.DeletionPreview;
import io.clusterapi.simulator.cloud.LateReads;
import io.clusterapi.simulator.cloud.Ledger;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.PreviewComparison;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Previews the deletion of a run's cluster, and compares it with the ledger. */
public final class Previews {
  private Previews() {}

  /** Adds the fixture's optional permissions to the provider's policy. */
  public static void grantOptionalRights(ProviderRun run) {
    run.steps.grantOptionalRights();
  }

  public static DeletionPreview take(ProviderRun run) {
    run.during(LateReads.LAG);
    return run.steps.take(run.process::preview);
  }

  public static List<String> ids(List<DeletionPreview.Entry> entries) {
    return entries.stream().map(DeletionPreview.Entry::id).toList();
  }

  /** Deletes the machines and the cluster. What the ledger records must equal the preview. */
  public static DeletionPreview deleteAsPreviewed(ProviderRun run) {
    return deleteAsPreviewed(run, () -> {});
  }

  static DeletionPreview deleteAsPreviewed(ProviderRun run, Runnable deletePools) {
    Ledger ledger = run.surroundings().simulator().ledger();
    DeletionPreview preview = take(run);
    PreviewComparison comparison = new PreviewComparison(ledger.live(), ids(preview.parts()));

    deletePools.run();
    run.machines().forEach(run::deprovision);
    run.until("the machines are gone", () -> run.machines().isEmpty());
    run.deleteCluster();
    run.until("the cluster is gone", run::gone);

    assertThat(comparison.destroyedUnannounced(ledger.live()))
        .as("destroyed, but not in %s", preview)
        .isEmpty();
    assertThat(comparison.announcedButLeft(ledger.live())).as("in the preview, but left").isEmpty();
    return preview;
  }

  static void withPlantedResources(ProviderFixture fixture) {
    try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
      ProviderRun run = ProviderRun.of(fixture, cloud, fixture.declared());
      grantOptionalRights(run);
      run.create();
      ProviderFixture.Planted planted = fixture.plant(run);
      run.during(Duration.ofSeconds(30));

      DeletionPreview preview = deleteAsPreviewed(run);

      assertThat(preview.gaps()).noneMatch(gap -> gap.contains("could not be listed"));
      assertThat(ids(preview.parts())).isNotEmpty().containsAll(planted.destroyed());
      assertThat(ids(preview.remaining())).containsExactlyInAnyOrderElementsOf(planted.remaining());
      assertThat(run.surroundings().judge().left())
          .map(LedgerEntry::id)
          .containsExactlyInAnyOrderElementsOf(
              Stream.concat(planted.remaining().stream(), planted.unrelated().stream()).toList());
    }
  }
}
