package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.OfferedSize;
import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * The virtual machine sizes and zones of a region. Azure's answer has megabytes and takes ten times
 * as much memory while it is read. So all machines made at the same time share one request, and
 * only the needed values are kept.
 */
final class Offers {
  private static final Duration KEPT = Duration.ofMinutes(10);
  private static final int MOST_REGIONS = 100;

  /**
   * The zones and sizes that a subscription may use in a region.
   *
   * @param zones zones in which it may use any size at all
   * @param sizes the sizes by their names in lower case
   * @param faultDomains the most that an availability set may have; empty if Azure does not say
   */
  record Offer(Set<String> zones, Map<String, OfferedSize> sizes, String faultDomains) {}

  private record Region(Account account, String location) {}

  /** The offer of one region, requested on first use. */
  private static final class Held {
    private final Instant end;
    private volatile Uni<Offer> offer;

    Held(Uni<Offer> asked, Instant end) {
      this.end = end;
      this.offer = asked.invoke(this::came).plug(SharedAnswer::of);
    }

    // Replaces the request, which still refers to the whole answer.
    private void came(Offer read) {
      offer = Uni.createFrom().item(read);
    }
  }

  private final BiFunction<Account, String, Uni<List<ObjectNode>>> listSizes;
  private final SteadyClock clock;
  private final Map<Region, Held> regions = new Recent<>(MOST_REGIONS);

  Offers(BiFunction<Account, String, Uni<List<ObjectNode>>> listSizes, SteadyClock clock) {
    this.listSizes = listSizes;
    this.clock = clock;
  }

  Uni<Offer> of(Account account, String location) {
    Region region = new Region(account, location);
    Held held = held(region);
    return held.offer.onFailure().invoke(_ -> forget(region, held));
  }

  private synchronized Held held(Region region) {
    Instant now = clock.instant();
    // Each cluster may have an identity of its own, whose offer nobody asks for again.
    regions.values().removeIf(held -> !now.isBefore(held.end));
    Held known = regions.get(region);
    if (known != null) {
      return known;
    }
    Held asked =
        new Held(
            listSizes
                .apply(region.account(), region.location())
                .map(all -> read(all, region.location())),
            now.plus(KEPT));
    regions.put(region, asked);
    return asked;
  }

  synchronized int countKept() {
    return regions.size();
  }

  private synchronized void forget(Region region, Held failed) {
    regions.remove(region, failed);
  }

  private static Offer read(List<ObjectNode> all, String location) {
    Set<String> zones = new TreeSet<>();
    Map<String, OfferedSize> sizes = new HashMap<>();
    String faultDomains = "";
    for (ObjectNode one : all) {
      if (one.path("resourceType").asText().equals("virtualMachines")) {
        OfferedSize size = OfferedSize.read(one, location);
        zones.addAll(size.zones());
        sizes.put(one.path("name").asText().toLowerCase(Locale.ROOT), size);
      } else if (one.path("name").asText().equals("Aligned")) {
        faultDomains = OfferedSize.value(one, "MaximumPlatformFaultDomainCount");
      }
    }
    return new Offer(zones, sizes, faultDomains);
  }
}
