package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.Params;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/** Looks up the availability zones of a region: those that offer any virtual machine size. */
final class ZonesDriver extends LookedUpDriver {
  private static final String NONE = "none";
  private final Offers offers;

  ZonesDriver(Offers offers) {
    this.offers = offers;
  }

  @Override
  public String kind() {
    return PartKeys.ZONES;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String location = attempt.parameters(Params.Zones.class).location();
    return offers
        .of(attempt.account(), location)
        .map(offer ->
            offer.sizes().isEmpty()
                ? Optional.empty()
                : Optional.of(offer.zones().isEmpty() ? NONE : String.join(",", offer.zones())));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.ready(id, Map.of("zones", id.equals(NONE) ? "" : id)));
  }
}
