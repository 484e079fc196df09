package io.clusterapi.machine.planning.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.bootstrap.PoolToken;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance that starts with an expired join token never becomes a Node. */
class PoolTokenTest {
  private static final Duration LIFE = Duration.ofHours(2);

  private final PoolWorld pool = new PoolWorld(2);

  @BeforeEach
  void start() {
    renew("data-0", "first");
    pool.settle();
  }

  @ParameterizedTest
  @ValueSource(ints = {115, 120, 10_000})
  void scalingUpWaitsForANewToken(int minutesOfOutage) {
    pool.world.cluster.advance(Duration.ofMinutes(minutesOfOutage));
    pool.edit(edited -> edited.getSpec().replicas = 3);
    pool.settle();
    assertThat(pool.started).isEqualTo(2);
    assertThat(pool.condition("ScalingUp").getMessage()).contains("bootstrap token has expired");

    renew("data-1", "first");
    pool.settle();

    assertThat(pool.instances).hasSize(3);
    assertThat(pool.request().getLaunch().getDataSecretName()).isEqualTo("data-1");
  }

  @Test
  void aReplacementWaitsForANewToken() {
    pool.report.setMaxSurge(1);
    pool.world.cluster.advance(LIFE);
    pool.render("data-0", "second");
    pool.settle();
    assertThat(pool.instances).containsOnlyKeys("aws:///i0", "aws:///i1");

    renew("data-1", "second");
    pool.settle();

    assertThat(pool.instances).containsOnlyKeys("aws:///i2", "aws:///i3");
  }

  @Test
  void scalingDownNeedsNoToken() {
    pool.world.cluster.advance(LIFE);
    pool.edit(edited -> edited.getSpec().replicas = 1);
    pool.settle();

    assertThat(pool.instances).hasSize(1);
  }

  @Test
  void theExpiryOfEarlierDataIsIgnored() {
    pool.world.cluster.advance(LIFE);
    pool.render("data-of-release-0-7", "first");
    pool.edit(edited -> edited.getSpec().replicas = 3);
    pool.settle();

    assertThat(pool.instances).hasSize(3);
  }

  private void renew(String secret, String revision) {
    pool.render(secret, revision);
    pool.token = new PoolToken(secret, pool.world.cluster.now().plus(LIFE));
  }
}
