package io.clusterapi.docker.boot;

import io.clusterapi.provider.boot.BootFailure;
import io.clusterapi.provider.boot.BootLog;
import java.util.Optional;

/** The file that a container writes at the end of its boot: a word, then the end of its log. */
public final class BootResult {
  public static final String PATH = "/var/log/capi-boot-result";

  private BootResult() {}

  /** Why the boot failed, without secrets; empty if it succeeded. */
  public static Optional<String> failure(String result) {
    if (result.startsWith("success")) {
      return Optional.empty();
    }
    String log = result.substring(result.indexOf('\n') + 1);
    return Optional.of(
        BootLog.failure(log)
            .orElseGet(() -> new BootFailure("The bootstrap", BootLog.lastLines(log)))
            .message());
  }
}
