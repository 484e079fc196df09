package io.clusterapi.provider.driver;

import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A kind of part that the cloud describes for many identifiers in one call. */
public abstract class DescribedDriver implements PartDriver {
  /**
   * The cloud's descriptions by identifier, without those that it does not know. Use a filter where
   * the cloud has one: with a list of identifiers, one that is gone would fail the whole batch.
   */
  protected Uni<Map<String, Sighting>> describe(Account account, List<String> ids) {
    return Uni.createFrom().item(Map.of());
  }

  @Override
  public final Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    List<String> ids = parts.stream().map(PartWatchRequest::id).distinct().toList();
    return describe(account, ids)
        .map(found -> {
          List<Sighting> sightings = new ArrayList<>();
          for (PartWatchRequest part : parts) {
            Sighting seen = found.get(part.id());
            sightings.add(
                seen == null
                    ? Sighting.of(part.id(), Presence.UNKNOWN, Map.of())
                    : judge(part, seen));
          }
          return sightings;
        });
  }

  /** Compares the description with what was applied. */
  protected Sighting judge(PartWatchRequest part, Sighting seen) {
    return seen;
  }

  /** For a part that exists and has no states of its own. */
  protected static Map<String, Sighting> ready(List<String> ids) {
    Map<String, Sighting> found = new HashMap<>();
    ids.forEach(id -> found.put(id, Sighting.of(id, Presence.READY, Map.of())));
    return found;
  }
}
