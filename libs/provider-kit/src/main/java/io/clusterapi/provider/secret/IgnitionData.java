package io.clusterapi.provider.secret;

import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.util.Optional;

/**
 * Recognizes bootstrap data of the format ignition by its content, as the host does. A Secret that
 * a user wrote may lack the key {@code format}.
 */
public final class IgnitionData {
  private IgnitionData() {}

  /** The version of the config, such as {@code 2.3.0}; empty for data of another format. */
  public static Optional<String> version(byte[] data) {
    int start = 0;
    while (start < data.length && Character.isWhitespace(data[start])) {
      start++;
    }
    if (start == data.length || data[start] != '{') {
      return Optional.empty();
    }
    try {
      return Optional.of(Mapper.json().readTree(data).at("/ignition/version").asText())
          .filter(version -> version.matches("[0-9]\\.[0-9]{1,2}\\.[0-9](-experimental)?"));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
