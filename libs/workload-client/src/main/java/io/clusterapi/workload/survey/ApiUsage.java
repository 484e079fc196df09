package io.clusterapi.workload.survey;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The deprecated APIs that one API server has served since its start.
 *
 * @param startedAt empty if the server does not tell
 * @param apis only those whose removal is planned
 */
public record ApiUsage(Optional<Instant> startedAt, List<Api> apis) {
  /**
   * @param name such as {@code batch/v1beta1 cronjobs}
   * @param removedIn the first minor version without it
   * @param requests the number of finished requests
   * @param watched whether a request is still open
   */
  public record Api(String name, int removedIn, long requests, boolean watched) {}
}
