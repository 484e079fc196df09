package io.clusterapi.azure.planning.aks;

import io.clusterapi.provider.part.PartState;
import java.util.Objects;
import java.util.Optional;

/**
 * Why a resource is not as declared.
 *
 * @param failure whether it may need a person
 */
public record Hindrance(String reason, String message, boolean failure) {
  public static Hindrance waiting(String message) {
    return new Hindrance("Provisioning", message, false);
  }

  static Hindrance mistake(String message) {
    return new Hindrance("InvalidRequest", message, true);
  }

  /** The problem of a part, or else the wait for it. */
  static Optional<Hindrance> of(Optional<PartState> part, String awaited) {
    return part.filter(state -> state.message() != null && !"Drifted".equals(state.reason()))
        .map(state ->
            new Hindrance(
                Objects.requireNonNullElse(state.reason(), "Failed"), state.message(), true))
        .or(() ->
            part.filter(PartState::ready).isPresent()
                ? Optional.empty()
                : Optional.of(waiting("waiting for " + awaited)));
  }

  Hindrance about(Object subject) {
    return new Hindrance(reason, subject + ": " + message, failure);
  }
}
