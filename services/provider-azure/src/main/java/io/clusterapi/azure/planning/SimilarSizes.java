package io.clusterapi.azure.planning;

import io.clusterapi.provider.check.planning.Alternatives;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds VM sizes that a subscription can use in place of another. */
public final class SimilarSizes {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,4}");

  private SimilarSizes() {}

  /** The most similar size comes first. Upstream's images need a size that boots generation 1. */
  public static Stream<OfferedSize> to(String name, Map<String, OfferedSize> offer) {
    OfferedSize known = offer.get(name.toLowerCase(Locale.ROOT));
    double cpus = known == null ? cpusInName(name) : known.cpus();
    boolean arm = known != null && known.arm();
    return offer.values().stream()
        .filter(size -> size.allowed() && size.arm() == arm && !size.name().equalsIgnoreCase(name))
        .filter(size ->
            size.cpus() >= OfferedSize.LEAST_CPUS && size.memoryGb() >= OfferedSize.LEAST_MEMORY_GB)
        .filter(size -> !SizeSeries.isRestricted(size.name()))
        .sorted(
            Comparator.<OfferedSize>comparingDouble(size -> Math.abs(size.cpus() - cpus))
                .thenComparing(size -> !size.boots("V1", ""))
                .thenComparing(OfferedSize::name, Alternatives.nearestTo(name)));
  }

  /** Only the sizes that also have the zone and the capabilities. */
  public static Stream<OfferedSize> to(Params.Size wanted, Map<String, OfferedSize> offer) {
    return to(wanted.size(), offer)
        .filter(size -> wanted.zone().isEmpty() || size.zones().contains(wanted.zone()))
        .filter(size ->
            wanted.needs().keySet().stream().allMatch(need -> size.can(need, wanted.zone())));
  }

  private static int cpusInName(String name) {
    return NUMBER
        .matcher(name)
        .results()
        .findFirst()
        .map(number -> Integer.parseInt(number.group()))
        .orElse(0);
  }
}
