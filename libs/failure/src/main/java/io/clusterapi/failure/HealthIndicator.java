package io.clusterapi.failure;

import java.util.Optional;

/**
 * A job without which a service is not healthy. The service's health check asks each bean of this
 * type. No object of a tenant may put such a job into trouble.
 */
public interface HealthIndicator {
  /**
   * Why a job is not done.
   *
   * @param job one word for the job, such as {@code database}
   * @param text sentences with the cause and the remedy. Anybody may read them, so they name no
   *     object, path or address
   */
  record Trouble(String job, String text) {}

  /** Empty while the job is done. It answers from memory or from a local file. */
  Optional<Trouble> trouble();

  /** Whether changes wait while this job is in trouble. Their writers then get a warning. */
  default boolean delaysChanges() {
    return false;
  }
}
