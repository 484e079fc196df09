package io.clusterapi.http.inplace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each response of an in-place hook permits. */
class HookResponseTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
message: '' | update | replace
allowedOperations: null, retryAfterSeconds: 0, machinePatch: {patchType: '', patch: null} | update | replace
allowedOperations: [Replace, UpdateInPlace], affectsAvailability: true | update | replace
affectsAvailability: false | update while available | replace
allowedOperations: [Replace], affectsAvailability: false | replace | replace
allowedOperations: [UpdateInPlace] | update | RolloutBlocked 300
allowedOperations: [] | RolloutBlocked 300 | RolloutBlocked 300
retryAfterSeconds: 15, allowedOperations: [Replace] | WaitingForRolloutDecision 15 | WaitingForRolloutDecision 15
retryAfterSeconds: 99999999999 | WaitingForRolloutDecision 86400 | WaitingForRolloutDecision 86400
""")
  void aRolloutTakesOnlyAnOperationThatIsPossibleAndAllowed(
      String fields, String ifCovered, String ifNotCovered) {
    assertThat(outcome(() -> describe(decide(fields, "")))).isEqualTo(ifCovered);
    assertThat(outcome(() -> describe(decide(fields, "a field differs")))).isEqualTo(ifNotCovered);
  }

  @Test
  void aPermissionExpiresAfterFiveMinutes() {
    assertThat(decide("message: ''", "").expiresAt()).isEqualTo(300_000);
    assertThat(decide("message: ''", "a field differs").expiresAt()).isEqualTo(300_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
retryAfterSeconds: 0 | dirty=false
updateStatus: '' | dirty=false
updateStatus: Completed, retryAfterSeconds: 5 | dirty=false
updateStatus: CompletedButDirty | dirty=true
retryAfterSeconds: 5 | InPlaceUpdating 5
updateStatus: InProgress | InPlaceUpdating 300
updateStatus: Failed | InPlaceUpdateFailed 300
updateStatus: Blocked | InPlaceUpdateBlocked 300
updateStatus: Blocked, retryAfterSeconds: 20 | InPlaceUpdateBlocked 20
""")
  void anUpdateEndsOnlyWhenItIsCompleted(String fields, String expected) {
    assertThat(outcome(() -> "dirty=" + HookResponse.readCompletion(response(fields)).dirty()))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
preserve: true | unknown field preserve
hunter2: true | unknown field (not shown)
machinePatch: {patchType: JSONPatch, onlyIf: hunter2} | onlyIf
machinePatch: hunter2 | machinePatch
allowedOperations: [Replace, Reboot] | allowedOperations
allowedOperations: Replace | allowedOperations
allowedOperations: [null] | allowedOperations
affectsAvailability: 'false' | affectsAvailability
updateStatus: RolledBack | updateStatus
updateStatus: hunter2 | updateStatus
updateStatus: {phase: Completed} | updateStatus
retryAfterSeconds: soon | retryAfterSeconds
retryAfterSeconds: -1 | retryAfterSeconds
retryAfterSeconds: 0.5 | retryAfterSeconds
""")
  void anUnknownFieldOrValueIsNeitherAPermissionNorASuccess(String fields, String named) {
    assertThatThrownBy(() -> decide(fields, ""))
        .hasMessageContainingAll("is not valid", named)
        .hasMessageNotContaining("hunter2");
    assertThatThrownBy(() -> HookResponse.readCompletion(response(fields)))
        .hasMessageContaining("is not valid")
        .hasMessageNotContaining("hunter2");
  }

  private static Verdict decide(String fields, String obstacle) {
    return HookResponse.readPermission(response(fields), List.of("machinePatch"))
        .decide(obstacle, Instant.EPOCH);
  }

  private static String describe(Verdict verdict) {
    return (verdict.allows() ? "update" : "replace")
        + (verdict.keepsAvailability() ? " while available" : "");
  }

  private static String outcome(Supplier<String> reading) {
    try {
      return reading.get();
    } catch (OperationFailure retry) {
      return retry.reason() + " " + retry.retryAfter().map(Duration::toSeconds).orElse(0L);
    }
  }

  private static JsonNode response(String fields) {
    return Manifests.value(
        "{apiVersion: v1, kind: Response, status: Success, %s}".formatted(fields), Limits.DEFAULT);
  }
}
