package io.clusterapi.clusterctl.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Effect;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.ReasonCatalog;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each cause reaches {@code describe}, a command that waits, and {@code rollout status}. */
class EveryCauseTest extends CommandTest {
  private static final String GAP = "<gap>";

  private static final Pattern LOOKS =
      Pattern.compile(" (describe|get|list|check|status|--status|--dry-run)( |$)");
  private static final Pattern RESTORES =
      Pattern.compile("snapshot restore|annotate etcdrestore|upgrade undo(?!.*--dry-run)");
  private static final Pattern GIVES_UP =
      Pattern.compile("delete machine |exclude-node-draining|delete\\.hook");

  private static List<JsonNode> documents;

  @BeforeAll
  static void readCases() throws IOException {
    documents =
        new YAMLMapper()
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(EveryCauseTest.class.getResourceAsStream("/objects/waits.yaml"))
            .readAll();
  }

  @ParameterizedTest
  @EnumSource(Cause.class)
  void everyCommandTellsTheCauseAndTheNextCommand(Cause cause) throws IOException {
    JsonNode example = findCase(cause);
    serve("CredentialRotation");
    serve("RolloutPolicy");
    Map<String, ObjectNode> objects = build(example);
    // A command that waits reads the system's clock, and must find the same waits overdue.
    for (Map.Entry<String, ObjectNode> entry : objects.entrySet()) {
      String older = entry.getValue().toString().replace("2026-01-01T", "2025-12-01T");
      entry.setValue((ObjectNode) Mapper.json().readTree(older));
    }
    objects.values().forEach(server::put);

    assertThat(findCause(objects)).isEqualTo(cause);
    run("describe", "cluster", "demo");
    String answer = out.toString().split("\n\n", 2)[0];
    assertThat(answer.lines()).allMatch(line -> line.length() <= 98);
    assertThat(joined(answer))
        .contains(example.path("says").asText(), example.path("next").asText())
        .doesNotContain("an echo");
    if (cause == Cause.None) {
      return;
    }

    // A cluster that is being deleted takes no part in a rollout.
    if (cause != Cause.Deleting) {
      ObjectNode cluster = objects.get("Cluster/demo");
      cluster
          .withArray("/status/conditions")
          .addObject()
          .put("type", "RollingOut")
          .put("status", "True");
      server.put(cluster);
      run("rollout", "status");
      assertThat(joined(out.toString())).as(err.toString()).contains(joined(answer));
    }

    // The new generation keeps the command waiting for a rotation that has stopped.
    objects.values().forEach(one -> server.put(withNewGeneration(one)));
    assertThat(run("rotate", "cluster", "demo", "--timeout", "0")).isEqualTo(1);
    assertThat(joined(err.toString())).contains("no progress", joined(answer));
  }

