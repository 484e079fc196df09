package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.recovery.DatabaseOrder.Step;
import io.clusterapi.model.recovery.DatabaseState;
import io.clusterapi.model.recovery.DatabaseState.Phase;
import io.clusterapi.model.recovery.RecoveryState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Treats a database that went back as the backup of that moment (ADR 0097). The services hold all
 * clusters until the last step, so an interrupted run is simply repeated.
 */
public final class InPlaceRestore {
  private static final String SOURCE = "the database's earlier state";

  /** As long as {@code clusterctl republish} waits by default. */
  private static final Patience REPUBLISHING = new Patience(Duration.ofMinutes(30));

  private final ApiClient api;
  private final Duration timeout;
  private final Patience patience;
  private final Consumer<String> out;

  /**
   * @param timeout how long each step may take
   */
  public InPlaceRestore(ApiClient api, Duration timeout, Consumer<String> out) {
    this.api = api;
    this.timeout = timeout;
    this.patience = new Patience(timeout);
    this.out = out;
  }

  /** Prints why all clusters are held, and returns whether they are. */
  public boolean report() {
    Optional<String> finding;
    try {
      finding = findHold(post(DatabaseState.PATH, request()));
    } catch (ApiFailure failure) {
      if (failure.code() != 403) {
        throw failure;
      }
      // A role for backups and restores need not allow a restore in place.
      return false;
    }
    finding.ifPresent(text -> {
      out.accept(
          "All clusters are held (not reconciled), because the database went back to an earlier state: "
              + text
              + ".");
      out.accept("Apply your latest manifests, then run " + DatabaseState.COMMAND + ".");
    });
    return finding.isPresent();
  }

  /**
   * @param force whether to hold and compare all clusters although no service has found a loss
   */
  public void restore(boolean force) {
    Optional<String> finding = findHold(ask(request()));
    if (finding.isEmpty() && !force) {
      adoptAgain();
      return;
    }
    try {
      if (finding.isPresent()) {
        out.accept("The database went back to an earlier state: " + finding.get() + ".");
      } else {
        out.accept(
            "Holding all clusters, which stops their reconciliation."
                + " Each service now exits; restart any service that does not restart automatically");
        take(Step.Hold, Phase.Held);
      }
      out.accept("Replacing the Kafka records that describe changes the database has lost");
      take(Step.Rebuild, Phase.Rebuilding);
      republish();
      Plane plane = Plane.at(api, timeout);
      compare(plane);
      take(Step.Resume, Phase.None);
      out.accept(
          "Restored. "
              + plane.name()
              + " manages the clusters again, except for any that are held (not reconciled).");
      new YoungerHosts(plane, SOURCE, out).adopt();
    } catch (Failure failure) {
      throw new Failure(
          failure.getMessage(), "The restore has not finished. Run the same command again.");
    }
  }

  private void adoptAgain() {
    Plane plane = Plane.at(api, timeout);
    if (plane.backups(Owner.CLUSTER).held().isEmpty()
        && plane.open().filter(Move::adopts).isEmpty()) {
      throw new Failure(
          "There is nothing to recover: no service has detected that the database went back to an"
              + " earlier state, and no cluster is held.",
          "The services cannot detect data loss in the database if Kafka also lost its latest data."
              + " In that case, add --force to stop reconciling all clusters and compare them with their"
              + " cloud resources.");
    }
    new YoungerHosts(plane, SOURCE, out).adopt();
  }

  /** Repeats a step until all services have taken it. They restart after a hold. */
  private void take(Step step, Phase wanted) {
    patience.until(
        "all services to reach the phase " + wanted,
        () ->
            ask(request().put("step", step.name()))
                .path("services")
                .valueStream()
                .map(service -> service.path("phase").asText())
                // A service that was installed meanwhile, or that an earlier run has resumed.
                .allMatch(phase ->
                    phase.equals(wanted.name())
                        || (step == Step.Rebuild && phase.equals(Phase.None.name()))));
  }

  private void republish() {
    post(RecoveryState.PATH, request().put("start", true));
    REPUBLISHING.until(
        "the services to republish their objects",
        () -> post(RecoveryState.PATH, request()).path("finished").asBoolean());
  }

  /** Holds the clusters that differ, beside those that were held before. */
  private void compare(Plane plane) {
    Optional<Move> open = plane.open();
    if (open.filter(move -> !move.adopts()).isPresent()) {
      throw new Failure(
          ("The database went back to a state in which %s is unfinished."
                  + " Finish that move first, or run clusterctl move --abort.")
              .formatted(open.get().title()),
          "");
    }
    open.filter(move -> move.phase().decided()).ifPresent(move -> plane.finish(move, List::of));
    out.accept("Comparing the objects with the cloud resources");
    Map<ClusterName, HeldCluster> held = new TreeMap<>();
    PlaneComparison.run(plane, _ -> true, out)
        .forEach((cluster, differences) ->
            held.put(cluster, new HeldCluster(cluster, HeldClusters.describe(differences))));
    // Only a move may replace the holds. This one pauses no namespace.
    Move move =
        open.filter(one -> !one.phase().decided())
            .orElseGet(() ->
                new Move(
                    UUID.randomUUID().toString(),
                    Move.Side.TARGET,
                    Move.ADOPTION,
                    SOURCE,
                    List.of(),
                    Move.Phase.HELD,
                    false));
    plane.hold(move);
    for (Owner owner : plane.owners()) {
      plane.backups(owner).held().forEach(earlier -> held.put(earlier.cluster(), earlier));
    }
    List<HeldCluster> all = List.copyOf(held.values());
    plane.owners().forEach(owner -> plane.backups(owner).keepHeld(move.id(), all));
    plane.finish(plane.advance(move, Move.Phase.COMMITTED), List::of);
  }

  private static Optional<String> findHold(JsonNode state) {
    return state
        .path("services")
        .valueStream()
        .map(service -> service.path("finding").asText())
        .filter(finding -> !finding.isEmpty())
        .findFirst();
  }

  private JsonNode ask(ObjectNode request) {
    return post(DatabaseState.PATH, request);
  }

  private JsonNode post(String path, ObjectNode request) {
    return patience.answered(() -> api.post(path, request, "restore the database in place"));
  }

  private static ObjectNode request() {
    return JsonNodeFactory.instance.objectNode();
  }
}
