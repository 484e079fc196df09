package io.clusterapi.simulator.machine;

import java.util.Map;
import java.util.Optional;

/** What a cloud gives a machine to boot from. */
public interface BootSource {
  /** The user data, decoded from its transport form only; empty when none was given. */
  byte[] userData();

  /** The instance metadata, with the names of the cloud's metadata service. */
  Map<String, Object> metadata();

  /**
   * Acts as the boot hook script of the user data would.
   *
   * @throws BootFailure when the script would have failed
   */
  void runBootHook(Machine machine, String script);

  /** The machine's display name in its cloud. */
  String name();

  /** The config that Ignition finds; none when the machine boots by cloud-init. */
  default Optional<byte[]> ignitionConfig() {
    return Optional.of(userData()).filter(data -> data.length > 0 && data[0] == '{');
  }

  /**
   * Fetches a URL of the cloud's object store for Ignition.
   *
   * @throws BootFailure when the machine would not get it
   */
  default byte[] fetch(String url) {
    throw new BootFailure("no simulated service answers at " + url.replaceFirst("\\?.*", ""));
  }

  /** The variables that coreos-metadata.service writes. */
  default Map<String, String> metadataVariables() {
    return Map.of();
  }
}
