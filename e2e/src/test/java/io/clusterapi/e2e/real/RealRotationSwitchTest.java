package io.clusterapi.e2e.real;

import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The second phase of a rotation on real nodes, while a client and Pods call the cluster. */
@Tag("long")
@Tag("real")
class RealRotationSwitchTest extends RealRotationCase {
  @Test
  void thePhaseGoesOnAfterAKillAndNoCallIsRefused() throws IOException, SQLException {
    pass("Trust");

    passUnderCalls("Switch");

    assertNoKeyLeaks(OLD_AND_NEW_KEYS);
  }
}
