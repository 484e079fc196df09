package io.clusterapi.clusterctl.progress;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastingErrorsTest {
  private static final String QUOTA = condition("reason: QuotaExceeded");

  private Instant now = Instant.EPOCH;
  private final LastingErrors errors = new LastingErrors(() -> now);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "conditions: [{status: 'False', reason: ImagePullFailed, message: m}]",
        "conditions: [{status: 'False', reason: NotSupported, severity: Info, message: m}]",
        "conditions: [{status: 'False', reason: InstanceStopped, severity: Error, message: m}]",
        "failureReason: CreateError, failureMessage: m",
        "deprecated: {v1beta1: {failureReason: CreateError, failureMessage: m}}"
      })
  void anErrorThatNeedsAPersonShowsAtOnceAndOnlyOnce(String status) {
    assertThat(look(host("a", status))).singleElement().asString().matches("Host a: \\w+: m");
    assertThat(look(host("a", status))).isEmpty();
    assertThat(errors.present()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "reason: OutcomeUnknown",
        "reason: TaskFailed",
        "reason: Any, severity: Warning",
        "type: FaultFree, reason: KindNotServed"
      })
  void anErrorThatMayPassShowsWhenItHasLasted(String fields) {
    ObjectNode failing = host("a", condition(fields));
    assertThat(look(failing)).isEmpty();
    now = now.plusSeconds(4);
    assertThat(look(host("a", ""))).isEmpty();
    now = now.plusSeconds(4);
    assertThat(look(failing)).isEmpty();
    now = now.plusSeconds(5);
    assertThat(look(failing)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status: 'False', reason: PullingImage, message: 'error: QuotaExceeded, failed'",
        "status: 'False', reason: WaitForDNSNameResolve, severity: Warning",
        "status: 'Unknown', reason: InspectionFailed",
        "status: 'True', reason: QuotaExceeded"
      })
  void aWaitIsNoErrorWhateverItsMessageSays(String condition) {
    ObjectNode waiting = host("a", "conditions: [{" + condition + "}]");
    look(waiting);
    now = now.plusSeconds(600);
    assertThat(look(waiting)).isEmpty();
  }

  @Test
  void objectsThatFailAlikeShareALineAndTheirMachinesDoNotRepeatIt() {
    ObjectNode machine = host("a", QUOTA).put("kind", "Machine");
    machine.withObject("/spec/infrastructureRef").put("kind", "Host").put("name", "a");

    assertThat(errors.findNew(cluster(List.of(machine), host("a", QUOTA), host("b", QUOTA))))
        .containsExactly("Host a and 1 more: QuotaExceeded: m");
  }

  @Test
  void manyErrorsAreCounted() {
    ObjectNode[] hosts =
        IntStream.range(0, 8)
            .mapToObj(i -> host("h" + i, "failureMessage: m" + i))
            .toArray(ObjectNode[]::new);
    assertThat(look(hosts)).hasSize(6).endsWith("More errors: 3");
  }

  private List<String> look(ObjectNode... hosts) {
    return errors.findNew(cluster(List.of(), hosts));
  }

  private static ClusterObjects cluster(List<ObjectNode> machines, ObjectNode... hosts) {
    return new ClusterObjects(
        host("cluster", ""),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        machines,
        List.of(hosts),
        List.of());
  }

  private static String condition(String fields) {
    return "conditions: [{status: 'False', message: m, " + fields + "}]";
  }

  private static ObjectNode host(String name, String status) {
    return (ObjectNode)
        Manifests.value(
            "{kind: Host, metadata: {name: %s}, status: {%s}}".formatted(name, status),
            Limits.DEFAULT);
  }
}
