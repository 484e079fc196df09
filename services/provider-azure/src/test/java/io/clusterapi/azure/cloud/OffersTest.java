package io.clusterapi.azure.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class OffersTest {
  private final AtomicLong nanos = new AtomicLong();
  private final List<String> asked = new ArrayList<>();
  private final Offers offers =
      new Offers(
          (_, location) -> {
            asked.add(location);
            return Uni.createFrom().item(List.of());
          },
          new SteadyClock(Clock.systemUTC(), nanos::get));

  @Test
  void anOfferIsSharedForTenMinutesAndThenDropped() {
    List.of("north", "south", "north").forEach(this::ask);
    nanos.addAndGet(Duration.ofMinutes(10).toNanos());
    ask("north");

    assertThat(asked).containsExactly("north", "south", "north");
    assertThat(offers.countKept()).isEqualTo(1);
  }

  private void ask(String location) {
    offers.of(new Account("subscription", "identity"), location).await().indefinitely();
  }
}
