package io.clusterapi.clusterctl.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WaitNewsTest {
  private static final String QUOTA = condition("reason: QuotaExceeded");

  private Instant now = Instant.EPOCH;
  private final WaitNews news = new WaitNews(() -> now);
  private final ObjectNode cluster = yaml("{kind: Cluster, metadata: {name: demo, namespace: a}}");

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
    assertThat(look(status)).startsWith("Problem: ").contains("Machine m0", ": m\n");
    assertThat(look(status)).isEmpty();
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
    assertThat(look(condition(fields))).isEmpty();
    now = now.plusSeconds(4);
    assertThat(look("")).isEmpty();
    now = now.plusSeconds(4);
    assertThat(look(condition(fields))).isEmpty();
    now = now.plusSeconds(5);
    assertThat(look(condition(fields))).startsWith("Trouble: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status: 'False', reason: PullingImage, message: 'error: QuotaExceeded, failed'",
        "status: 'False', reason: WaitForDNSNameResolve, severity: Warning",
        "status: 'Unknown', reason: InspectionFailed",
        "status: 'True', reason: QuotaExceeded"
      })
  void aStepIsNoErrorWhateverItsMessageSays(String condition) {
    String status = "conditions: [{" + condition + "}]";
    look(status);
    now = now.plusSeconds(600);

    assertThat(look(status)).startsWith("Waiting: ").doesNotContain("Next:");
  }

  @Test
  void twoThousandMachinesThatFailAlikeShareOneAnswerAndCostFewReads() {
    List<ObjectNode> objects = machines(2_000, QUOTA);
    objects.forEach(one ->
        one.set("status", yaml("{" + condition("type: FaultFree, reason: QuotaExceeded") + "}")));
    List<String> reads = new ArrayList<>();

    Wait wait = Waits.find(cluster, recording(objects, reads, ""), now);

    assertThat(wait.text()).isEqualTo("A cloud quota is blocking Machine m0 (and 1999 more)");
    assertThat(reads).containsOnlyOnce("Machine").hasSizeLessThan(20);
  }

  @Test
  void anAnswerNamesTheKindThatItCouldNotRead() {
    Wait wait = Waits.find(cluster, recording(machines(1, QUOTA), new ArrayList<>(), "Host"), now);

    assertThat(wait.cause()).isEqualTo(Cause.BootstrapDataPending);
    assertThat(WaitText.of(wait)).last().asString().endsWith("could not be read: Host");
  }

  @Test
  void theControlPlaneComesBeforeWorkersAndABrokenMachineBeforeBoth() {
    List<ObjectNode> objects = machines(3, "");
    objects.get(2).withObject("/metadata/labels").put("cluster.x-k8s.io/control-plane", "");
    assertThat(Waits.find(cluster, WaitSource.of(objects), now).object()).isEqualTo("Machine/m1");

    objects.get(5).set("status", yaml("{" + QUOTA + "}"));
    assertThat(Waits.find(cluster, WaitSource.of(objects), now).object()).isEqualTo("Machine/m2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"spec: {clusterUID: earlier}", "status: {finishedAt: '2026-01-01T00:00:00Z'}"})
  void aRestoreThatHasEndedOrIsOfAnEarlierClusterDoesNotCount(String fields) {
    ObjectNode restore = yaml("{kind: EtcdRestore, " + fields + "}");

    assertThat(Waits.find(cluster, WaitSource.of(List.of(restore)), now).cause())
        .isEqualTo(Cause.Unavailable);
  }

  @Test
  void aProbeThatHasNeverSucceededIsNoLostConnection() {
    cluster.set(
        "status",
        yaml(
            """
            conditions:
            - {type: RemoteConnectionProbe, status: 'False', lastTransitionTime: '2026-01-01T10:00:00Z'}
            - {type: ControlPlaneInitialized, status: 'True', lastTransitionTime: '2026-01-01T10:01:00Z'}
            """));

    assertThat(Waits.find(cluster, WaitSource.of(List.of()), now).cause())
        .isEqualTo(Cause.Unavailable);
  }

  @Test
  void aHoldIsNamedBesideAFault() {
    List<ObjectNode> objects = machines(1, QUOTA);
    objects.add(yaml("{kind: MachineDeployment, metadata: {name: md}, spec: {paused: true}}"));

    Wait wait = Waits.find(cluster, WaitSource.of(objects), now);

    assertThat(wait.cause()).isEqualTo(Cause.QuotaExceeded);
    assertThat(WaitText.of(wait)).contains("Held:    MachineDeployment md is paused.");
  }

  @Test
  void textOfUsersReachesNeitherTheTerminalNorTheShell() {
    List<ObjectNode> objects = machines(1, "failureMessage: \"a\\e[2Jb\"");
    objects.get(0).withObject("/spec/infrastructureRef").put("name", "it's; true");
    objects.get(1).withObject("/metadata").put("name", "it's; true");

    Wait wait = Waits.find(cluster, WaitSource.of(objects), now);

    assertThat(wait.detail()).isEqualTo("Failed: a [2Jb");
    assertThat(wait.next().getFirst().command())
        .isEqualTo("kubectl describe host 'it'\\''s; true' -n a");
  }

  private String look(String status) {
    return String.join(
        "\n", news.take(Waits.find(cluster, WaitSource.of(machines(1, status)), now)));
  }

  private static WaitSource recording(List<ObjectNode> objects, List<String> reads, String hidden) {
    return new WaitSource() {
      @Override
      public Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
        return reading(kind).find(group, kind, namespace, name);
      }

      @Override
      public Stream<ObjectNode> list(String group, String kind, String namespace, String selector) {
        return reading(kind).list(group, kind, namespace, selector);
      }

      private WaitSource reading(String kind) {
        reads.add(kind);
        if (kind.equals(hidden)) {
          throw new Unreadable();
        }
        return WaitSource.of(objects);
      }
    };
  }

  /** Each Machine is followed by its host, which has this status. */
  private static List<ObjectNode> machines(int count, String status) {
    ObjectNode machine = yaml("{kind: Machine, spec: {infrastructureRef: {kind: Host}}}");
    ObjectNode host = yaml("{kind: Host, status: {%s}}".formatted(status));
    List<ObjectNode> objects = new ArrayList<>();
    for (String name : IntStream.range(0, count).mapToObj(i -> "m" + i).toList()) {
      machine.withObject("/spec/infrastructureRef").put("name", name);
      for (ObjectNode object : List.of(machine.deepCopy(), host.deepCopy())) {
        object.putObject("metadata").put("name", name).put("namespace", "a");
        objects.add(object);
      }
    }
    return objects;
  }

  private static String condition(String fields) {
    return "conditions: [{status: 'False', message: m, " + fields + "}]";
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}
