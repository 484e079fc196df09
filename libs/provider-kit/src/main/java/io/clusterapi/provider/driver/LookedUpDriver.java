package io.clusterapi.provider.driver;

import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/**
 * A kind of part that the provider finds and never creates: an image, a zone, a name that has to
 * resolve. Its deletion does nothing.
 */
public abstract class LookedUpDriver implements PartDriver {
  @Override
  public final Uni<String> create(PartTry attempt) {
    return Uni.createFrom()
        .failure(
            new CloudException(
                new CloudFailure(
                    Category.INVALID,
                    "",
                    "Cloud resources of kind %s must already exist; the provider never creates them"
                        .formatted(kind()),
                    Optional.empty()),
                null));
  }

  /** Ready as soon as it is found. A driver may add attributes. */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.ready(id, Map.of()));
  }

  @Override
  public final Uni<PartOutcome> delete(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.gone());
  }

  @Override
  public boolean isResource() {
    return false;
  }
}
