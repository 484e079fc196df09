package io.clusterapi.aws.planning.check;

import java.util.List;
import java.util.Optional;

/**
 * One of EC2's quotas of vCPUs. No call tells the quota of an instance type.
 *
 * @param code its identifier in Service Quotas
 * @param name for people
 */
public record CpuQuota(String code, String name) {
  /**
   * @param series matches the letters with which the names of its types begin
   * @param spot null if the family has no Spot Instances
   */
  private record Family(String name, String series, String onDemand, String spot) {}

  private static final List<Family> FAMILIES =
      List.of(
          new Family("standard", "[acdhimrtz]|im|is", "L-1216C47A", "L-34B43A08"),
          new Family("DL", "dl", "L-6E869C2A", "L-85EED4F7"),
          new Family("F", "f", "L-74FC7D96", "L-88CF9481"),
          new Family("G and VT", "g|gr|vt", "L-DB2E81BA", "L-3819A6DF"),
          new Family("HPC", "hpc", "L-F7808C92", null),
          new Family("High Memory", "u", "L-43DA4232", null),
          new Family("Inf", "inf", "L-1945791B", "L-B5D1601B"),
          new Family("P", "p", "L-417A185B", "L-7212CCBC"),
          new Family("Trn", "trn", "L-2C3B7624", "L-6B0D517C"),
          new Family("X", "x", "L-7295265B", "L-E3A00192"));

  /** Empty for a family that the table lacks. */
  public static Optional<CpuQuota> of(String type, boolean spot) {
    String series = type.replaceFirst("[^a-z].*", "");
    return FAMILIES.stream()
        .filter(family -> series.matches(family.series()) && (!spot || family.spot() != null))
        .findFirst()
        .map(family ->
            new CpuQuota(
                spot ? family.spot() : family.onDemand(),
                "vCPUs for %s %s instances".formatted(family.name(), spot ? "Spot" : "On-Demand")));
  }
}
