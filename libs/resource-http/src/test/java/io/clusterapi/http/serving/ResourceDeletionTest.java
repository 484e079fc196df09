package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.model.usage.UsageMarks;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Deletions and their policies, as a client sees them over HTTP. */
class ResourceDeletionTest extends OnApiServer {

  @Test
  void deletesACollectionOnlyInsideANamespace() {
    send("POST", CONFIG_MAPS, configMap("a", "1"));

    Reply everywhere = send("DELETE", "/api/v1/configmaps", null);

    assertThat(everywhere.code()).isEqualTo(405);
    assertThat(send("GET", CONFIG_MAPS + "/a", null).code()).isEqualTo(200);
    assertThat(send("DELETE", CONFIG_MAPS, null).code()).isEqualTo(200);
    assertThat(send("GET", CONFIG_MAPS + "/a", null).code()).isEqualTo(404);
  }

  @Test
  void deletesOnlyTheObjectThatWasMeant() {
    send("POST", CONFIG_MAPS, configMap("d", "1"));

    Reply other =
        send("DELETE", CONFIG_MAPS + "/d", "{\"preconditions\":{\"uid\":\"someone-else\"}}");
    Reply gone = send("DELETE", CONFIG_MAPS + "/d", "{\"propagationPolicy\":\"Foreground\"}");

    assertThat(other.code()).isEqualTo(409);
    assertThat(gone.code()).isEqualTo(200);
    assertThat(gone.text("status")).isEqualTo("Success");
    assertThat(send("GET", CONFIG_MAPS + "/d", null).code()).isEqualTo(404);
  }

  @Test
  void passesOnWhatIsToBecomeOfDependants() {
    for (String policy : new String[] {"Background", "Foreground", "Orphan"}) {
      send("POST", CONFIG_MAPS, configMap("d", "1"));
      send("DELETE", CONFIG_MAPS + "/d", "{\"propagationPolicy\":\"" + policy + "\"}");
    }

    assertThat(server.store().propagations())
        .containsExactly(Propagation.BACKGROUND, Propagation.FOREGROUND, Propagation.ORPHAN);
    assertThat(send("DELETE", CONFIG_MAPS + "/d?propagationPolicy=Sideways", null).text("message"))
        .contains("propagationPolicy", "Sideways");
  }

  @Test
  void refusesToOrphanTheDependantsThatOtherServicesRun() {
    List<String> refusing = new ArrayList<>();
    for (Kind kind : Kinds.all()) {
      if (kind.namespaced()) {
        String all = store(kind, "{\"name\":\"a\",\"namespace\":\"default\"}");
        if (send("DELETE", all + "/a?propagationPolicy=Orphan", null).code() == 400) {
          refusing.add(kind.kind());
          assertThat(send("DELETE", all + "?orphanDependents=true", null).code()).isEqualTo(400);
        }
      }
    }

    assertThat(refusing)
        .containsExactlyInAnyOrder("Cluster", "Machine", "MachinePool", "KubeadmControlPlane");
  }

  @Test
  void aPresetOrphanFinalizerIsThePolicyOfADeletionThatNamesNone() {
    for (Kind kind : Kinds.all()) {
      if (!kind.orphanable()) {
        String all =
            store(kind, "{\"name\":\"a\",\"namespace\":\"default\",\"finalizers\":[\"orphan\"]}");

        for (String path : List.of(all, all + "/a", all + "/a?dryRun=All")) {
          assertThat(send("DELETE", path, null).text("message"))
              .contains(kind.kind() + " a", "metadata.finalizers", "orphan");
        }
        assertThat(send("DELETE", all + "/a?propagationPolicy=Background", null).code())
            .isEqualTo(200);
      }
    }
  }

  @Test
  void aDryRunRefusesTheDeletionThatTheRealCallRefuses() {
    Kind kind = Kinds.findByArgument("Cluster").orElseThrow();
    String all = store(kind, "{\"name\":\"free\",\"namespace\":\"default\"}");
    store(
        kind,
        "{\"name\":\"needed\",\"namespace\":\"default\",\"annotations\":{\"%s\":\"true\"}}"
            .formatted(Protection.ANNOTATION));

    for (String path : List.of(all + "/needed", all)) {
      assertThat(send("DELETE", path + "?dryRun=All", null).code()).as(path).isEqualTo(403);
    }
    assertThat(send("DELETE", all + "/free?dryRun=All", null).code()).isEqualTo(200);
    assertThat(server.store().propagations()).isEmpty();
    assertThat(send("DELETE", all + "/needed", null).code()).isEqualTo(403);
  }

