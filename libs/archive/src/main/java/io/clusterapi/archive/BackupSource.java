package io.clusterapi.archive;

import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.MoveItem;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A management plane, as a backup reads it.
 *
 * @param services in the order in which they are read
 * @param isMissing whether a provider may have stored objects, but is not among the services
 * @param installation reads the files of the server, if the backup is written on one
 */
public record BackupSource(
    String version,
    Map<Owner, String> identityNamespaces,
    Map<Owner, BackupParticipant> services,
    Predicate<Owner> isMissing,
    Supplier<Optional<InstallationFiles>> installation) {

  /** A management plane that is read only through its API. */
  public BackupSource(
      String version,
      Map<Owner, String> identityNamespaces,
      Map<Owner, BackupParticipant> services,
      Predicate<Owner> isMissing) {
    this(version, identityNamespaces, services, isMissing, Optional::empty);
  }

  /**
   * A provider that is switched off still has its tables, and would keep the cluster's machines.
   */
  public static Optional<String> missingProvider(Predicate<Owner> isMissing, MoveItem cluster) {
    String kind = cluster.content().at("/spec/infrastructureRef/kind").asText();
    return Kinds.findByArgument(kind)
        .map(Kind::owner)
        .filter(isMissing)
        .map(owner ->
            ("%s has spec.infrastructureRef.kind %s.\nThe source management plane does not run"
                    + " %s: start it there.\nA cluster of a foreign provider cannot be moved.")
                .formatted(cluster.entry().key(), kind, owner.service()));
  }
}
