package io.clusterapi.provider.check.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts that a controller would want for an object.
 *
 * @param parts their states, real or assumed
 * @param existing the keys of the parts that the provider has made already
 */
public record Sketch(Site site, List<PartSpec> wanted, Parts parts, Set<String> existing) {
  /** Begins the identifier of a part that does not exist. */
  public static final String ASSUMED = "assumed-";

  /** The parameters of the wanted parts of a kind. */
  public <P> Stream<P> all(String kind, Class<P> type) {
    return wanted.stream().filter(spec -> spec.kind().equals(kind)).map(spec -> read(spec, type));
  }

  /** The parts of a kind that the provider would create. */
  public Stream<PartSpec> created(String kind) {
    return wanted.stream()
        .filter(spec -> spec.kind().equals(kind))
        .filter(spec -> !spec.adopted() && !existing.contains(spec.key()));
  }

  public static <P> P read(PartSpec spec, Class<P> type) {
    try {
      return Mapper.json().readValue(spec.parameters(), type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "cloud resource " + spec.key() + " is not a " + type.getSimpleName(), e);
    }
  }
}
