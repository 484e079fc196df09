package io.clusterapi.gateway.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.Patience;
import io.clusterapi.events.FieldProblem;
import io.clusterapi.events.ManifestAction;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.Outcome;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.api.Namespaces;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.serving.ApiServer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.schemas.EventCodec;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestApplierTest {
  private static final String MANIFEST =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: one}
      data: {a: b}
      ---
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
      kind: KubeadmConfigTemplate
      metadata: {name: two}
      spec: {template: {spec: {filez: []}}}
      """;

  private final Vertx vertx = Vertx.vertx();
  private final List<String> audited = new CopyOnWriteArrayList<>();
  private final List<String> used = new CopyOnWriteArrayList<>();
  private final ApiServer server = new ApiServer(Kinds.ownedBy(Owner.CONTROLPLANE));
  private final FakeIdStore ids = new FakeIdStore(server.store().inbox());
  private volatile WriteOnce.IdStore idStore = ids;
  private volatile boolean leaving = true;
  private long offset;
  private ManifestApplier applier = newApplier(server.url(), Duration.ofMillis(600));

  private ManifestApplier newApplier(String owner, Duration patience) {
    Forwarding forwarding =
        new Forwarding(
            vertx,
            new InternalTls(_ -> Optional.empty()),
            new Owners(Map.of(Owner.CONTROLPLANE, owner)),
            InternalToken.of(ApiServer.TOKEN));
    return new ManifestApplier(
        vertx,
        forwarding,
        new Writes(forwarding, Host.NONE),
        new WriteOnce((service, request) -> idStore.call(service, request)),
        new Namespaces() {
          @Override
          public boolean isTerminating(String namespace) {
            return leaving && namespace.equals("leaving");
          }

          @Override
          public void recordUse(String namespace, Owner owner) {
            used.add(namespace);
          }

          @Override
          public Future<Void> awaitCreations() {
            return Future.succeededFuture();
          }
        },
        (user, right, code) ->
            audited.add(
                "%s %s %s %s/%s %d"
                    .formatted(
                        user.name(),
                        right.verb(),
                        right.resource(),
                        right.namespace(),
                        right.name(),
                        code)),
        2 * 1024 * 1024,
        patience);
  }

  @AfterEach
  void stop() {
    server.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void aResultQuotesSubmittedValuesButNoStoredOnes() {
    ManifestObject submitted =
        Manifests.read("{apiVersion: v1, kind: A, metadata: {name: a}, b: banana}", Limits.DEFAULT)
            .getFirst();
    String refusal =
        "[b: Invalid value: \"banana\": no version, c: Invalid value: \"hunter2\": no number]";
    ManifestResult.Builder answer =
        ManifestResult.newBuilder()
            .setSubmission("s")
            .setDocument(0)
            .setCode(422)
            .setMessage(refusal)
            .setWarnings(List.of(refusal))
            .setProblems(List.of(new FieldProblem("c", refusal)));

    ManifestResult result = Results.redact(answer, submitted);

    assertThat(
            List.of(
                result.getMessage(),
                result.getWarnings().getFirst(),
                result.getProblems().getFirst().getMessage()))
        .containsOnly(refusal.replace("\"hunter2\"", "[hidden]"));
  }

  @Test
  void eachObjectHasItsOwnFate() {
    List<ManifestResult> results = run(ManifestAction.APPLY, MANIFEST);

    assertThat(results).extracting(ManifestResult::getDocument).containsExactly(0, 1);
    assertThat(results.get(0).getOutcome()).isEqualTo(Outcome.ACCEPTED);
    assertThat(results.get(0).getResourceVersion()).isPositive();
    assertThat(results.get(1).getOutcome()).isEqualTo(Outcome.REFUSED);
    assertThat(results.get(1).getCode()).isEqualTo(400);
    assertThat(results.get(1).getMessage()).contains("spec.template.spec.filez");
  }

  @Test
  void aSubmissionDeliveredTwiceChangesNothing() {
    run(ManifestAction.APPLY, MANIFEST);

    assertThat(run(ManifestAction.APPLY, MANIFEST).getFirst().getOutcome())
        .isEqualTo(Outcome.UNCHANGED);
  }

  @Test
  void aDryRunSaysWhetherItWouldChangeAnything() {
    run(ManifestAction.APPLY, MANIFEST);

    assertThat(dryRun(MANIFEST.replace("{a: b}", "{a: c}")).getOutcome())
        .isEqualTo(Outcome.ACCEPTED);
    assertThat(dryRun(MANIFEST).getOutcome()).isEqualTo(Outcome.UNCHANGED);
  }

  @Test
  void deletingIsAcceptedOnceAndUnchangedAfterwards() {
    run(ManifestAction.APPLY, MANIFEST);

    assertThat(run(ManifestAction.DELETE, MANIFEST).getFirst().getOutcome())
        .isEqualTo(Outcome.ACCEPTED);
    assertThat(run(ManifestAction.DELETE, MANIFEST).getFirst().getOutcome())
        .isEqualTo(Outcome.UNCHANGED);
  }

  @Test
  void whatIsChangedFromTheTopicIsAuditedAsWhatIsChangedOverHttp() {
    run(ManifestAction.APPLY, MANIFEST);
    run(ManifestAction.DELETE, MANIFEST);

    assertThat(audited)
        .containsExactly(
            "system:capi:manifests patch configmaps default/one 201",
            "system:capi:manifests patch kubeadmconfigtemplates default/two 400",
            "system:capi:manifests delete configmaps default/one 200",
            "system:capi:manifests delete kubeadmconfigtemplates default/two 404");
  }

  @Test
  void whatCannotBeReadIsRefusedAsAWhole() {
    for (String manifest :
        List.of(
            "kind: [",
            "a: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]\ne: [*d,*d,*d,*d,*d,*d,*d,*d,*d]\n",
            "x: " + "y".repeat(3_000_000))) {
      List<ManifestResult> results = run(ManifestAction.APPLY, manifest);

      assertThat(results).hasSize(1);
      assertThat(results.getFirst().getDocument()).isEqualTo(-1);
      assertThat(results.getFirst().getOutcome()).isEqualTo(Outcome.REFUSED);
    }
  }

  @Test
  void anObjectMakesItsNamespaceAndOneThatIsBeingDeletedTakesNone() {
    run(ManifestAction.APPLY, MANIFEST);
    ManifestResult late =
        run(
                ManifestAction.APPLY,
                MANIFEST.replace("{name: one}", "{name: one, namespace: leaving}"))
            .getFirst();

    assertThat(used).containsOnly("default");
    assertThat(late.getCode()).isEqualTo(403);
    assertThat(late.getMessage()).contains("namespace leaving is being deleted");
  }

  @Test
  void secretsAreRefusedOnThisWay() {
    ManifestResult result =
        run(
                ManifestAction.APPLY,
                "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {p: hunter2}\n")
            .getFirst();

    assertThat(result.getCode()).isEqualTo(403);
    assertThat(result.getMessage()).doesNotContain("hunter2");
  }

  @Test
  void nobodyChangesRightsOnThisWay() {
    for (Kind kind : AccessKinds.ALL) {
      for (ManifestAction action : List.of(ManifestAction.APPLY, ManifestAction.DELETE)) {
        String manifest =
            "apiVersion: %s\nkind: %s\nmetadata: {name: a}\n"
                .formatted(kind.apiVersion(), kind.kind());
        assertThat(run(action, manifest).getFirst().getMessage()).contains("not accepted on Kafka");
      }
    }
  }

  @Test
  void anOwnerThatStaysAwayIsARefusalThatSaysSo() {
    server.close();

    ManifestResult result = run(ManifestAction.APPLY, MANIFEST).getFirst();

    assertThat(result.getCode()).isEqualTo(503);
    assertThat(result.getReason()).isEqualTo("ServiceUnavailable");
  }

  @Test
  void aWriteWithAnUnknownOutcomeIsRepeated() {
    applier = newApplier(serveWrites(504, 200), Patience.PATIENCE);

    assertThat(run(ManifestAction.DELETE, MANIFEST).getFirst().getCode()).isEqualTo(200);
  }

  @Test
  void anOutageDoesNotHideThatAnEarlierTryMayBeStored() {
    applier = newApplier(serveWrites(504, 503), Duration.ofMillis(600));

    assertThat(run(ManifestAction.DELETE, MANIFEST).getFirst().getCode()).isEqualTo(504);
  }

  @Test
  void aKindNobodyServesIsRefusedWithItsName() {
    ManifestResult result =
        run(ManifestAction.APPLY, "apiVersion: v9/x\nkind: Teapot\nmetadata: {name: t}\n")
            .getFirst();

    assertThat(result.getCode()).isEqualTo(404);
    assertThat(result.getMessage()).contains("Teapot");
  }

  @Test
  void aRepeatUndoesNothingAlsoIfItsFirstWriteChangedNothing() {
    deliver(
        set("a", "capi-id=0", "capi-action=delete"),
        set("a", "capi-id=1"),
        set("a", "capi-id=2"),
        set("b"));
    restart();

    assertThat(
            deliver(
                set("a", "capi-id=0", "capi-action=delete"),
                set("a", "capi-id=1"),
                set("a", "capi-id=2")))
        .extracting(ManifestResult::getReason)
        .containsOnly("Repeated");
    assertThat(stored()).hasValue("b");
  }

  @Test
  void aGatewayThatDiesRightAfterAWriteHasStoredItsId() {
    Submission[] records = {set("a"), set("b"), set("b", "capi-action=delete")};
    for (Submission record : records) {
      idStore =
          (owner, request) ->
              request.path("take").isEmpty()
                  ? ids.call(owner, request)
                  : Future.failedFuture(ApiFailure.badRequest("dead"));
      deliver(record);
      restart();
    }
    deliver(set("c"));

    assertThat(deliver(records)).extracting(ManifestResult::getReason).containsOnly("Repeated");
    assertThat(stored()).hasValue("c");
  }

  @Test
  void aGatewayThatFrozeBeforeItsWriteUndoesNothing() {
    Submission first = set("a");
    deliver(first, set("b"));
    idStore =
        (owner, request) ->
            request.path("take").isEmpty()
                ? Future.succeededFuture(WriteOnce.empty(200))
                : ids.call(owner, request);

    assertThat(deliver(first).getFirst().getReason()).isEqualTo("Repeated");
    assertThat(stored()).hasValue("b");
  }

  @Test
  void aRecordThatAnOutageRefusedDoesNotOvertakeItsSuccessorAfterARestart() {
    restart();
    Submission[] records = {set("a"), set("b")};
    idStore = (_, _) -> Future.succeededFuture(WriteOnce.empty(503));
    assertThat(deliver(records[0]).getFirst().getCode()).isEqualTo(503);
    idStore = ids;
    deliver(records[1]);
    restart();

    assertThat(deliver(records)).extracting(ManifestResult::getCode).containsExactly(409, 200);
    assertThat(stored()).hasValue("b");
  }

  @Test
  void aRefusedRecordStaysRefusedButItsSenderMayTryTheIdAgain() {
    String[] headers = {"capi-id=1", "capi-namespace=leaving"};
    Submission refused = set("a", headers);
    assertThat(deliver(refused, refused)).extracting(ManifestResult::getCode).containsOnly(403);
    leaving = false;

    assertThat(deliver(refused, set("a", headers)))
        .extracting(ManifestResult::getCode)
        .containsExactly(409, 201);
  }

  @ParameterizedTest
  @ValueSource(strings = {"capi-action=apply", "capi-action=delete"})
  void aReusedIdAppliesItsEarlierContentAgainButARedeliveryDoesNot(String action) {
    String id = "capi-id=1";
    Submission[] records = {set("a", id), set("a", id), set("b", id, action), set("a", id)};
    deliver(records);
    assertThat(stored()).hasValue("a");

    deliver(set("c"), set("d", id, "capi-dry-run=true"));
    restart();
    assertThat(deliver(records[1], records[2], records[3], set("a", id)))
        .extracting(ManifestResult::getReason)
        .containsOnly("Repeated");
    assertThat(stored()).hasValue("c");
  }

  @Test
  void anUnknownHeaderIsAWarning() {
    ManifestResult result = deliver(set("a", "capi-actor=ci", "capi-uid=7", "b3=1")).getFirst();

    assertThat(result.getWarnings()).hasSize(2).first().asString().contains("capi-actor");
    assertThat(stored()).hasValue("a");
  }

  @Test
  void aDryRunUsesUpNoId() {
    deliver(set("a", "capi-id=1", "capi-dry-run=true"), set("a", "capi-id=1"));

    assertThat(stored()).hasValue("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"use", "find"})
  void nothingIsWrittenOrDeletedIfTheCallForIdsIsNotFound(String call) {
    deliver(set("a"));
    idStore =
        (owner, request) ->
            request.has(call)
                ? Future.succeededFuture(WriteOnce.empty(404))
                : ids.call(owner, request);

    assertThat(deliver(set("b", "capi-id=1"), set("a", "capi-id=2", "capi-action=delete")))
        .extracting(ManifestResult::getCode)
        .containsExactly(500, 500);
    assertThat(stored()).hasValue("a");
  }

  @Test
  void aDeletionSparesTheSuccessorOfTheObjectThatItNames() {
    deliver(set("a"));

    assertThat(
            run(ManifestAction.DELETE, MANIFEST.replace("name: one", "name: one, uid: old"))
                .getFirst()
                .getCode())
        .isEqualTo(409);
    assertThat(stored()).isPresent();
  }

  private String serveWrites(int firstCode, int laterCode) {
    AtomicInteger code = new AtomicInteger(firstCode);
    return "http://127.0.0.1:"
        + vertx
            .createHttpServer()
            .requestHandler(
                request -> request.response().setStatusCode(code.getAndSet(laterCode)).end("{}"))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
  }

  private ManifestResult dryRun(String manifest) {
    return run(ManifestAction.APPLY, manifest, true).getFirst();
  }

  @Test
  void aSubmissionWithTooManyValuesIsRefusedWhole() {
    String list = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: big}, a: [%s1]}";

    List<ManifestResult> object =
        run(ManifestAction.APPLY, MANIFEST + list.formatted("1,".repeat(64_000)));
    List<ManifestResult> all =
        run(ManifestAction.APPLY, MANIFEST + list.formatted("1,".repeat(1_000_000)));

    assertThat(object).extracting(ManifestResult::getCode).containsExactly(413);
    assertThat(object.getFirst().getMessage())
        .contains("document 3: ConfigMap big", "the limit is 64000");
    assertThat(all).extracting(ManifestResult::getCode).containsExactly(413);
    assertThat(all.getFirst().getMessage()).contains("document 3", "more than 200000 values");
    assertThat(audited).isEmpty();
  }

  private List<ManifestResult> run(ManifestAction action, String manifest) {
    return run(action, manifest, false);
  }

  private List<ManifestResult> run(ManifestAction action, String manifest, boolean dryRun) {
    return deliver(record(manifest, "capi-action=" + action, "capi-dry-run=" + dryRun));
  }

  private Submission record(String manifest, String... headers) {
    return Submission.read(
        SubmissionTest.record(offset++, "key", manifest.getBytes(StandardCharsets.UTF_8), headers),
        new EventCodec());
  }

  private Submission set(String value, String... headers) {
    return record(
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: one}, data: {a: %s}}".formatted(value),
        headers);
  }

  private Optional<String> stored() {
    return server
        .store()
        .find(Kinds.findByApiVersion("v1", "ConfigMap").orElseThrow(), "default", "one")
        .await()
        .indefinitely()
        .map(map -> map.object().at("/data/a").asText());
  }

  private void restart() {
    idStore = ids;
    applier = newApplier(server.url(), Duration.ZERO);
  }

  private List<ManifestResult> deliver(Submission... submissions) {
    List<ManifestResult> results = new ArrayList<>();
    for (Submission submission : submissions) {
      applier
          .run(submission, result -> Future.succeededFuture(results.add(result)).mapEmpty())
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    }
    return results;
  }
}
