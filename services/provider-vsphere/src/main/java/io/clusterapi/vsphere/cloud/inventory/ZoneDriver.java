package io.clusterapi.vsphere.cloud.inventory;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.planning.DeploymentZones;
import io.clusterapi.vsphere.planning.Params;
import io.clusterapi.vsphere.planning.PartKinds;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks a deployment zone repeatedly. A zone becomes ready once somebody has corrected it, and
 * stops being offered when it loses its tag. Until it is correct the part is pending.
 */
public final class ZoneDriver extends LookedUpDriver {
  private final VSphereCalls calls;
  private final Inventory inventory;

  public ZoneDriver(VSphereCalls calls, Clock clock) {
    this.calls = calls;
    this.inventory = new Inventory(calls, clock);
  }

  @Override
  public String kind() {
    return PartKinds.ZONE;
  }

  /** The zone's name is the identifier, since no single object of vCenter stands for a zone. */
  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(Params.Zone.class).name()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return check(attempt.account(), attempt.parameters(Params.Zone.class))
        .map(seen ->
            seen.presence() == Presence.READY
                ? PartOutcome.ready(id, seen.attributes())
                : PartOutcome.pending(id, seen.attributes()));
  }

  private Uni<Sighting> check(Account account, Params.Zone zone) {
    ZoneCheck check = new ZoneCheck(calls, inventory, account, zone);
    return check
        .run()
        .flatMap(problem -> check.members().map(hosts -> sighting(zone, problem, hosts)));
  }

  private static Sighting sighting(
      Params.Zone zone, Optional<ZoneCheck.Problem> problem, List<ManagedObject> hosts) {
    return Sighting.of(
        zone.name(),
        problem.isEmpty() ? Presence.READY : Presence.PENDING,
        Map.of(
            DeploymentZones.PROBLEM, problem.map(ZoneCheck.Problem::reason).orElse(""),
            DeploymentZones.PROBLEM_TEXT, problem.map(ZoneCheck.Problem::message).orElse(""),
            DeploymentZones.HOSTS,
                String.join(",", hosts.stream().map(ManagedObject::id).sorted().toList())));
  }

  /** Administrators add and remove hosts. */
  @Override
  public Set<String> incidentalAttributes() {
    return Set.of(DeploymentZones.HOSTS);
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    Uni<List<Sighting>> all = Uni.createFrom().item(new ArrayList<>());
    for (PartWatchRequest part : parts) {
      all = all.call(seen -> check(account, zone(part)).invoke(seen::add));
    }
    return all;
  }

  private static Params.Zone zone(PartWatchRequest part) {
    try {
      return Mapper.json().readValue(part.parameters(), Params.Zone.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the stored parameters of a zone are unreadable", e);
    }
  }
}
