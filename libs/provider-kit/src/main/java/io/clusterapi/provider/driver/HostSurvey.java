package io.clusterapi.provider.driver;

import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Parts;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the parts of a host that a lost plane has made, by their mark. It blocks and changes
 * nothing. The host and the parts that it needs stay as they are, since the template may be out of
 * date.
 */
public final class HostSurvey {

  private final Map<String, PartDriver> drivers = new HashMap<>();
  private final PartOwner owner;
  private final Account account;
  private final long now;
  private final Map<String, PartState> parts = new TreeMap<>();

  public HostSurvey(List<PartDriver> drivers, PartOwner owner, Account account, Instant now) {
    drivers.forEach(driver -> this.drivers.put(driver.kind(), driver));
    this.owner = owner;
    this.account = account;
    this.now = now.toEpochMilli();
  }

  /**
   * @param id of the host, as the inventory has it
   * @param desired the parts that the controller wants when it knows these
   */
  public Map<String, PartState> run(String id, Function<Parts, DesiredParts> desired) {
    DesiredParts first = desired.apply(Parts.NONE);
    PartSpec host =
        first.parts().stream()
            .filter(spec -> spec.observed() && !spec.replaceable())
            .findFirst()
            .orElseThrow(() ->
                new Refused(
                    "the backup does not contain the cluster's network. Use a newer backup"));
    require(host, first);
    if (!parts.get(host.key()).id().equalsIgnoreCase(id)) {
      throw new Refused(
          "another instance, %s, has the same ownership tag. Remove the duplicate instance"
              .formatted(parts.get(host.key()).id()));
    }
    for (PartSpec spec : desired.apply(new Parts(parts)).parts()) {
      if (!spec.adopted()
          && !parts.containsKey(spec.key())
          && parts.keySet().containsAll(spec.dependsOn())) {
        find(spec).ifPresent(found -> add(spec, PartOutcome.ready(found, Map.of()), false));
      }
    }
    return parts;
  }

  private void require(PartSpec spec, DesiredParts all) {
    spec.dependsOn().forEach(key -> require(all.part(key).orElseThrow(), all));
    String id =
        find(spec)
            .orElseThrow(() ->
                new Refused(
                    ("the machine template in the backup needs the cloud resource %s, which does not exist in"
                            + " the cluster's cloud account. The backup may be out of date. Use a newer backup")
                        .formatted(spec.key())));
    PartWatchRequest request =
        new PartWatchRequest(
            account,
            spec.kind(),
            owner.uid(),
            spec.key(),
            id,
            PartPhase.READY,
            Map.of(),
            spec.parameters(),
            inputs(spec),
            now,
            owner.mark());
    Map<String, String> attributes = new HashMap<>();
    Inheritance.await(drivers.get(spec.kind()).observe(account, List.of(request)))
        .forEach(seen -> attributes.putAll(seen.attributes()));
    add(spec, PartOutcome.ready(id, attributes), true);
  }

  private Optional<String> find(PartSpec spec) {
    return Inheritance.await(
        drivers.get(spec.kind()).find(PartSurvey.attempt(spec, owner, account, parts)));
  }

  private void add(PartSpec spec, PartOutcome found, boolean asFound) {
    parts.put(spec.key(), PartState.inherited(spec, found, inputs(spec), now).marked(asFound));
  }

  private Map<String, String> inputs(PartSpec spec) {
    return spec.dependsOn().stream()
        .collect(Collectors.toMap(key -> key, key -> parts.get(key).id()));
  }
}
