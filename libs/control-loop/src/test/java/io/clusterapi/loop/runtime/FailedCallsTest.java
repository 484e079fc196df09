package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.operation.CallNotes;
import io.clusterapi.loop.operation.FailedCall;
import io.clusterapi.loop.operation.Receipt;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.planning.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailedCallsTest {
  private static final ClusterKey QUIET = new ClusterKey("quiet", "shop");

  private final ManualClock clock = new ManualClock(Instant.parse("2027-01-04T09:00:00Z"));
  private final FailedCalls calls = new FailedCalls(clock);

  private static FailedCall call(String action, String id) {
    return new FailedCall(
        action, "Denied", "no", new Receipt(403, Map.of()).with("request-id", id));
  }

  private List<FailedCalls.Entry> of(ClusterKey key) {
    return calls.of(key::equals).getOrDefault(key, List.of());
  }

  @Test
  void aRepeatedFailureIsOneEntryWithTheNewestRequestId() {
    Instant first = clock.instant();
    calls.record(QUIET, call("RunInstances", "one"), false);
    clock.advance(Duration.ofMinutes(1));
    calls.record(QUIET, call("RunInstances", "two"), false);
    assertThat(of(QUIET))
        .containsExactly(
            new FailedCalls.Entry(call("RunInstances", "two"), first, clock.instant(), 2));
    clock.advance(FailedCalls.KEPT.plusSeconds(1));
    assertThat(of(QUIET)).isEmpty();
  }

  @Test
  void neitherManyCallsNorManyClustersPushOutAnotherTenant() {
    calls.record(QUIET, call("RunInstances", "kept"), false);
    ClusterKey loud = new ClusterKey("loud", "shop");
    IntStream.range(0, 500).forEach(i -> calls.record(loud, call("Call" + i, "id"), false));
    assertThat(of(loud)).hasSizeBetween(10, 20);
    assertThat(of(loud).getFirst().newest().action()).isEqualTo("Call499");
    for (int i = 0; i < FailedCalls.CLUSTERS + 10; i++) {
      calls.record(new ClusterKey("loud", "c" + i), call("Call", "id"), false);
    }
    assertThat(calls.of(_ -> true)).hasSize(FailedCalls.CLUSTERS).containsKey(QUIET);
  }

  @Test
  void aCallHoldsNoSecretAndNoLongOrStrangeText() {
    FailedCall call =
        new FailedCall(
            "GET https://s3/a?X-Amz-Signature=abcdef",
            "",
            "sent password=hunter2 " + "x".repeat(10_000),
            Receipt.of(500, Map.of("a", "<html> a page", "b", "4F-2a/b=")::get, "a", "b", "c"));
    assertThat(call.toString()).doesNotContain("abcdef", "hunter2").hasSizeLessThan(2_300);
    assertThat(call.receipt().requestIds()).isEqualTo(Map.of("b", "4F-2a/b="));
  }

  @Test
  void anExpectedAnswerCountsOnlyIfNothingElseExplainsAFailedTry() {
    CallNotes notes = new CallNotes();
    CallNotes.in(notes.context()).noteExpected(call("Describe", "one"));
    assertThat(notes.calls(false)).isEmpty();
    assertThat(notes.calls(true)).containsExactly(call("Describe", "one"));
    notes.note(call("Create", "two"));
    assertThat(notes.calls(true)).containsExactly(call("Create", "two"));
  }
}
