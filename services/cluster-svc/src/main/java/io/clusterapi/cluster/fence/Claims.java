package io.clusterapi.cluster.fence;

import io.clusterapi.cluster.fence.Claim.Decision;
import io.clusterapi.cluster.fence.Claim.Step;
import io.clusterapi.loop.persistence.move.MoveRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Compares a marker with the stored claim, stores what follows, and writes the own marker. */
@ApplicationScoped
class Claims {
  private static final Logger LOG = Logger.getLogger(Claims.class);
  private static final int MOST_CONFLICTS = 3;

  private final ClaimRows rows;
  private final MoveRows moves;
  private final MarkerAccess access;
  private final Clock clock;
  private final Optional<String> url;

  /** Another replica has changed the claim. */
  private static final class Conflict extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Conflict() {
      super("another process has changed the record of which management plane manages the cluster");
    }
  }

  Claims(
      ClaimRows rows,
      MoveRows moves,
      MarkerAccess access,
      Clock clock,
      @ConfigProperty(name = "capi.external-url") Optional<String> url) {
    this.rows = rows;
    this.moves = moves;
    this.access = access;
    this.clock = clock;
    this.url = url;
  }

  Uni<Decision> judge(ClusterKey cluster, String uid, Optional<Marker> found) {
    return rows.read(uid)
        .chain(stored ->
            decide(cluster, stored, found)
                .call(decision ->
                    rows.replace(uid, stored, decision.claim())
                        .invoke(replaced -> report(cluster, stored, decision, replaced))))
        .onFailure(Conflict.class)
        .retry()
        .atMost(MOST_CONFLICTS);
  }

  private Uni<Decision> decide(ClusterKey cluster, Claim stored, Optional<Marker> found) {
    if (found.isEmpty()) {
      return Uni.createFrom().item(stored.decide(found, "", clock.instant()));
    }
    return moves
        .storeId()
        .chain(id -> {
          Decision decision = stored.decide(found, id, clock.instant());
          if (decision.step() != Step.YIELD || stored.successor() != null) {
            return Uni.createFrom().item(decision);
          }
          // The cluster may have come here while this management plane ran release 0.7.
          return rows.findLastArrival(cluster)
              .map(last ->
                  last.filter(arrival -> arrival.generation() > found.get().generation())
                      .map(arrival -> new Decision(Step.WRITE, arrival))
                      .orElse(decision));
        });
  }

  private static void report(ClusterKey cluster, Claim before, Decision decision, boolean stored) {
    if (!stored) {
      throw new Conflict();
    }
    if (decision.step() == Step.YIELD && before.successor() == null) {
      LOG.warnf("cluster %s is held. %s", cluster, decision.claim().successor().describe());
    }
  }

  /** Writes the marker of a stored claim, unless the cluster has a newer one by now. */
  Uni<Void> write(ClusterKey cluster, String uid, Claim claim) {
    return moves
        .storeId()
        .chain(id ->
            access.write(
                cluster,
                uid,
                new Marker(id, claim.generation(), url.orElseGet(Claims::hostName), claim.origin()),
                found -> {
                  Decision decision = claim.decide(found, id, clock.instant());
                  return decision.step() != Step.YIELD
                      && decision.claim().generation() == claim.generation();
                }))
        .chain(written ->
            written
                ? rows.replace(uid, claim, claim.written()).replaceWithVoid()
                : Uni.createFrom().voidItem());
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return "";
    }
  }
}
