package io.clusterapi.cluster.operation;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.topology.TemplateClaims;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The patches by which cluster-svc changes the metadata of other services' objects. */
class MetadataPatchesTest {

  private final Vertx vertx = Vertx.vertx();
  private final List<String> patches = new ArrayList<>();
  private ObjectNode stored;

  private final ServiceClient services =
      new ServiceClient(
          vertx, new InternalTls(_ -> Optional.empty()), _ -> Optional.empty(), null) {
        @Override
        public ServiceClient as(String user) {
          return this;
        }

        @Override
        public Future<Reply> send(
            Owner owner, HttpMethod method, String path, Map<String, String> headers, byte[] body) {
          if (method.equals(HttpMethod.PATCH)) {
            assertThat(headers).containsEntry("Content-Type", "application/merge-patch+json");
            patches.add(new String(body, StandardCharsets.UTF_8));
          }
          return Future.succeededFuture(new Reply(200, stored));
        }
      };

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void aClassJoinsTheOtherOwnersAndReplacesItsPredecessor() {
    stored =
        read(
            """
            metadata:
              {name: t, namespace: a, uid: uid-t, resourceVersion: "7", ownerReferences:
                [{kind: ClusterClass, name: other, uid: o}, {kind: ClusterClass, name: aws, uid: old}]}
            """);

    claim("uid-t");

    assertThat(patches)
        .map(MetadataPatchesTest::read)
        .containsExactly(
            read(
                """
                metadata:
                  resourceVersion: "7"
                  ownerReferences:
                  - {kind: ClusterClass, name: other, uid: o}
                  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: ClusterClass, name: aws, uid: uid-aws}
                """));
  }

  @Test
  void aRepeatedClaimAndTheClaimOfAnEarlierTemplateChangeNothing() {
    stored = read("metadata: {name: t, uid: uid-t, ownerReferences: [{uid: uid-aws}]}");
    claim("uid-t");
    stored = read("metadata: {name: t, uid: uid-new}");
    claim("uid-t");

    assertThat(patches).isEmpty();
  }

  @Test
  void aSetWithoutMachinesLosesOnlyTheFinalizerOfTheTopology() {
    String set =
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineSet
        metadata: {name: s, namespace: a, resourceVersion: "7", deletionTimestamp: "2026-01-01T00:00:00Z",
          finalizers: [machineset.topology.cluster.x-k8s.io, OTHER]}
        """;
    assertThat(
            ApplyTopology.release(
                read(set.replace("OTHER", "cluster.x-k8s.io/machineset")), services))
        .isEmpty();
    stored = read(set.replace("OTHER", "example.org/f"));

    ApplyTopology.release(stored, services).orElseThrow().await().atMost(PATIENCE);

    assertThat(patches)
        .map(MetadataPatchesTest::read)
        .containsExactly(read("metadata: {resourceVersion: '7', finalizers: [example.org/f]}"));
  }

  private void claim(String uid) {
    String request =
        Mapper.valueToTree(
                new TemplateClaims.Request("a", "AWSMachineTemplate", "t", uid, "aws", "uid-aws"))
            .toString();
    OperationIntent intent =
        new OperationIntent("id", "uid-aws", TemplateClaims.OPERATION, "token", request);
    new OwnTemplate(services)
        .run(new OperationTry(ClusterKey.shared("a"), intent, 1))
        .await()
        .atMost(PATIENCE);
  }

  private static ObjectNode read(String yaml) {
    return (ObjectNode) Manifests.value(yaml, Limits.DEFAULT);
  }
}
