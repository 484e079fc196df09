package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Sessions;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Finds the process that leads this service. */
@ApplicationScoped
public class LeaderAddress {
  private final Sessions sessions;
  private final OwnAddress own;

  LeaderAddress(Sessions sessions, OwnAddress own) {
    this.sessions = sessions;
    this.own = own;
  }

  /** The address of the last leader; empty when it is this process or the database is away. */
  public Uni<Optional<String>> find() {
    return sessions
        .read(() -> LeadershipEntity.<LeadershipEntity>findById(true))
        .map(row -> Optional.ofNullable(row.url).filter(url -> !url.equals(own.url())))
        .onFailure()
        .recoverWithItem(Optional.empty());
  }
}
