package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.deletion.ClusterSource;
import io.clusterapi.http.deletion.KeyGuard;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.feature.Feature;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What becomes of what clients send, as in Kubernetes. */
class WriteHandlerTest {
  private static final String IDENTITIES =
      "/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusterstaticidentities";
  private static final String DEPLOYMENTS =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/machinedeployments";
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";

  private final InMemoryStore store = new InMemoryStore();
  private final KeyGuard keys = new KeyGuard(store, ClusterSource.of(store));
  private final WriteHandler writing =
      new WriteHandler(
          store,
          new ModelRules(),
          keys,
          Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC));

  /** Helm and Argo CD put their namespace into everything they send. */
  @Test
  void aNamespaceGivenForAnObjectOutsideNamespacesIsDropped() {
    String identity =
        """
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"AWSClusterStaticIdentity",
         "metadata":{"name":"key","namespace":"argocd"%s},
         "spec":{"secretRef":"key","allowedNamespaces":{}}}
        """;

    ObjectNode created = create(IDENTITIES, "argocd", identity.formatted(""));
    ObjectNode applied = apply(IDENTITIES + "/key", "argocd", identity.formatted(""));
    ObjectNode replaced =
        replace(
            IDENTITIES + "/key",
            identity.formatted(
                ",\"resourceVersion\":\"%s\""
                    .formatted(Metadata.text(applied, "resourceVersion"))));

    assertThat(created.path("metadata").has("namespace")).isFalse();
    assertThat(applied.path("metadata").has("namespace")).isFalse();
    assertThat(replaced.path("metadata").has("namespace")).isFalse();
  }

  /** The gateway holds writes while a service restarts, and releases them together. */
  @Test
  void manyPatchesOfOneObjectAtOnceAreAllStored() {
    create(CONFIG_MAPS, "one", configMap("1", ""));
    Deque<Runnable> afterReading = new ArrayDeque<>();
    ObjectRules slow =
        new ModelRules() {
          @Override
          public Uni<ObjectNode> completed(
              Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
            return Uni.createFrom().item(object).emitOn(afterReading::add);
          }
        };
    WriteHandler racing = new WriteHandler(store, slow, keys, Clock.systemUTC());
    List<CompletableFuture<Answer>> answers = new ArrayList<>();

    for (int i = 0; i < 200; i++) {
      answers.add(
          racing
              .patch(
                  call(CONFIG_MAPS + "/a", "one", WriteHandler.MERGE_PATCH),
                  bytes("{\"data\":{\"k%d\":\"x\"}}".formatted(i)))
              .subscribeAsCompletionStage());
    }
    int tries = 0;
    for (; !afterReading.isEmpty(); tries++) {
      afterReading.remove().run();
    }

    assertThat(answers).allSatisfy(answer -> assertThat(answer).isCompleted());
    assertThat(answers.get(199).join().body().path("data")).hasSize(201);
    assertThat(tries).isLessThan(2 * 200);
  }

  @Test
  void aClientNeitherSetsNorRemovesTheStateOfARollout() {
    String copied = ",\"annotations\":{\"%s\":\"copied\"}".formatted(RolloutAnnotations.STATE);
    assertThat(create(CONFIG_MAPS, "one", configMap("1", copied)).toString())
        .doesNotContain("copied");
    StoredResource stored =
        store.find(Kinds.of(ConfigMap.class), "default", "a").await().indefinitely().orElseThrow();
    ObjectNode planned = stored.object().deepCopy();
    JsonNode state =
        planned.withObject("/metadata/annotations").put(RolloutAnnotations.STATE, "{}");
    store.replace(stored, planned, List.of()).await().indefinitely();

    for (String sent : List.of("", copied)) {
      assertThat(replace(CONFIG_MAPS + "/a", configMap("1", sent)).at("/metadata/annotations"))
          .isEqualTo(state);
      assertThat(apply(CONFIG_MAPS + "/a", "one", configMap("1", sent)).at("/metadata/annotations"))
          .isEqualTo(state);
    }
  }

  @Test
  void whoOwnsWhatIsNotForgottenForAListNobodyCanRead() {
    create(CONFIG_MAPS, "one", configMap("1", ""));

    replace(
        CONFIG_MAPS + "/a",
        configMap("1", ",\"managedFields\":[{\"manager\":\"x\",\"fields\":1}]"));

    assertThatThrownBy(() -> apply(CONFIG_MAPS + "/a", "two", configMap("2", "")))
        .hasMessageContaining("conflict with \"one\"");
  }

  @Test
  void aWriteOfTheStatusCannotSayWhoOwnsTheRest() {
    String deployment =
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment",
         "metadata":{"name":"md"},
         "spec":{"clusterName":"demo","replicas":%d,
           "template":{"spec":{"clusterName":"demo","bootstrap":{"dataSecretName":"data"},
             "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io",
               "kind":"AWSMachineTemplate","name":"t"}}}}}
        """;
    create(DEPLOYMENTS, "one", deployment.formatted(2));

    done(
        writing.patch(
            call(DEPLOYMENTS + "/md/status", "controller", "application/merge-patch+json"),
            bytes("{\"metadata\":{\"managedFields\":[]},\"status\":{\"replicas\":2}}")));

    assertThatThrownBy(() -> apply(DEPLOYMENTS + "/md", "two", deployment.formatted(3)))
        .hasMessageContaining("conflict with \"one\"");
  }

  @Test
  void theTextOfASecretBelongsToItsManagerAsTheDataItBecomes() {
    create(SECRETS, "one", secret("\"stringData\":{\"a\":\"1\"}"));

    assertThatThrownBy(() -> apply(SECRETS + "/s", "two", secret("\"data\":{\"a\":\"Mg==\"}")))
        .hasMessageContaining("conflict with \"one\"")
        .hasMessageContaining(".data.a");
  }

  @Test
  void aPasswordNoLongerAppliedAsTextIsNotKept() {
    apply(SECRETS + "/s", "flux", secret("\"stringData\":{\"a\":\"1\",\"b\":\"2\"}"));

    ObjectNode left = apply(SECRETS + "/s", "flux", secret("\"stringData\":{\"a\":\"1\"}"));

    assertThat(left.path("data")).hasToString("{\"a\":\"MQ==\"}");
  }

  /** As base64 and openssl write it. What lacks its padding no client in Go could read again. */
  @Test
  void base64MayBeWrappedIntoLinesAndIsGivenBackInOne() {
    ObjectNode wrapped =
        create(SECRETS, "one", secret("\"data\":{\"a\":\"aHVu\\r\\ndGVyMg==\\n\"}"));
    ObjectNode unpadded = apply(SECRETS + "/s", "one", secret("\"data\":{\"b\":\"aHVudGVyMg\"}"));
    ObjectNode map =
        create(
            CONFIG_MAPS,
            "one",
            configMap("1", "")
                .replace("\"data\"", "\"binaryData\":{\"b\":\"MTIz\\nNDU2\"},\"data\""));

    assertThat(wrapped.at("/data/a").asText()).isEqualTo("aHVudGVyMg==");
    assertThat(unpadded.at("/data/b").asText()).isEqualTo("aHVudGVyMg==");
    assertThat(map.at("/binaryData/b").asText()).isEqualTo("MTIzNDU2");
    assertThatThrownBy(() -> apply(SECRETS + "/s", "one", secret("\"data\":{\"b\":\"MTIz NDU2\"}")))
        .hasMessageContaining("must be base64");
  }

  /** Without it everybody who turns to kubectl apply --server-side conflicts with himself. */
  @Test
  void whatKubectlAppliedOnTheClientItMayChangeOnTheServer() {
    create(CONFIG_MAPS, "kubectl-client-side-apply", configMap("1", lastApplied("1")));

    ObjectNode changed = apply(CONFIG_MAPS + "/a", "kubectl", configMap("2", ""));

    assertThat(changed.path("data").path("k").asText()).isEqualTo("2");
  }

  @Test
  void whatSomebodyElseChangedSinceKubectlAppliedItIsAConflict() {
    create(CONFIG_MAPS, "kubectl-client-side-apply", configMap("1", lastApplied("1")));
    done(
        writing.patch(
            call(CONFIG_MAPS + "/a", "editor", "application/merge-patch+json"),
            bytes("{\"data\":{\"k\":\"9\"}}")));

    assertThatThrownBy(() -> apply(CONFIG_MAPS + "/a", "kubectl", configMap("2", "")))
        .isInstanceOf(ApiFailure.class)
        .hasMessageContaining("conflict with \"editor\"");
  }

  private static final String DEPLOYMENT =
      """
      {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment","metadata":{"name":"md"},
       "spec":{"clusterName":"demo","replicas":%d,%s
         "template":{"spec":{"clusterName":"demo","bootstrap":{"dataSecretName":"data"},
           "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io",
             "kind":"AWSMachineTemplate","name":"t"}}}}}
      """;

  @Test
  void everyKindOfWriteKeepsTheFieldsOfANewerBuild() {
    create(DEPLOYMENTS, "one", DEPLOYMENT.formatted(1, ""));
    Kind kind = call(DEPLOYMENTS, "", "").kind();
    StoredResource stored = store.find(kind, "default", "md").await().indefinitely().orElseThrow();
    ObjectNode newer = stored.object().deepCopy();
    newer.withObject("/spec/template/spec").put("colour", "blue");
    newer.withObject("/spec/deletion").put("speed", 3);
    newer = store.replace(stored, newer, List.of()).await().indefinitely().object().deepCopy();
    String md = DEPLOYMENTS + "/md";

    newer.withObject("/spec").put("replicas", 2);
    Answer sentBack =
        writing
            .replace(call(md, "one", "application/json"), Mapper.toBytes(newer))
            .await()
            .indefinitely();
    ObjectNode applied = apply(md, "one", DEPLOYMENT.formatted(2, "\"paused\":true,"));
    String inOlderVersion = md.replace("v1beta2", "v1beta1");
    done(
        writing.patch(
            call(inOlderVersion, "two", WriteHandler.MERGE_PATCH),
            bytes("{\"spec\":{\"replicas\":4}}")));
    ObjectNode patched = store.find(kind, "default", "md").await().indefinitely().get().object();
    ObjectNode leftOut = patched.deepCopy();
    leftOut.withObject("/spec/template/spec").remove("colour");
    leftOut.withObject("/spec").put("replicas", 5).remove("deletion");
    ObjectNode replaced = replace(md, leftOut.toString());

    assertThat(sentBack.warnings()).isEmpty();
    assertThat(List.of(sentBack.body(), applied, patched, replaced))
        .extracting(object ->
            "%s %s %s"
                .formatted(
                    object.at("/spec/replicas"),
                    object.at("/spec/template/spec/colour").asText(),
                    object.at("/spec/deletion/speed")))
        .containsExactly("2 blue 3", "2 blue 3", "4 blue 3", "5 blue 3");
  }

  @Test
  void aFieldAboveTheStoredLevelIsRefusedWithTheCommandThatRaisesIt() {
    ModelRules newer =
        new ModelRules() {
          @Override
          public Features features() {
            return new Features(List.of(Feature.field(6, "MachineDeployment", "spec.paused")));
          }
        };
    WriteHandler gated = new WriteHandler(store, newer, keys, Clock.systemUTC());
    Call apply = call(DEPLOYMENTS + "/md", "one", WriteHandler.APPLY_PATCH);
    done(gated.patch(apply, bytes(DEPLOYMENT.formatted(1, ""))));

    assertThatThrownBy(
            () -> done(gated.patch(apply, bytes(DEPLOYMENT.formatted(1, "\"paused\":true,")))))
        .isInstanceOf(ApiFailure.class)
        .hasMessageStartingWith("machinedeployments.cluster.x-k8s.io \"md\" is forbidden: ")
        .hasMessageContaining("the field spec.paused needs feature level 6")
        .hasMessageEndingWith("clusterctl upgrade level 6");
  }

  private ObjectNode create(String path, String manager, String body) {
    return done(writing.create(call(path, manager, "application/json"), bytes(body)));
  }

  private ObjectNode replace(String path, String body) {
    return done(writing.replace(call(path, "replacer", "application/json"), bytes(body)));
  }

  private ObjectNode apply(String path, String manager, String body) {
    return done(writing.patch(call(path, manager, WriteHandler.APPLY_PATCH), bytes(body)));
  }

  private static ObjectNode done(Uni<Answer> answer) {
    return answer.await().indefinitely().body();
  }

  private static Call call(String address, String manager, String contentType) {
    ApiPath path = ApiPath.parse(address).orElseThrow();
    Optional<Kind> kind = Kinds.find(path.group(), path.resource());
    return new Call(
        kind.orElseThrow(),
        path,
        Map.of("fieldManager", manager),
        Representation.JSON,
        contentType,
        "somebody",
        "test");
  }

  private static String configMap(String value, String metadata) {
    return "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"a\"%s},\"data\":{\"k\":\"%s\"}}"
        .formatted(metadata, value);
  }

  private static String lastApplied(String value) {
    return ",\"annotations\":{\"kubectl.kubernetes.io/last-applied-configuration\":\"%s\"}"
        .formatted(configMap(value, "").replace("\"", "\\\""));
  }

  private static String secret(String fields) {
    return "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"s\"},%s}"
        .formatted(fields);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
