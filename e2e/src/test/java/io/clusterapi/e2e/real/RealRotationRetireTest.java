package io.clusterapi.e2e.real;

import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last phase of a rotation on real nodes, while a client and Pods call the cluster. */
@Tag("long")
@Tag("real")
class RealRotationRetireTest extends RealRotationCase {
  @Test
  void thePhaseGoesOnAfterAKillAndOnlyOldCredentialsAreRefused() throws IOException, SQLException {
    assertOldCredentials(true);
    pass("Trust");
    pass("Switch");

    passUnderCalls("Retire");

    assertOldCredentials(false);
    cluster.patch(RealCluster.CORE, "MachineDeployment", "demo-md-0", "spec: {replicas: 2}");
    cluster.awaitReady(CONTROL_PLANE, 2);
    assertNoKeyLeaks(OLD_AND_NEW_KEYS);
  }
}
