package io.clusterapi.vsphere.cloud.machine;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.planning.Params;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Observes many virtual machines in one call, by their last known references. A machine whose
 * reference is gone is looked up by instanceUuid, since it may have been registered again.
 */
final class Observation {
  /** Attribute with the name of the machine's ESXi host. */
  static final String HOST_NAME = "hostName";

  private final VSphereCalls calls;
  private final HostNames hosts;

  Observation(VSphereCalls calls) {
    this.calls = calls;
    this.hosts = new HostNames(calls);
  }

  Uni<List<Sighting>> look(Account account, List<PartWatchRequest> parts) {
    List<ManagedObject> known = new ArrayList<>();
    for (PartWatchRequest part : parts) {
      String object = part.attributes().getOrDefault("object", "");
      if (!object.isEmpty()) {
        known.add(new ManagedObject("VirtualMachine", object));
      }
    }
    return described(account, known)
        .flatMap(found -> {
          Uni<Map<String, VirtualMachine>> all = Uni.createFrom().item(found);
          for (PartWatchRequest part : parts) {
            if (!found.containsKey(part.id())) {
              all = all.flatMap(map -> lookUp(account, part.id(), map));
            }
          }
          return all;
        })
        .flatMap(found ->
            hosts
                .of(account, found.values().stream().map(VirtualMachine::host).toList())
                .map(names ->
                    parts.stream().map(part -> judge(part, found.get(part.id()), names)).toList()));
  }

  /** If one object is gone the whole question fails; it is then repeated for each half. */
  private Uni<Map<String, VirtualMachine>> described(Account account, List<ManagedObject> objects) {
    return calls
        .properties(account, objects, VirtualMachine.OBSERVED)
        .map(all -> {
          Map<String, VirtualMachine> found = new HashMap<>();
          all.stream()
              .map(VirtualMachine::new)
              .forEach(machine -> found.put(machine.instanceUuid(), machine));
          return found;
        })
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithUni(_ -> {
          if (objects.size() == 1) {
            return Uni.createFrom().item(new HashMap<>());
          }
          int half = objects.size() / 2;
          return described(account, objects.subList(0, half))
              .flatMap(first ->
                  described(account, objects.subList(half, objects.size()))
                      .map(second -> {
                        first.putAll(second);
                        return first;
                      }));
        });
  }

  private Uni<Map<String, VirtualMachine>> lookUp(
      Account account, String uuid, Map<String, VirtualMachine> found) {
    return calls
        .byInstanceUuid(account, uuid)
        .flatMap(object ->
            object.isEmpty()
                ? Uni.createFrom().item(found)
                : described(account, List.of(object.get()))
                    .map(one -> {
                      found.putAll(one);
                      return found;
                    }));
  }

  private static Sighting judge(
      PartWatchRequest part, VirtualMachine machine, Map<String, String> hostNames) {
    if (machine == null) {
      return part.phase() == PartPhase.READY
          ? new Sighting(
              part.id(),
              Presence.GONE,
              Map.of(),
              false,
              null,
              "Virtual machine %s (%s) was deleted, but not by this provider"
                  .formatted(part.attributes().getOrDefault("name", ""), part.id()))
          : Sighting.of(part.id(), Presence.UNKNOWN, Map.of());
    }
    Sighting seen = onHost(machine.sighting(devices(part)), hostNames.get(machine.host()));
    boolean wentOff = part.phase() == PartPhase.READY && !machine.poweredOn();
    return wentOff
        ? Sighting.drift(
            part.id(),
            seen.attributes(),
            "Virtual machine %s is powered off; the provider will power it on again"
                .formatted(seen.attributes().get("name")))
        : steady(part, seen);
  }

  private static Sighting onHost(Sighting seen, String name) {
    if (name == null) {
      return seen;
    }
    Map<String, String> attributes = new HashMap<>(seen.attributes());
    attributes.put(HOST_NAME, name);
    return Sighting.of(seen.id(), seen.presence(), attributes);
  }

  /** Keeps a ready machine ready while its guest tools restart. */
  private static Sighting steady(PartWatchRequest part, Sighting seen) {
    if (part.phase() != PartPhase.READY || seen.presence() == Presence.READY) {
      return seen;
    }
    Map<String, String> attributes = new HashMap<>(seen.attributes());
    attributes.put("networks", part.attributes().getOrDefault("networks", ""));
    return Sighting.of(part.id(), Presence.READY, attributes);
  }

  private static List<Params.Device> devices(PartWatchRequest part) {
    try {
      return Optional.ofNullable(
              Mapper.json().readValue(part.parameters(), Params.Machine.class).devices())
          .orElse(List.of());
    } catch (JsonProcessingException _) {
      // After an interrupted change the applied parameters are unknown, so the machine is described
      // but not compared.
      return List.of();
    }
  }
}
