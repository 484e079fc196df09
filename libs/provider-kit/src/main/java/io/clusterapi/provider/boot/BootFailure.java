package io.clusterapi.provider.boot;

import java.util.List;

/**
 * Why a boot failed.
 *
 * @param step the failed step, such as {@code kubeadm's phase preflight}
 * @param lastLines the step's last lines, without secrets
 */
public record BootFailure(String step, List<String> lastLines) {
  /** The reason of the condition that has the {@link #message}. */
  public static final String REASON = "BootstrapFailed";

  public BootFailure {
    lastLines = List.copyOf(lastLines);
  }

  /** The text for a condition. */
  public String message() {
    return lastLines.isEmpty()
        ? step + " failed"
        : step + " failed. Last lines:\n  " + String.join("\n  ", lastLines);
  }
}
