package io.clusterapi.provider.check;

import io.clusterapi.provider.driver.CloudException;
import io.smallrye.mutiny.Uni;
import java.time.Duration;

/** A read that only adds detail to a finding. Its failure or delay must not hide that finding. */
public final class OptionalRead {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  private OptionalRead() {}

  public static <T> Uni<T> orElse(Uni<T> read, T fallback) {
    return read.onFailure(CloudException.class)
        .recoverWithItem(fallback)
        .ifNoItem()
        .after(TIME_LIMIT)
        .recoverWithItem(fallback);
  }
}
