package io.clusterapi.model.recovery;

import java.time.Duration;
import java.util.Map;

/**
 * What a service knows about lost commits of its database (ADR 0097).
 *
 * @param finding why the clusters are held, for people; empty in the phase {@code None}
 * @param own where this service's records begin since it was last held
 * @param starts the same of each service, by name, as of the last recovery
 */
public record DatabaseState(
    Check check, Phase phase, String finding, Start own, Map<String, Start> starts) {
  /** The route for operators. */
  public static final String PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/databaserecoveries";

  /** The services' call. It takes a {@link DatabaseOrder}, and answers the state. */
  public static final String CALL = "database-recovery";

  /** The reason of a Cluster's condition {@code Paused} while all clusters are held. */
  public static final String REASON = "DatabaseWentBack";

  public static final String COMMAND = "clusterctl restore --in-place";

  /** The longest time for which a service holds back its answer to a watch. */
  public static final Duration WATCH = Duration.ofSeconds(45);

  /** The check that follows each restart, promotion and restore of the database. */
  public enum Check {
    Checking,
    /** This service has lost nothing. It waits until the others say the same. */
    Checked,
    Current
  }

  /** The recovery from a loss. The tables and the API have these names. */
  public enum Phase {
    None,
    /** The service plans nothing, and ignores the records of all services. */
    Held,
    /** It accepts the records from the {@link DatabaseState#starts} on, but plans nothing yet. */
    Rebuilding
  }

  /** The records of a store with a lower revision may belong to lost commits. */
  public record Start(String store, long revision) {}

  /** Whether the service needs nothing from the others or from an operator. */
  public boolean needsNothing() {
    return check == Check.Current && phase == Phase.None;
  }

  /** Whether this service has yet to hold its clusters because another one does. */
  public boolean mustFollow(String service, Start start) {
    Start known = starts.get(service);
    return phase != Phase.Held && (known == null || known.revision() < start.revision());
  }
}
