package io.clusterapi.cluster.history;

import io.clusterapi.http.protocol.ApiFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The part of a name's history that readers may see now. Its refusals say what is kept.
 *
 * @param since the earliest moment
 * @param clusters the clusters of this name, oldest first
 * @param newestId the id of the last entry that has arrived; 0 without one
 */
public record KeptHistory(
    String namespace,
    String name,
    Retention retention,
    Instant now,
    Instant since,
    List<Lifetime> clusters,
    long newestId) {

  /** The clock of a client or of another service may be ahead by this much. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

  /** Hides the entries that are too old but not deleted yet. */
  public KeptHistory {
    Instant earliest = Times.later(since, retention.cutoff(now));
    since = earliest;
    clusters =
        clusters.stream()
            .filter(cluster -> !cluster.endedBefore(earliest))
            .sorted(Comparator.comparing(Lifetime::createdAt))
            .toList();
  }

  /**
   * Finds a cluster by its UID, or the newest for an empty UID.
   *
   * @throws ApiFailure 404 if the history has no such cluster
   */
  public Lifetime findCluster(String uid) {
    checkExists();
    if (uid.isEmpty()) {
      return clusters.getLast();
    }
    return clusters.stream()
        .filter(cluster -> cluster.uid().equals(uid))
        .findFirst()
        .orElseThrow(() ->
            ApiFailure.of(
                404,
                "NotFound",
                "the history of cluster %s/%s has no Cluster with uid \"%s\"; the known uids are %s"
                    .formatted(
                        namespace,
                        name,
                        uid,
                        clusters.stream().map(Lifetime::uid).collect(Collectors.joining(", ")))));
  }

  public Optional<Lifetime> findClusterAt(Instant at) {
    return clusters.stream().filter(cluster -> cluster.includes(at)).reduce((_, newer) -> newer);
  }

  public Span spanOf(Lifetime cluster) {
    int index = clusters.indexOf(cluster);
    Instant previousEnd = index == 0 ? Instant.EPOCH : endOf(index - 1);
    return index == clusters.size() - 1
        ? new Span(previousEnd, cluster.createdAt(), Span.NEVER, Span.NEVER)
        : new Span(
            previousEnd, cluster.createdAt(), endOf(index), clusters.get(index + 1).createdAt());
  }

  /** Kafka may have dropped the record of a deletion during a long outage of cluster-svc. */
  private Instant endOf(int index) {
    Instant deletedAt = clusters.get(index).deletedAt();
    return deletedAt == null ? clusters.get(index + 1).createdAt().minusMillis(1) : deletedAt;
  }

  /**
   * Reads a parameter that names a kept moment.
   *
   * @throws ApiFailure 400 for a wrong or future time, 404 without a history, 410 for a time that
   *     is not kept
   */
  public Instant parseMoment(String parameter, String text) {
    checkExists();
    Instant at =
        Times.parse(text, now)
            .orElseThrow(() ->
                ApiFailure.badRequest(
                    "%s: expected a time such as %s or an age such as 1h30m, found \"%s\"; %s"
                        .formatted(parameter, Times.format(since), text, describe())));
    if (at.isAfter(now.plus(CLOCK_SKEW))) {
      throw ApiFailure.badRequest(
          "%s: %s is in the future; %s".formatted(parameter, Times.format(at), describe()));
    }
    if (at.isBefore(since)) {
      throw ApiFailure.expired(
          "%s: %s is too early; %s".formatted(parameter, Times.format(at), describe()));
    }
    return at;
  }

  private void checkExists() {
    if (clusters.isEmpty()) {
      throw ApiFailure.of(
          404,
          "NotFound",
          "cluster %s/%s has no history: no cluster of this name existed here in the last %s"
              .formatted(namespace, name, Times.format(retention.age())));
    }
  }

  private String describe() {
    return ("the history of cluster %s/%s covers the time from %s until now (%s); history is limited"
            + " to an age of %s and a size of %d KiB")
        .formatted(
            namespace,
            name,
            Times.format(since),
            Times.format(now),
            Times.format(retention.age()),
            retention.maxBytes() >> 10);
  }
}
