package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of real nodes goes back to its old keys. */
@Tag("long")
@Tag("real")
class RealRotationUndoTest extends RealRotationCase {
  @Test
  void aRotationIsUndoneInItsSecondPhase() throws IOException, SQLException {
    String authority = cluster.readSecret("demo-ca", "tls.crt");
    create("undone", "Switch");
    awaitStep("undone", "Trust", "Workers");
    awaitStep("undone", "Switch", "Workers");

    steer("undone", "Undo");
    awaitStep("undone", "DropNew", "ControlPlane");
    awaitStep("undone", "Undone", "");

    assertThat(cluster.readSecret("demo-ca", "tls.crt")).isEqualTo(authority);
    cluster.fetchKubeconfig();
    cluster.awaitReady(1, 1);
    assertOldCredentials(true);
    assertNoKeyLeaks(OLD_AND_NEW_KEYS);
  }
}
