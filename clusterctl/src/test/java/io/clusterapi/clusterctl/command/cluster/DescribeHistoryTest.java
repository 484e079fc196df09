package io.clusterapi.clusterctl.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.FakeApi;
import io.clusterapi.clusterctl.TestObjects;
import io.clusterapi.clusterctl.command.CommandTest;
import org.junit.jupiter.api.Test;

class DescribeHistoryTest extends CommandTest {
  private static final String HISTORY =
      "GET /apis/cluster.x-k8s.io/v1beta2/namespaces/team/clusterhistories/demo";

  @Test
  void aPastMomentGivesTheTreeThatWasPrintedThen() {
    TestObjects.read("building.yaml").forEach(server::put);
    run("describe", "cluster", "demo");
    String then = out.toString();
    ObjectNode moment = JsonNodeFactory.instance.objectNode().put("at", "2026-01-01T12:00:00.000Z");
    moment.putArray("items").addAll(TestObjects.read("building.yaml"));
    server.next = new FakeApi.Answer(200, moment.toString());

    assertThat(run("describe", "cluster", "demo", "--at", "1h30m")).isEqualTo(3);
    assertThat(out).hasToString("At 2026-01-01T12:00:00Z:\n" + then);
    assertThat(server.requests).endsWith(HISTORY + "/moment?at=1h30m");
  }

  @Test
  void aMomentWithoutTheClusterSaysWhenItExisted() {
    answer(
        "{'at':'2026-01-01T11:00:00.000Z','keptSince':'T1','clusters':[{'createdAt':'T1','deletedAt':'T2'},{'createdAt':'T4'}]}");

    assertThat(run("describe", "cluster", "demo", "--at", "1h")).isOne();
    assertThat(err)
        .hasToString(
            """
            error: There was no cluster demo in the namespace team at 2026-01-01T11:00:00.000Z.
            A cluster with that name existed from T1 to T2, and since T4. The history goes back to T1.
            """);
  }

  @Test
  void aRefusedTimeIsExplainedInTheServersWords() {
    server.next =
        new FakeApi.Answer(
            400, FakeApi.status("BadRequest", "at: wanted a time").put("code", 400).toString());

    assertThat(run("describe", "cluster", "demo", "--at", "noon")).isOne();
    assertThat(err).hasToString("error: could not read the history: at: wanted a time\n");
  }

  @Test
  void theTimelineIsPrintedOldestFirstAndUsersTextStaysText() {
    answer(
        """
        {'metadata':{'namespace':'team','name':'demo','continue':'x'},'keptSince':'T1','retention':'7d',
         'cluster':{'uid':'b','createdAt':'T3'},
         'clusters':[{'uid':'a','createdAt':'T1','deletedAt':'T2'},{'uid':'b','createdAt':'T3'}],
         'entries':[
          {'at':'T5','type':'Changed','object':{'kind':'MachineSet','name':'s'},'by':{'controller':'machine-svc'},
           'cause':{'user':'alice','reason':'Scaled','object':{'kind':'MachineDeployment','name':'d'}},
           'acts':[{'reason':'ScalingUp','message':'1 -> 2'}],
           'changes':[{'path':'spec.replicas','before':1,'after':2},{'path':'status.replicas','after':2}]},
          {'at':'T4','type':'Changed','object':{'kind':'MachineDeployment','name':'d'},
           'by':{'user':'alice','manager':'a\\u001b[2J\\nb'},'acts':[{'reason':'Scaled','message':'by alice'}],
           'changes':[{'path':'spec.a','after':'x'},{'path':'spec.passwd','hidden':true}],'moreChanges':2}]}
        """);

    assertThat(run("describe", "cluster", "demo", "--history", "--limit", "2")).isZero();
    assertThat(out)
        .hasToString(
            """
            Cluster team/demo, since T3. The history goes back to T1, and is kept for at most 7d.
            Another cluster had this name from T1 to T2. To see its history, add --uid a.
            There are earlier entries: raise --limit.

            T4  MachineDeployment/d changed by alice with a [2J b
                Scaled
                spec.a: none -> "x"
                spec.passwd: changed (the history does not show this field's value)
                and 2 more fields
            T5  MachineSet/s changed by machine-svc, for alice (Scaled MachineDeployment/d)
                ScalingUp: 1 -> 2
                spec.replicas: 1 -> 2
            """);
  }

  @Test
  void optionsThatDoNotFitAreRefused() {
    assertThat(run("describe", "cluster", "demo", "--at", "1h", "--watch")).isOne();
    assertThat(err.toString()).contains("Omit --watch and --explain.");
    assertThat(run("describe", "cluster", "demo", "--uid", "a")).isOne();
    assertThat(err.toString()).contains("Add --history.");
  }

  private void answer(String json) {
    server.next = new FakeApi.Answer(200, json.replace('\'', '"'));
  }
}
