package io.clusterapi.controlplane;

import io.clusterapi.controlplane.config.ControlPlaneService;
import io.clusterapi.loop.testing.UnreadFields;
import org.junit.jupiter.api.Test;

class UnreadFieldsTest {
  @Test
  void noCodeReadsFieldsListedAsUnread() {
    UnreadFields.check(new ControlPlaneService().unread(), "io.clusterapi.controlplane");
  }
}
