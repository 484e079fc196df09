package io.clusterapi.azure.cloud.power;

import io.clusterapi.azure.planning.PowerState;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Reads the {@link PowerState} of virtual machines whose Nodes are silent. */
public final class PowerStateDriver extends LookedUpDriver {
  private final BiFunction<Account, String, Uni<String>> states;

  /**
   * @param states gives the power state of the virtual machine with an identifier
   */
  public PowerStateDriver(BiFunction<Account, String, Uni<String>> states) {
    this.states = states;
  }

  @Override
  public String kind() {
    return PowerState.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(PowerState.Machine.class).id()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return read(attempt.account(), id).map(state -> PartOutcome.ready(id, state));
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUniAndConcatenate(part ->
            read(account, part.id())
                .map(state -> Sighting.of(part.id(), Sighting.Presence.READY, state)))
        .collect()
        .asList();
  }

  /** All Nodes of a cluster fall silent when its API server does. */
  @Override
  public int intervalsPerObservation() {
    return 5;
  }

  @Override
  public Set<String> incidentalAttributes() {
    return Set.of(PowerState.NAME);
  }

  private Uni<Map<String, String>> read(Account account, String machine) {
    return states.apply(account, machine).map(state -> Map.of(PowerState.NAME, state));
  }
}
