package io.clusterapi.provider.part;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts that an owner needs.
 *
 * @param parts the parts known so far
 * @param complete whether the list is complete. Some parts cannot be named at first (subnets before
 *     the zones are known); until then, existing parts that are not listed stay.
 */
public record DesiredParts(List<PartSpec> parts, boolean complete) {
  public DesiredParts {
    parts = List.copyOf(parts);
  }

  public static DesiredParts all(List<PartSpec> parts) {
    return new DesiredParts(parts, true);
  }

  public static DesiredParts soFar(List<PartSpec> parts) {
    return new DesiredParts(parts, false);
  }

  public Optional<PartSpec> part(String key) {
    return parts.stream().filter(part -> part.key().equals(key)).findFirst();
  }

  /** The same with one more part. */
  public DesiredParts with(PartSpec part) {
    return new DesiredParts(Stream.concat(parts.stream(), Stream.of(part)).toList(), complete);
  }
}
