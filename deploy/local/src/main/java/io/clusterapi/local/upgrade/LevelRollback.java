package io.clusterapi.local.upgrade;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.PlaneLevel;
import io.clusterapi.local.Options;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lowers the feature level before an earlier release runs on the newer data (ADR 0050). */
record LevelRollback(Options options, Consumer<String> out) {
  /**
   * Uses the API only if the stored level is higher, so a release that does not start can roll
   * back.
   *
   * @param force whether to continue if objects use newer fields, or the level cannot be set
   */
  void lower(Supplier<StoredData> stored, int level, boolean force) {
    try {
      if (stored.get().featureLevel() > level) {
        new PlaneLevel(ApiClient.of(options.state().adminKubeconfig())).set(level, force);
        out.accept(
            "The feature level is %d. It determines which kinds, fields and commands are enabled."
                .formatted(level));
      }
    } catch (Failure e) {
      String message = "Cannot lower the feature level to %d: %s".formatted(level, e.getMessage());
      if (!force) {
        throw new Failure(
            message,
            "Fix the cause, or add --force to roll back anyway."
                + " The earlier release then ignores newer kinds and fields.");
      }
      out.accept("warning: " + message);
    }
  }
}
