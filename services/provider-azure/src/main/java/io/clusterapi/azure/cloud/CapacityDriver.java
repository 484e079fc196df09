package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.OfferedSize;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Looks up the resources of a size. A size that is not offered has no attributes. */
final class CapacityDriver extends LookedUpDriver {
  private final Offers offers;

  CapacityDriver(Offers offers) {
    this.offers = offers;
  }

  @Override
  public String kind() {
    return Capacity.KIND;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(Capacity.Size.class).name()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String name) {
    return offers
        .of(attempt.account(), attempt.parameters(Capacity.Size.class).region())
        .map(offer ->
            Optional.ofNullable(offer.sizes().get(name.toLowerCase(Locale.ROOT)))
                .filter(size -> size.cpus() > 0))
        .map(size ->
            PartOutcome.ready(
                name, size.map(found -> capacity(found).attributes()).orElse(Map.of())));
  }

  private static Capacity capacity(OfferedSize size) {
    return new Capacity(
        (int) size.cpus(), Math.round(size.memoryGb() * 1024), 0, size.arm() ? "arm64" : "amd64");
  }
}
