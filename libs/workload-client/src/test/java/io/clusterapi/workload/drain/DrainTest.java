package io.clusterapi.workload.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.workload.WorkloadApi;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.drain.DrainRules.Behavior;
import io.clusterapi.workload.drain.DrainRules.Rule;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DrainTest {
  private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

  private final WorkloadApi api = new WorkloadApi();
  private final WorkloadConnection connection = api.connect();

  @BeforeEach
  void node() {
    api.direct()
        .nodes()
        .resource(new NodeBuilder().withNewMetadata().withName("n1").endMetadata().build())
        .create();
  }

  @AfterEach
  void stop() {
    connection.close();
    api.close();
  }

  @Test
  void anEmptyNodeIsCordonedAndComplete() {
    page("", List.of(), null);

    DrainResult result = connection.drain().pass("n1", DrainRules.none(), false, NOW);

    assertThat(result.complete()).isTrue();
    assertThat(api.direct().nodes().withName("n1").get().getSpec().getUnschedulable()).isTrue();
  }

  @Test
  void aDisruptionBudgetsRefusalIsToldInItsOwnWords() {
    pods("web");
    evictions(
        "web",
        429,
        """
        {"kind":"Status","status":"Failure","code":429,"reason":"TooManyRequests",
         "message":"Cannot evict pod as it would violate the pod's disruption budget.",
         "details":{"causes":[{"reason":"DisruptionBudget",
          "message":"The disruption budget web needs 2 healthy pods and has 2 currently"}]}}
        """);

    DrainResult result = connection.drain().pass("n1", DrainRules.none(), false, NOW);

    assertThat(result.complete()).isFalse();
    assertThat(result.failed())
        .containsExactly(
            Map.entry(
                "Cannot evict pod as it would violate the pod's disruption budget. The disruption"
                    + " budget web needs 2 healthy pods and has 2 currently",
                List.of("default/web")));
  }

  @Test
  void onlyPodsOfTheLowestOrderAreEvictedAndSkippedOnesStay() {
    pods("first", "second", "stays", "waits");
    evictions("first", 201, "{\"kind\":\"Status\",\"status\":\"Success\"}");
    DrainRules rules =
        (labels, _) ->
            Optional.ofNullable(
                Map.of(
                        "first", new Rule(Behavior.DRAIN, -5),
                        "second", new Rule(Behavior.DRAIN, -1),
                        "stays", new Rule(Behavior.SKIP, 0),
                        "waits", new Rule(Behavior.WAIT_COMPLETED, 0))
                    .get(labels.get("app")));

    DrainResult result = connection.drain().pass("n1", rules, false, NOW);

    assertThat(result)
        .isEqualTo(
            new DrainResult(
                List.of("default/first"),
                Map.of(),
                List.of("default/second"),
                List.of(),
                List.of("default/waits"),
                List.of("default/stays")));
  }

  @Test
  void aPodGoneMeanwhileNeedsNoEviction() {
    pods("web");
    evictions("web", 404, "{\"kind\":\"Status\",\"status\":\"Failure\",\"code\":404}");

    assertThat(connection.drain().pass("n1", DrainRules.none(), false, NOW).complete()).isTrue();
  }

  @Test
  void podsOfAnUnreachableNodeAreGivenOneSecondInsteadOfTheirOwnGracePeriod() throws Exception {
    pods("database");
    evictions("database", 201, "{\"kind\":\"Status\",\"status\":\"Success\"}");

    connection.drain().pass("n1", DrainRules.none(), true, NOW);

    assertThat(lastEviction()).contains("\"gracePeriodSeconds\":1");

    connection.drain().pass("n1", DrainRules.none(), false, NOW);

    assertThat(lastEviction()).doesNotContain("gracePeriodSeconds");
  }

  /**
   * A StatefulSet's next Pod, perhaps on a Node that stays, has the name of the one listed here.
   */
  @Test
  void onlyThePodThatWasListedIsEvictedAndNotItsSuccessorOfTheSameName() throws Exception {
    pods("database-0");
    evictions(
        "database-0",
        409,
        """
        {"kind":"Status","status":"Failure","code":409,"reason":"Conflict",
         "message":"the UID in the precondition does not match the UID in record"}
        """);

    DrainResult result = connection.drain().pass("n1", DrainRules.none(), false, NOW);

    assertThat(lastEviction())
        .contains("\"deleteOptions\":{\"preconditions\":{\"uid\":\"uid-database-0\"}}");
    assertThat(result.complete()).as("the next pass sees whether it is gone").isFalse();
  }

  /** A cloud may delete the disks that are attached to a host together with it. */
  @Test
  void volumesAreNamedUntilTheyAreDetachedButForThoseOfPodsThatStay() {
    attach("pv-database", "n1");
    attach("pv-logs", "n1");
    attach("pv-elsewhere", "n2");
    api.direct()
        .persistentVolumeClaims()
        .inNamespace("default")
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("logs")
                .endMetadata()
                .withNewSpec()
                .withVolumeName("pv-logs")
                .endSpec()
                .build())
        .create();
    page("", List.of(withVolume("agent", "logs"), withVolume("database", "data")), null);
    DrainRules rules =
        (labels, _) ->
            labels.get("app").equals("agent")
                ? Optional.of(new Rule(Behavior.SKIP, 0))
                : Optional.empty();

    assertThat(connection.volumes().attachedTo("n1", rules, NOW)).containsExactly("pv-database");
    assertThat(connection.volumes().attachedTo("n3", rules, NOW)).isEmpty();
  }

  /** A Node may know of a volume for a little longer than its VolumeAttachment lives. */
  @Test
  void aVolumeThatOnlyTheNodeReportsIsWaitedForToo() {
    page("", List.of(), null);
    api.direct()
        .nodes()
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName("n1")
                .endMetadata()
                .withNewStatus()
                .addNewVolumesAttached("", "kubernetes.io/csi/ebs^vol-1")
                .endStatus()
                .build())
        .update();

    assertThat(connection.volumes().attachedTo("n1", DrainRules.none(), NOW))
        .containsExactly("kubernetes.io/csi/ebs^vol-1");
  }

  private static Pod withVolume(String name, String claim) {
    return new PodBuilder(pod(name))
        .editSpec()
        .addNewVolume()
        .withName("v")
        .withNewPersistentVolumeClaim(claim, false)
        .endVolume()
        .endSpec()
        .build();
  }

  private void attach(String volume, String node) {
    api.direct()
        .storage()
        .v1()
        .volumeAttachments()
        .resource(
            new VolumeAttachmentBuilder()
                .withNewMetadata()
                .withName("csi-" + volume)
                .endMetadata()
                .withNewSpec()
                .withAttacher("csi.example.org")
                .withNodeName(node)
                .withNewSource()
                .withPersistentVolumeName(volume)
                .endSource()
                .endSpec()
                .withNewStatus()
                .withAttached(true)
                .endStatus()
                .build())
        .create();
  }

  private String lastEviction() throws InterruptedException {
    return api.server().getLastRequest().getBody().readUtf8();
  }

  @Test
  void aMissingNodeIsNamed() {
    assertThatThrownBy(() -> connection.drain().pass("gone", DrainRules.none(), false, NOW))
        .isInstanceOfSatisfying(
            WorkloadException.class, e -> assertThat(e.problem()).isEqualTo(Problem.NOT_FOUND))
        .hasMessage("Node gone does not exist in ns/c1");
  }

  // The mock server does not select by field, so the listing is scripted, in two pages.
  private void pods(String... names) {
    List<Pod> pods = Stream.of(names).map(DrainTest::pod).toList();
    page("", pods.subList(0, 1), "more");
    page("continue=more&", pods.subList(1, pods.size()), null);
  }

  private void page(String query, List<Pod> pods, String next) {
    api.server()
        .expect()
        .get()
        .withPath("/api/v1/pods?" + query + "fieldSelector=spec.nodeName%3Dn1&limit=100")
        .andReturn(
            200,
            new PodListBuilder()
                .withItems(pods)
                .withNewMetadata()
                .withContinue(next)
                .endMetadata()
                .build())
        .always();
  }

  private static Pod pod(String name) {
    return new PodBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName(name)
        .withUid("uid-" + name)
        .addToLabels("app", name)
        .endMetadata()
        .withNewSpec()
        .withNodeName("n1")
        .endSpec()
        .build();
  }

  private void evictions(String pod, int code, String answer) {
    api.server()
        .expect()
        .post()
        .withPath("/api/v1/namespaces/default/pods/" + pod + "/eviction")
        .andReturn(code, answer)
        .always();
  }
}