  /** The fleet's metrics and the page's past moments read the history, which hides most texts. */
  @ParameterizedTest
  @EnumSource(Cause.class)
  void theHistoryKeepsTheFieldsThatDecideTheCause(Cause cause) {
    Map<String, ObjectNode> objects = build(findCase(cause));
    objects.get("Cluster/demo").withObject("/metadata").put("uid", "1234");
    objects.replaceAll((key, object) -> {
      if (key.matches("(Cluster|RolloutPolicy|MaintenanceWindow)/.*")) {
        return object;
      }
      // Admission gives each order this field.
      object.withObject("/spec").put("clusterUID", "1234");
      return FieldRedaction.redact(object);
    });

    assertThat(findCause(objects)).isEqualTo(cause);
    objects.values().stream()
        .filter(object -> object.path("spec").has("clusterUID"))
        .forEach(order -> order.withObject("/spec").set("clusterUID", FieldRedaction.HIDDEN));
    assertThat(findCause(objects)).as("as release 0.5 stored them").isEqualTo(cause);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "ControlPlaneLost",
        "ExtensionHook",
        "ScalingBlocked",
        "Downgrade",
        "SnapshotBeforeUpgrade"
      })
  void conditionsThatWereStoredWithoutTheirCauseStillShowAWait(Cause cause) {
    Map<String, ObjectNode> objects = build(findCase(cause));
    objects.values().stream()
        .flatMap(object -> object.findParents(ConditionCause.FIELD).stream())
        .forEach(condition -> ((ObjectNode) condition).remove(ConditionCause.FIELD));
    // cluster-svc derives this condition from statuses, and reads no cause for it.
    objects
        .get("Cluster/demo")
        .withArray("/status/conditions")
        .addObject()
        .put("type", "Reconciling")
        .put("status", "True")
        .put("reason", "Reconciling");

    assertThat(findCause(objects)).isNotEqualTo(Cause.None);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aPromiseHoldsUntilItsDeadlineAndThenOnlyItsNeedAndAdviceChange(JsonNode example) {
    Map<String, ObjectNode> objects = build(example);
    Wait early = find(objects, Instant.parse("2026-01-01T11:00:00Z"));
    assertThat(early.deadline().isEmpty()).isEqualTo(early.cause().need() != Need.Time);
    if (!early.deadline().isEmpty()) {
      Instant deadline = Instant.parse(early.deadline());
      assertThat(find(objects, deadline).need()).isEqualTo(Need.Time);
      Wait late = find(objects, deadline.plusSeconds(1));
      assertThat(late.cause()).isEqualTo(early.cause());
      assertThat(late.need()).isEqualTo(Need.Repair);
      assertThat(late.responsible()).isNotEmpty();
      assertThat(late.next()).isNotEmpty();
    }
    assertThat(find(objects, Instant.parse("2026-01-02T00:00:00Z")).next())
        .noneMatch(step -> step.text().contains("No action"));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aStepHasTheEffectOfItsCommandAndDestroysOnlyOnEvidence(JsonNode example) {
    Map<String, ObjectNode> objects = build(example);
    Instant now = terminal(folder).clock().instant();
    Wait wait = find(objects, now);
    assertThat(wait.cause().name()).isEqualTo(example.path("cause").asText());
    assertThat(wait.next().stream().anyMatch(step -> step.effect() == Effect.Destroy))
        .isEqualTo(example.has("destroys"));
    for (Wait.Step step : wait.next()) {
      assertThat(step.effect()).as(step.command()).isEqualTo(effectOf(step.command()));
    }

    objects
        .get("Cluster/demo")
        .withArray("/status/conditions")
        .insertObject(0)
        .put("type", "RemoteConnectionProbe")
        .put("status", "True");
    assertThat(find(objects, now).next())
        .as("while the API server answers")
        .noneMatch(step -> RESTORES.matcher(step.command()).find());
  }

  static List<JsonNode> cases() {
    return documents.subList(1, documents.size());
  }

  private static Effect effectOf(String command) {
    if (LOOKS.matcher(command).find()) {
      return Effect.Look;
    }
    return RESTORES.matcher(command).find() || GIVES_UP.matcher(command).find()
        ? Effect.Destroy
        : Effect.Fix;
  }

  /** Each reason takes the place of another reason of its cause, in all cases of that cause. */
  @Test
  void everyReasonGivesTheCauseThatTheCatalogueLists() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (ReasonCatalog.Entry entry : ReasonCatalog.entries()) {
      if (entry.cause() == Cause.None) {
        continue;
      }
      Set<Cause> answers = EnumSet.noneOf(Cause.class);
      for (String example : findCasesWithGaps(entry.cause())) {
        answers.add(findCause(build(Mapper.json().readTree(example.replace(GAP, entry.reason())))));
      }
      if (!answers.equals(Set.of(entry.cause()))) {
        wrong.add("%s gives %s, not %s".formatted(entry.reason(), answers, entry.cause()));
      }
    }
    assertThat(wrong).as("[] means that waits.yaml needs a case with that reason").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "OddFailed, False, '', CloudCallFails",
    "OddFailed, Unknown, '', HostPending",
    "Odd, False, '', HostPending",
    "Odd, False, Warning, CloudCallFails",
    "Odd, False, Error, ProviderFault",
    "Deleted, False, Info, HostPending",
    "ReconcileFailed, False, '', CloudCallFails",
    "InstanceProvisionFailed, False, Error, ProviderFault"
  })
  void nameAndSeverityDecideWhereTheCatalogueHasNoExactCause(
      String reason, String status, String severity, Cause cause) throws IOException {
    Map<String, ObjectNode> objects =
        build(Mapper.json().readTree(findCasesWithGaps(Cause.HostPending).getFirst()));
    objects
        .get("AWSMachine/m")
        .withObject("/status/conditions/0")
        .put("reason", reason)
        .put("status", status)
        .put("severity", severity);

    assertThat(findCause(objects)).isEqualTo(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "170, 0, True, True, NodeNotReady",
    "190, 0, True, True, NetworkPluginMissing",
    "190, 1, True, True, NodeNotReady",
    "600, 0, False, True, NetworkPluginMissing",
    "600, 1, False, True, Unhealthy",
    "600, 0, True, False, HostStopped"
  })
  void aPluginIsMissingOnlyIfItHadTimeAndServesNoNode(
      int seconds, int readyWorkers, String healthy, String hostRuns, Cause cause) {
    Map<String, ObjectNode> objects = build(findCase(Cause.NetworkPluginMissing));
    objects.get("Cluster/demo").withObject("/status/workers").put("readyReplicas", readyWorkers);
    ObjectNode machine = objects.get("Machine/m");
    String since = terminal(folder).clock().instant().minusSeconds(seconds).toString();
    machine.withObject("/status/conditions/0").put("lastTransitionTime", since);
    machine
        .withObject("/status/conditions/1")
        .put("type", "HealthCheckSucceeded")
        .put("status", healthy);
    machine
        .withObject("/status/conditions/2")
        .put("type", "InfrastructureReady")
        .put("status", hostRuns)
        .put("reason", "InstanceStopped");

    assertThat(findCause(objects)).isEqualTo(cause);
  }

  /** After a partition, the cloud may answer before the connection to the cluster is back. */
  @ParameterizedTest
  @CsvSource({"11:00:00, 11:59:40, false", "11:00:00, 11:58:00, true", "11:59:00, 11:59:40, true"})
  void aRestoreIsNotOfferedJustAfterAPartitionEnds(String silent, String gone, boolean offered) {
    Map<String, ObjectNode> objects =
        build(
            documents.stream()
                .filter(
                    one -> one.path("says").asText().equals("and the etcd data is lost with them"))
                .findFirst()
                .orElseThrow());
    objects
        .get("Cluster/demo")
        .withObject("/status/conditions/1")
        .put("lastTransitionTime", "2026-01-01T" + silent + "Z");
    ObjectNode machine = objects.get("Machine/m");
    machine.withObject("/metadata/labels").put(Groups.CONTROL_PLANE_LABEL, "");
    machine.withObject("/status/nodeRef").put("name", "m");
    machine
        .withArray("/status/conditions")
        .addObject()
        .put("type", "InfrastructureReady")
        .put("status", "False")
        .put("reason", "InstanceTerminated")
        .put("lastTransitionTime", "2026-01-01T" + gone + "Z");

    Wait wait = find(objects, Instant.parse("2026-01-01T12:00:00Z"));
    assertThat(wait.next().stream().anyMatch(step -> RESTORES.matcher(step.command()).find()))
        .isEqualTo(offered);
  }

  private static JsonNode findCase(Cause cause) {
    return documents.stream()
        .filter(one -> one.path("cause").asText().equals(cause.name()))
        .findFirst()
        .orElseThrow(() -> new AssertionError("waits.yaml needs a case for " + cause));
  }

  private static List<String> findCasesWithGaps(Cause cause) {
    String reasons =
        ReasonCatalog.entries().stream()
            .filter(entry -> entry.cause() == cause)
            .map(ReasonCatalog.Entry::reason)
            .collect(Collectors.joining("|"));
    return documents.stream()
        .filter(one -> one.path("cause").asText().equals(cause.name()))
        .map(one -> one.toString().replaceAll("(reason\\W+)(" + reasons + ")\\b", "$1" + GAP))
        .filter(text -> text.contains(GAP))
        .toList();
  }

  private Map<String, ObjectNode> build(JsonNode example) {
    Map<String, ObjectNode> objects = new LinkedHashMap<>();
    for (JsonNode layer : List.of(documents.getFirst(), example.path("objects"))) {
      layer.forEachEntry(
          (key, fields) -> merge(objects.computeIfAbsent(key, this::create), fields));
    }
    return objects;
  }

  private Cause findCause(Map<String, ObjectNode> objects) {
    return find(objects, terminal(folder).clock().instant()).cause();
  }

  private static Wait find(Map<String, ObjectNode> objects, Instant now) {
    return Waits.find(
        objects.get("Cluster/demo"), WaitSource.of(List.copyOf(objects.values())), now);
  }

  private static ObjectNode withNewGeneration(ObjectNode object) {
    object.withObject("/metadata").put("generation", 2);
    return object;
  }

  private ObjectNode create(String key) {
    String[] parts = key.split("/", 2);
    ObjectNode object = object(serve(parts[0]).apiVersion(), parts[0], parts[1]);
    object.withObject("/metadata").put("creationTimestamp", "2026-01-01T10:00:00Z");
    object.withObject("/metadata/labels").put(Groups.CLUSTER_NAME_LABEL, "demo");
    return object;
  }

  private Kind serve(String name) {
    Kind kind = Kinds.findByArgument(name).orElseThrow();
    List<String> served = new ArrayList<>(server.served.getOrDefault(kind.apiVersion(), List.of()));
    if (served.stream().noneMatch(entry -> entry.startsWith(name + ":"))) {
      served.add(name + ":" + kind.plural() + ":true");
    }
    server.served.put(kind.apiVersion(), served);
    return kind;
  }

  private static void merge(ObjectNode target, JsonNode fields) {
    fields.forEachEntry((name, value) -> {
      if (value.isObject()) {
        merge(target.withObjectProperty(name), value);
      } else {
        target.set(name, value.deepCopy());
      }
    });
  }

  /** The text as a shell and a reader take it, without the breaks of its lines. */
  private static String joined(String text) {
    return text.replace("\\\n", "").replaceAll("\\s+", " ").strip();
  }
}
