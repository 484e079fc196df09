package io.clusterapi.model.order;

import io.clusterapi.model.operations.Progress;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/**
 * Decides whether an order may begin. An order asks for one act on one Cluster, and follows four
 * rules:
 *
 * <ol>
 *   <li>It is bound to its Cluster's UID, and spares a later Cluster of the same name.
 *   <li>It runs once, even if a tool creates it again.
 *   <li>A refusal is final. Its planner never checks the order again.
 *   <li>An order from a file is held until a person releases it ({@link Orders#hold}).
 * </ol>
 *
 * @param clusterUID null while the order is not bound
 */
public record Order(HasMetadata object, String clusterName, String clusterUID) {
  /** An object of the same apply, or a record on its way through Kafka, arrives in this time. */
  public static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The Cluster that has the order's {@code clusterName} now. */
  public record Target(String uid, boolean deleting) {}

  /**
   * Why an order does not begin.
   *
   * @param isFinal whether the order is refused; otherwise it waits
   * @param until when the wait turns into a refusal
   */
  public record Objection(Progress progress, boolean isFinal, Optional<Instant> until) {
    public static Objection refusal(Progress problem) {
      return new Objection(problem, true, Optional.empty());
    }
  }

  /** Empty if the order has its Cluster and is not held. */
  public Optional<Objection> check(Optional<Target> cluster, Instant now) {
    // The record of a deleted namesake may still stand in the place of the order's Cluster.
    boolean mayArrive =
        cluster.map(found -> found.deleting() && !found.uid().equals(clusterUID)).orElse(true);
    return findLoss(cluster)
        .map(loss -> mayArrive ? await(loss, now) : Objection.refusal(loss))
        .or(() -> findHold().map(hold -> new Objection(hold, false, Optional.empty())));
  }

  /** Why the order has no Cluster to work on. This also ends an order that has begun. */
  public Optional<Progress> findLoss(Optional<Target> cluster) {
    if (cluster.isEmpty() || cluster.get().deleting()) {
      return Optional.of(
          Progress.stalled(
              "ClusterNotFound",
              "spec.clusterName: Cluster " + clusterName + " does not exist or is being deleted"));
    }
    return cluster
        .filter(found -> clusterUID != null && !clusterUID.equals(found.uid()))
        .map(found ->
            Progress.stalled(
                "WrongCluster",
                ("spec.clusterUID: does not match Cluster %s, which has the UID %s; use that UID if you"
                        + " mean this Cluster")
                    .formatted(clusterName, found.uid())));
  }

  /** The state of a held order, with the ways to release and to drop it. */
  public Optional<Progress> findHold() {
    if (!Orders.isHeld(object)) {
      return Optional.empty();
    }
    return Optional.of(
        Progress.stalled(
            Orders.HELD_REASON,
            ("This %s was imported from a file, and is on hold because it may have been canceled"
                    + " after the file was written. %s")
                .formatted(
                    object.getKind(),
                    String.join(
                        ". ",
                        Orders.describeChoices(
                            object.getKind(),
                            object.getMetadata().getNamespace(),
                            object.getMetadata().getName())))));
  }

  /**
   * Refuses an order whose name has run before.
   *
   * @param begun the names of this kind's orders that have begun on the Cluster
   */
  public Optional<Progress> findRepeat(Collection<String> begun, String reason) {
    return Optional.of(object.getMetadata().getName())
        .filter(begun::contains)
        .map(name ->
            Progress.stalled(
                reason,
                "metadata.name: %s %s has run before; choose another name to run it again"
                    .formatted(object.getKind(), name)));
  }

  /** Waits for something that is missing while the order is new, and then refuses the order. */
  public Objection await(Progress missing, Instant now) {
    return isNew(now)
        ? new Objection(
            Progress.reconciling(missing.reason(), missing.message()),
            false,
            Optional.of(endOfPatience()))
        : Objection.refusal(missing);
  }

  public boolean isNew(Instant now) {
    return now.isBefore(endOfPatience());
  }

  /** The last state of a refused order. */
  public Progress refuse(Progress problem) {
    return Progress.stalled(
        problem.reason(),
        "%s. This %s will not run: delete it, and create another after you fix the cause"
            .formatted(problem.message(), object.getKind()));
  }

  private Instant endOfPatience() {
    return Instant.parse(object.getMetadata().getCreationTimestamp()).plus(PATIENCE);
  }
}
