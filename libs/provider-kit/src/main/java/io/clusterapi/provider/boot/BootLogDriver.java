package io.clusterapi.provider.boot;

import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Makes the readings of {@link BootWatch}. A log that cannot be read counts as a log without a
 * failure, so a missing permission does no harm. Only the redacted failure is stored.
 */
public abstract class BootLogDriver extends LookedUpDriver {
  private static final Logger LOG = Logger.getLogger(BootLogDriver.class);

  /** Reads the log of the host with this identifier; see {@link BootLog#failure}. */
  protected abstract Uni<Optional<BootFailure>> read(PartTry attempt, String hostId);

  @Override
  public final String kind() {
    return BootWatch.KIND;
  }

  @Override
  public final Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(BootWatch.Host.class).id()));
  }

  @Override
  public final Uni<PartOutcome> configure(PartTry attempt, String id) {
    return Uni.createFrom()
        .deferred(() -> read(attempt, id))
        .onFailure()
        .recoverWithItem(problem -> {
          LOG.warnf(
              "The Node of instance %s has not joined in time, and the boot log cannot be"
                  + " read: %s",
              id, problem.getMessage());
          return Optional.empty();
        })
        .map(failure ->
            PartOutcome.ready(
                id,
                failure.map(found -> Map.of(BootWatch.FAILURE, found.message())).orElse(Map.of())));
  }
}
