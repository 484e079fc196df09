package io.clusterapi.machine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.workload.drain.DrainResult;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tools that were written for upstream match these messages with patterns. */
class DrainMessageTest {
  private static final List<String> NONE = List.of();

  @Test
  void eachLineNamesThePodAndThenWhyItStays() {
    DrainResult result =
        new DrainResult(
            List.of("a/leaving"),
            Map.of(
                "Cannot evict pod as it would violate the pod's disruption budget. The disruption"
                    + " budget db needs 3 healthy pods and has 3 currently",
                List.of("a/db"),
                "POST failed",
                List.of("a/x", "a/y")),
            List.of("a/next", "b/last"),
            List.of("a/job"),
            List.of("b/job"),
            List.of("a/skipped"));
    assertThat(DrainNode.message(result).lines())
        .containsExactly(
            "Drain not completed yet:",
            "* Pod a/leaving: deletionTimestamp set, but still not removed from the Node",
            "* Pod a/db: cannot evict pod as it would violate the pod's disruption budget. The"
                + " disruption budget db needs 3 healthy pods and has 3 currently",
            "* Pods a/x, a/y: POST failed",
            "* Pod a/job: waiting for completion",
            "After above Pods have been removed from the Node, the following Pods will be evicted:"
                + " a/next, b/last",
            "After above Pods have been removed from the Node, the following Pods must complete:"
                + " b/job");
  }

  /** Each disruption budget has a refusal of its own. */
  @Test
  void aNodeWithManyPodsAndRefusalsHasAShortMessage() {
    List<String> pods = IntStream.range(0, 100).mapToObj(n -> "a/p" + n).toList();
    Map<String, List<String>> refused =
        pods.stream().collect(Collectors.toMap(pod -> "budget of " + pod, pod -> List.of(pod)));
    assertThat(DrainNode.message(new DrainResult(pods, refused, NONE, NONE, NONE, NONE)).lines())
        .hasSize(8)
        .anyMatch(line -> line.startsWith("* Pods a/p0, a/p1, a/p2, a/p3, a/p4, ... (95 more): "))
        .endsWith("* Pods that cannot be evicted for other reasons: 95");
  }
}
