package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.StartException;
import java.util.function.Consumer;

/**
 * Retries steps that fail by chance on a busy machine: another program takes a free port before its
 * service listens, or an answer comes too late.
 */
final class Tries {
  private static final int MOST = 3;

  private Tries() {}

  static void repeat(Runnable work, Consumer<String> progress) {
    for (int tried = 1; ; tried++) {
      try {
        work.run();
        return;
      } catch (StartException | Failure e) {
        if (tried == MOST || (e instanceof ApiFailure refusal && refusal.code() < 500)) {
          throw e;
        }
        progress.accept("try %d of %d failed".formatted(tried, MOST));
      }
    }
  }
}