  @Test
  void aTemplateInUseIsGoneForClientsAndCanBeCreatedAgain() throws Exception {
    String all =
        "/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/default/awsmachinetemplates";
    String retained = all + "?labelSelector=" + UsageMarks.RETAINED;
    String manifest =
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSMachineTemplate",
         "metadata":{"name":"t"},"spec":{"template":{"spec":{"instanceType":"t3.large"}}}}\
        """;
    send("POST", DEPLOYMENTS, DEPLOYMENT);
    String version = send("POST", all, manifest).text("metadata", "resourceVersion");
    assertThat(send("POST", all, manifest).code()).isEqualTo(409);

    try (var events = watch(all + "?watch=true&resourceVersion=" + version)) {
      assertThat(warnings(send("DELETE", all + "/t?dryRun=All", null)))
          .contains("MachineDeployment default/md");
      assertThat(send("DELETE", all + "/t", null).text("status")).isEqualTo("Success");
      assertThat(events.readLine()).contains("DELETED");
      assertThat(
              List.of(
                  send("GET", all + "/t", null),
                  send("DELETE", all + "/t", null),
                  merge(all + "/t", "{}")))
          .extracting(Reply::code)
          .containsOnly(404);
      assertThat(send("GET", all, null).body().path("items")).isEmpty();
      assertThat(send("GET", retained, null).body().path("items")).hasSize(1);
      assertThat(
              send("GET", all + "/t", null, "X-Remote-User", "system:capi:topology")
                  .body()
                  .toString())
          .contains("t3.large")
          .doesNotContain(UsageMarks.RETAINED, UsageMarks.USED_BY);

      assertThat(send("POST", all + "?dryRun=All", manifest).code()).isEqualTo(201);
      assertThat(warnings(send("POST", all, manifest.replace("t3.", "m5."))))
          .contains("existing Machines keep the old spec");
      assertThat(events.readLine()).contains("ADDED", "m5.large");
    }

    send("DELETE", all + "/t", null);
    assertThat(send("DELETE", all + "/t?gracePeriodSeconds=0", null).code()).isEqualTo(200);
    assertThat(send("GET", retained, null).body().path("items")).isEmpty();
  }

  @Test
  void applyingHeldCredentialsAgainCancelsTheirDeletion() {
    server.useCredentials(
        new ObjectUser(
            "", "AzureCluster", "default", "shop", "shop", Need.CREDENTIALS, true, true));
    String path = "/api/v1/namespaces/default/secrets/login";
    String manifest =
        """
        {"apiVersion":"v1","kind":"Secret","data":{"clientSecret":"YQ=="},
         "metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{}"}}}\
        """;
    apply(path + "?fieldManager=git", manifest);

    for (Runnable cancel :
        List.<Runnable>of(
            () -> apply(path + "?fieldManager=git&force=true", manifest),
            () -> merge(path, manifest),
            () -> merge(path, usedBy("null")))) {
      send("DELETE", path, null);
      apply(path + "?fieldManager=git&force=true&dryRun=All", manifest);
      assertThat(
              merge(path, "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}")
                  .text("metadata", "deletionTimestamp"))
          .isNotEmpty();
      cancel.run();
      assertThat(send("GET", path, null).body().toString())
          .contains("clientSecret")
          .doesNotContain("deletionTimestamp", UsageMarks.USED_BY);
    }
  }

  @Test
  void noOtherDeletionCanBeCanceled() {
    String path = DEPLOYMENTS + "/md";
    send("POST", DEPLOYMENTS, DEPLOYMENT);
    merge(path, "{\"metadata\":{\"finalizers\":[\"example.com/wait\"]}}");
    send("DELETE", path, null);

    merge(path, usedBy("\"copied\""));
    merge(path, usedBy("null"));
    assertThat(apply(path + "?fieldManager=git", DEPLOYMENT).text("metadata", "deletionTimestamp"))
        .isNotEmpty();
  }

  private static String usedBy(String value) {
    return "{\"metadata\":{\"annotations\":{\"%s\":%s}}}".formatted(UsageMarks.USED_BY, value);
  }

  private static String warnings(Reply reply) {
    return reply.response().headers().allValues("Warning").toString();
  }
}
