package io.clusterapi.clusterctl.command.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.waiting.ApiWaitSource;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.Waits;
import java.util.List;

/** Names the windows, freezes, approvals and gates that an upgrade will meet. */
final class HoldReport {
  private HoldReport() {}

  /** The lines of each hold; none if the way is free. */
  static List<String> of(ApiClient api, ObjectNode cluster, Terminal terminal) {
    List<Wait> holds =
        Waits.forecast("The upgrade", cluster, new ApiWaitSource(api), terminal.clock().instant());
    return holds.stream().flatMap(hold -> WaitText.of(hold, terminal.columns()).stream()).toList();
  }
}
