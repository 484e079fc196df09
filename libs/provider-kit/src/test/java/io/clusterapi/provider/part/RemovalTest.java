package io.clusterapi.provider.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.planning.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The provider deletes everything of a deleted owner, whatever the cloud answers. */
class RemovalTest {
  private final Random random = new Random(7);
  private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final PretendCloud cloud = new PretendCloud(random, clock);
  private final PretendOwner owner =
      new PretendOwner(
          cloud,
          clock,
          random,
          DesiredParts.all(
              List.of(PartSpec.of("host", "TOKEN", Map.of("size", 1)).watched().irreplaceable())));

  RemovalTest() {
    cloud.faulty = false;
  }

  @Test
  void aHostDeletedBeforeTheCloudShowsItIsNotLeaked() {
    cloud.lag = 5_000;
    owner.plan();
    owner.runOne(false);
    owner.plan();
    assertThat(cloud.live()).hasSize(1);

    owner.deleting = true;
    goOn(Duration.ofSeconds(30));
    assertThat(owner.last.parts().empty()).isTrue();
    assertThat(cloud.live()).isEmpty();
  }

  @Test
  void theWaitForAHostThatTheCloudDoesNotShowIsNoFailedDeletion() {
    cloud.lag = 5_000;
    owner.plan();
    owner.runOne(false);
    owner.plan();

    owner.deleting = true;
    goOn(Duration.ofSeconds(2));

    assertThat(owner.last.parts().empty()).isFalse();
    assertThat(owner.last.blockers()).isEmpty();
  }

  @Test
  void aFailedDeletionIsRequestedAgain() {
    goOn(Duration.ofSeconds(10));
    cloud.nextRemovalBreaks = true;

    owner.deleting = true;
    goOn(Duration.ofMinutes(1));
    assertThat(owner.last.blockers()).contains("pretended failure");
    goOn(Duration.ofMinutes(3));
    assertThat(cloud.live()).isEmpty();
    assertThat(owner.last.parts().empty()).isTrue();
  }

  /** The Secret of an identity temporarily held the keys of another account. */
  @Test
  void aTemporarilyHiddenHostIsDeletedWithItsOwner() {
    PartSpec disk = PartSpec.of("disk", "TOKEN", Map.of()).dependsOn("host").watched();
    owner.desired =
        DesiredParts.all(List.of(owner.desired.parts().getFirst(), disk.irreplaceable()));
    goOn(Duration.ofMinutes(11));
    cloud.hidden = true;
    goOn(Duration.ofSeconds(5));
    assertThat(owner.last.parts().part("host").orElseThrow().phase()).isEqualTo(PartPhase.ABSENT);
    cloud.hidden = false;

    owner.deleting = true;
    goOn(Duration.ofSeconds(30));
    assertThat(cloud.live()).isEmpty();
    assertThat(owner.last.parts().empty()).isTrue();
  }

  private void goOn(Duration time) {
    for (long passed = 0; passed < time.toMillis(); passed += 500) {
      owner.plan();
      owner.runOne(false);
      owner.look();
      clock.advance(Duration.ofMillis(500));
    }
    owner.plan();
  }
}
