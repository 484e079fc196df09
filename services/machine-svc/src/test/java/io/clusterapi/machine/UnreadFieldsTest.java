package io.clusterapi.machine;

import io.clusterapi.loop.testing.UnreadFields;
import io.clusterapi.machine.config.MachineService;
import org.junit.jupiter.api.Test;

class UnreadFieldsTest {
  @Test
  void noCodeReadsFieldsListedAsUnread() {
    UnreadFields.check(new MachineService().unread(), "io.clusterapi.machine");
  }
}
