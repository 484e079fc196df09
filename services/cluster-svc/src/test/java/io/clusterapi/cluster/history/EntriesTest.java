package io.clusterapi.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Act;
import io.clusterapi.events.ChangeType;
import io.clusterapi.events.ObjectChanged;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntriesTest {
  private static final String SCALING =
      "'status':{'conditions':[{'type':'ScalingUp','status':'True'}]}";
  private static final String SETTLED =
      "'status':{'conditions':[{'type':'Ready','status':'True'}]}";
  private static final String UNHEALTHY =
      "'status':{'conditions':[{'type':'HealthCheckSucceeded','status':'False'}]}";

  private final Map<ObjectKey, Entry.State> stored = new HashMap<>();
  private long revision;

  @Test
  void aRowOfAnOlderReleaseIsReadWithoutTheValueThatItQuotes() {
    String row =
        """
        {"status":{"conditions":[{"message":"QUOTE"}]},"acts":[{"message":"QUOTE"}],
         "changes":[{"path":"status.conditions[A].message","before":"QUOTE","after":"QUOTE"}]}
        """;

    assertThat(Entry.parse(row.replace("QUOTE", "a: Invalid value: 4711: must be text")).toString())
        .contains("a: Invalid value: [hidden]: must be text")
        .doesNotContain("4711");
  }

  @Test
  void changedFieldsHaveTheirPathAndBothValues() {
    assertThat(
            diff(
                "'spec':{'replicas':2,'zones':['a'],'gone':true},'status':{'conditions':["
                    + "{'type':'A','status':'True'},{'type':'Ready','status':'False','lastTransitionTime':'1'}]}",
                "'spec':{'replicas':3,'zones':['a','b'],'labels':{'a.io/b':'c'}},'status':{'conditions':["
                    + "{'type':'Ready','status':'True','lastTransitionTime':'2'},{'type':'A','status':'True'}]}"))
        .containsExactly(
            "{'path':'spec.replicas','before':2,'after':3}",
            "{'path':'spec.zones','before':['a'],'after':['a','b']}",
            "{'path':'spec.labels[a.io/b]','after':'c'}",
            "{'path':'spec.gone','before':true}",
            "{'path':'status.conditions[Ready].status','before':'False','after':'True'}");
  }

  @Test
  void aTreeThatAppearsOrReplacesAValueIsShownByItsLeaves() {
    assertThat(diff("'spec':{'a':1,'c':[]}", "'spec':{'a':{'b':2},'c':[{'d':3}]}"))
        .containsExactly(
            "{'path':'spec.a','before':1}",
            "{'path':'spec.a.b','after':2}",
            "{'path':'spec.c[0].d','after':3}");
  }

  @Test
  void bothStatesOfAListNameTheirItemsInTheSameWay() {
    assertThat(
            diff(
                "'spec':{'checks':[{'type':'A','s':1},{'type':'A'}]}",
                "'spec':{'checks':[{'type':'A','s':2}]}"))
        .containsExactly(
            "{'path':'spec.checks[0].s','before':1,'after':2}",
            "{'path':'spec.checks[1].type','before':'A'}");
  }

  @Test
  void aNewObjectKeepsItsCauseUntilASlowControllerHasSeenIt() {
    store(
        change("cluster", "", 0, 1, "")
            .setObject("{\"apiVersion\":\"cluster.x-k8s.io/v1beta2\",\"kind\":\"Cluster\"}")
            .setUser("alice"));

    assertThat(store(change("md", "cluster", 20, 1, SCALING)).getFirst().at("/cause/user").asText())
        .isEqualTo("alice");
  }

  @Test
  void anEntryShowsThirtyFieldsAndCountsTheRest() {
    ObjectNode many = Entry.parse("{}");
    IntStream.range(0, 50).forEach(i -> many.put("f" + i, "x".repeat(5_000)));
    store(change("a", "", 0, 1, "'spec':{}"));

    JsonNode entry = store(change("a", "", 1, 2, "'spec':" + many)).getFirst();

    assertThat(entry.path("changes")).hasSize(FieldChanges.MAX_SHOWN);
    assertThat(entry.path("moreChanges").asInt()).isEqualTo(20);
    assertThat(entry.at("/changes/0/after").asText()).hasSizeLessThan(1_100);
  }

  @Test
  void aChangeOfAHiddenValueIsShownWithoutTheValue() {
    store(change("a", "", 0, 1, "'spec':{}"));

    List<JsonNode> entries =
        store(
            change("a", "", 1, 2, "'spec':{}").setHiddenChanges(List.of("spec.passwd")),
            change("a", "", 2, 3, "'spec':{}"));

    assertThat(entries)
        .extracting(entry -> entry.path("changes").toString().replace('"', '\''))
        .containsExactly(
            "[{'path':'spec.passwd','hidden':true}]", "[{'path':'spec','hidden':true}]");
  }

  @Test
  void aRecordThatArrivesAgainGivesNoEntry() {
    ObjectChanged.Builder first = change("a", "", 0, 1, SCALING);
    ObjectChanged.Builder second = change("a", "", 1, 1, SETTLED);

    assertThat(store(first, second, first, second)).hasSize(2);
    assertThat(store(first, second)).isEmpty();
  }

  @Test
  void aClockThatRunsBackwardsKeepsTheOrderOfAnObject() {
    assertThat(store(change("a", "", 9, 1, SCALING), change("a", "", 5, 1, SETTLED)))
        .extracting(entry -> entry.path("type").asText() + " " + entry.path("at").asText())
        .containsExactly("Found 1970-01-01T00:00:09.000Z", "Changed 1970-01-01T00:00:09.000Z");
  }

  @Test
  void levelsSeparateRequestsActsAndRoutine() {
    store(change("a", "", 0, 1, SETTLED));

    assertThat(
            store(
                change("a", "", 1, 1, SCALING).setUser("alice"),
                change("a", "", 2, 1, SETTLED).setActs(List.of(new Act("ScalingUp", "1 -> 2", ""))),
                change("a", "", 3, 1, SCALING)
                    .setActs(List.of(new Act("No", "Ready: True -> False", "")))))
        .extracting(entry -> entry.path("level").asText())
        .containsExactly("request", "act", "status");
  }

  @Test
  void aUsersChangeIsTheCauseOfItsEffectsEvenIfTheyArriveFirst() {
    ObjectChanged.Builder request = change("cluster", "", 10, 2, SETTLED).setUser("alice");
    ObjectChanged.Builder deployment =
        change("md", "cluster", 11, 2, SCALING)
            .setUser("system:capi:topology")
            .setActs(List.of(new Act("Applied", "by system:capi:topology with capi-topology", "")));

    JsonNode applied = store(deployment, request).get(1);
    JsonNode machine =
        store(change("set", "md", 60, 1, SCALING), change("machine", "set", 600, 1, SETTLED))
            .get(1);

    assertThat(applied.at("/by/controller").asText()).isEqualTo("system:capi:topology");
    assertThat(machine.at("/by/controller").asText()).isEqualTo("machine-svc");
    assertThat(machine.at("/cause/user").asText()).isEqualTo("alice");
    assertThat(machine.at("/cause/object/name").asText()).isEqualTo("cluster");
  }

  @Test
  void aChangeThatIsCarriedOutCausesNothingLater() {
    store(change("set", "", 0, 2, SCALING).setUser("alice"), change("set", "", 30, 2, SETTLED));

    assertThat(store(change("set", "", 90, 2, SCALING), change("machine", "set", 91, 1, SCALING)))
        .hasSize(2)
        .noneMatch(entry -> entry.has("cause"));
  }

  @Test
  void aUserIsNotBlamedForARemediationOrAnotherMachinesTrouble() {
    store(change("machine", "set", 0, 1, SETTLED));
    store(change("set", "", 10, 2, SCALING).setUser("alice"));

    assertThat(
            store(
                change("machine", "set", 11, 1, UNHEALTHY),
                change("machine", "set", 12, 1, UNHEALTHY).setType(ChangeType.DELETED)))
        .hasSize(2)
        .noneMatch(entry -> entry.has("cause"));
  }

  private List<String> diff(String before, String after) {
    JsonNode changes =
        store(change("a", "", 0, 1, before), change("a", "", 1, 2, after)).get(1).path("changes");
    return changes.valueStream().map(change -> change.toString().replace('"', '\'')).toList();
  }

  /** Keeps the states as the table does. */
  private List<JsonNode> store(ObjectChanged.Builder... records) {
    List<Entry> entries =
        Entries.of(
            List.of(records).stream().map(record -> Change.of(record.build())).toList(), stored);
    for (Entry entry : entries) {
      Entry.State state = entry.state();
      Cause cause = state.cause() == null ? null : Cause.parse(state.cause().toText());
      stored.put(
          entry.key(),
          new Entry.State(
              state.revision(), state.at(), state.born(), state.gone(), state.object(), cause));
    }
    return entries.stream().<JsonNode>map(Entry::shown).toList();
  }

  private ObjectChanged.Builder change(
      String name, String owner, int second, int generation, String content) {
    String object =
        "{'apiVersion':'g/v','kind':'K','metadata':{'name':'%s','generation':%d,'ownerReferences':[{'uid':'%s'}]},%s}"
            .formatted(name, generation, owner, content);
    return ObjectChanged.newBuilder()
        .setAt(Instant.ofEpochSecond(second))
        .setNamespace("team")
        .setCluster("demo")
        .setUid(name)
        .setResourceVersion(++revision)
        .setService("machine-svc")
        .setObject(object.replace('\'', '"'));
  }
}
