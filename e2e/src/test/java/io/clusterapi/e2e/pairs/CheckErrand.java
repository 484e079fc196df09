package io.clusterapi.e2e.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.pairs.Action.Errand;
import io.clusterapi.e2e.stack.CheckedWorkload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/** A WorkloadCheck fails for a while. Then it passes, and paces the remaining replacements. */
final class CheckErrand implements Errand {
  private static final Duration OUTAGE = Duration.ofSeconds(40);

  private final Site site;
  private Instant recovery;
  private boolean beforeUpgrade;

  CheckErrand(Site site) {
    this.site = site;
  }

  @Override
  public boolean advance() throws IOException {
    if (site.deleted || site.changingHands) {
      return site.deleted;
    }
    if (recovery == null) {
      site.applyCheck();
      // Without a class, an edit may overtake a new hold: see docs/guide/rollouts.md.
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
      recovery = Instant.now().plus(OUTAGE);
      beforeUpgrade = site.upgrades == 0;
    }
    // A plane that was restored from an earlier backup lacks the check.
    if (site.find("WorkloadCheck", "deployments").isEmpty()) {
      site.applyCheck();
    }
    if (Instant.now().isBefore(recovery)) {
      assertThat(site.cluster().machines())
          .as("no upgrade starts while the check fails")
          .allMatch(machine ->
              !beforeUpgrade || !machine.at("/spec/version").asText().equals(Site.VERSIONS.get(1)));
      return false;
    }
    if (site.cluster().cluster().map(CheckedWorkload::result).orElse("").startsWith("True")) {
      return true;
    }
    // A restore of etcd removes the Deployment again.
    CheckedWorkload.apply(site.workload(), true);
    return false;
  }
}
