package io.clusterapi.local.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.local.Component;
import io.clusterapi.local.StackRecords;

/** The management API of the user's stack. */
final class ManagementApi {
  private ManagementApi() {}

  /** A client, after checking that the stack runs. */
  static ApiClient connect(Capi capi) {
    if (!new StackRecords(capi.state()).running().containsKey(Component.GATEWAY)) {
      throw capi.notRunning();
    }
    return ApiClient.of(capi.state().adminKubeconfig());
  }
}
