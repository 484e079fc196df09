package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.order.Orders;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ResourceApiTest extends OnApiServer {

  @Test
  void refusesWhoeverDoesNotShowTheToken() throws Exception {
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(URI.create(server.url() + CONFIG_MAPS)).build(),
            HttpResponse.BodyHandlers.ofString());

    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(Mapper.json().readTree(response.body()).path("reason").asText())
        .isEqualTo("Unauthorized");
  }

  @Test
  void storesWhatIsCreatedAndGivesItBack() {
    Reply created = send("POST", CONFIG_MAPS, configMap("a", "1"));
    Reply read = send("GET", CONFIG_MAPS + "/a", null);

    assertThat(created.code()).isEqualTo(201);
    assertThat(created.text("metadata", "uid")).isNotEmpty();
    assertThat(created.text("metadata", "namespace")).isEqualTo("default");
    assertThat(read.body()).isEqualTo(created.body());
  }

  @Test
  void holdsAnOrderThatIsCreatedFromTheCopyOfAStoredOne() {
    String requests = "/apis/operations.clusterapi.io/v1alpha1/namespaces/default/deletionrequests";
    String request =
        """
        {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"DeletionRequest",
         "metadata":{%s},"spec":{"clusterName":"a","clusterUID":"b","gracePeriod":"1h"}}
        """;

    Reply written = send("POST", requests, request.formatted("\"name\":\"new\""));
    Reply copied = send("POST", requests, request.formatted("\"name\":\"old\",\"uid\":\"c\""));

    assertThat(List.of(written.code(), copied.code())).containsOnly(201);
    assertThat(Orders.isHeld(written.body())).isFalse();
    assertThat(Orders.isHeld(copied.body())).isTrue();
  }

  @Test
  void acceptsYaml() {
    Reply created =
        send(
            "POST",
            CONFIG_MAPS,
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: y}\ndata: {a: b}\n",
            "Content-Type",
            "application/yaml");

    assertThat(created.code()).isEqualTo(201);
    assertThat(created.text("data", "a")).isEqualTo("b");
  }

  @Test
  void namesTheFieldThatIsUnknownAndStoresNothing() {
    Reply refused = send("POST", DEPLOYMENTS, DEPLOYMENT.replace("\"replicas\"", "\"replicaz\""));

    assertThat(refused.code()).isEqualTo(400);
    assertThat(refused.text("message")).contains("unknown field \"spec.replicaz\"");
    assertThat(send("GET", DEPLOYMENTS + "/md", null).code()).isEqualTo(404);
  }

  @Test
  void warnsOfUnknownFieldsWhenAskedTo() {
    Reply created =
        send(
            "POST",
            DEPLOYMENTS + "?fieldValidation=Warn",
            DEPLOYMENT.replace("\"replicas\":2", "\"replicaz\":2"));

    assertThat(created.code()).isEqualTo(201);
    assertThat(created.response().headers().firstValue("Warning").orElse(""))
        .contains("spec.replicaz");
  }

  @Test
  void createsANameOnceHoweverOftenItIsAskedForAtOnce() {
    List<CompletableFuture<HttpResponse<String>>> all = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      all.add(sendAsync("POST", CONFIG_MAPS, configMap("once", "" + i)));
    }

    List<Integer> codes = all.stream().map(done -> done.join().statusCode()).toList();
    assertThat(codes).filteredOn(code -> code == 201).hasSize(1);
    assertThat(codes).filteredOn(code -> code == 409).hasSize(99);
  }

  @Test
  void letsExactlyOneOfManyReplaceAState() throws IOException {
    JsonNode created = send("POST", CONFIG_MAPS, configMap("race", "0")).body();
    List<CompletableFuture<HttpResponse<String>>> all = new ArrayList<>();
    for (int i = 1; i <= 64; i++) {
      JsonNode next = created.deepCopy();
      ((com.fasterxml.jackson.databind.node.ObjectNode) next.get("data")).put("value", "" + i);
      all.add(sendAsync("PUT", CONFIG_MAPS + "/race", next.toString()));
    }

    List<Integer> codes = all.stream().map(done -> done.join().statusCode()).toList();
    assertThat(codes).filteredOn(code -> code == 200).hasSize(1);
    assertThat(codes).filteredOn(code -> code == 409).hasSize(63);
  }

  @Test
  void keepsEveryPatchThatWasAnsweredWith200() {
    send("POST", CONFIG_MAPS, configMap("many", "0"));
    List<CompletableFuture<HttpResponse<String>>> all = new ArrayList<>();
    for (int i = 0; i < 64; i++) {
      all.add(
          sendAsync(
              "PATCH",
              CONFIG_MAPS + "/many",
              "{\"data\":{\"k%d\":\"x\"}}".formatted(i),
              "Content-Type",
              "application/merge-patch+json"));
    }

    long ok = all.stream().filter(done -> done.join().statusCode() == 200).count();
    JsonNode data = send("GET", CONFIG_MAPS + "/many", null).body().path("data");
    assertThat(data.size()).isEqualTo((int) ok + 1);
  }

  @Test
  void refusesALargeBodyBeforeReadingIt() {
    Reply refused = send("POST", CONFIG_MAPS, configMap("big", "x".repeat(3_000_000)));

    assertThat(refused.code()).isEqualTo(413);
    assertThat(refused.text("reason")).isEqualTo("RequestEntityTooLarge");
  }

  @Test
  void answersATableWithTheColumnsOfTheKind() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);

    Reply table =
        send(
            "GET",
            DEPLOYMENTS,
            null,
            "Accept",
            "application/json;as=Table;v=v1;g=meta.k8s.io,application/json");

    assertThat(table.text("kind")).isEqualTo("Table");
    assertThat(table.body().path("columnDefinitions").findValuesAsText("name"))
        .startsWith("Name", "Cluster", "Available", "Desired");
    JsonNode row = table.body().path("rows").get(0);
    assertThat(row.path("cells").get(0).asText()).isEqualTo("md");
    assertThat(row.path("cells").get(3).asInt()).isEqualTo(2);
    assertThat(row.path("object").path("kind").asText()).isEqualTo("PartialObjectMetadata");
  }

  @Test
  void servesTheOlderVersionOfTheSameObject() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);

    Reply older = send("GET", DEPLOYMENTS.replace("v1beta2", "v1beta1") + "/md", null);

    assertThat(older.text("apiVersion")).isEqualTo("cluster.x-k8s.io/v1beta1");
    assertThat(older.text("spec", "template", "spec", "infrastructureRef", "apiVersion"))
        .startsWith("infrastructure.cluster.x-k8s.io/");
  }

  @Test
  void pagesThroughWhatASelectorFinds() {
    for (int i = 0; i < 10; i++) {
      send(
          "POST",
          CONFIG_MAPS,
          """
          {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"p%d","labels":{"even":"%s"}}}
          """
              .formatted(i, i % 2 == 0));
    }
    List<String> names = new ArrayList<>();
    String token = "";
    do {
      Reply page =
          send(
              "GET",
              CONFIG_MAPS + "?labelSelector=even%20in%20(true)&limit=2&continue=" + token,
              null);
      page.body()
          .path("items")
          .forEach(item -> names.add(item.path("metadata").path("name").asText()));
      token = page.text("metadata", "continue");
    } while (!token.isEmpty());

    assertThat(names).containsExactly("p0", "p2", "p4", "p6", "p8");
  }

  @Test
  void refusesTokensItHasNotGivenOut() {
    for (String forged :
        List.of(
            "1\n5\na\u0000b\nc", "1\n5\na\nb\u0000", "1\n-5\na\nb", "1\n\na\nb", "2\n5\na\nb")) {
      String token =
          Base64.getUrlEncoder()
              .withoutPadding()
              .encodeToString(forged.getBytes(StandardCharsets.UTF_8));
      Reply answer = send("GET", CONFIG_MAPS + "?limit=2&continue=" + token, null);
      assertThat(answer.code()).as(forged).isEqualTo(400);
      assertThat(answer.text("message")).contains("continue");
    }
  }

  /** Clients of other languages write {@code True}, as Python's does. */
  @Test
  void understandsEveryYesThatKubernetesDoes() throws Exception {
    send("POST", CONFIG_MAPS, configMap("a", "1"));
    for (String yes : List.of("True", "TRUE", "yes")) {
      try (BufferedReader events = watch(CONFIG_MAPS + "?watch=" + yes)) {
        assertThat(Mapper.json().readTree(events.readLine()).path("type").asText())
            .as(yes)
            .isEqualTo("ADDED");
      }
    }
    for (String no : List.of("False", "false", "0")) {
      assertThat(send("GET", CONFIG_MAPS + "?watch=" + no, null).text("kind"))
          .as(no)
          .isEqualTo("ConfigMapList");
    }
  }

  @Test
  void aDryRunOfEachVerbIsRefusedWhileItsNamespaceMoves() {
    send("POST", CONFIG_MAPS, configMap("a", "1"));
    send("POST", DEPLOYMENTS, DEPLOYMENT);
    server.store().setMoving(true);

    assertThat(
            List.of(
                send("POST", CONFIG_MAPS + "?dryRun=All", configMap("b", "1")),
                send("PUT", CONFIG_MAPS + "/a?dryRun=All", configMap("a", "2")),
                merge(DEPLOYMENTS + "/md/scale?dryRun=All", "{\"spec\":{\"replicas\":3}}"),
                send("DELETE", CONFIG_MAPS + "/a?dryRun=All", null),
                send("DELETE", CONFIG_MAPS + "?dryRun=All", null)))
        .extracting(Reply::code)
        .containsOnly(423);
  }

  @Test
  void showsTheDeprecatedCountersInTheStoredVersion() throws Exception {
    Map<String, String> counters =
        Map.of(
            "machinesets", "{fullyLabeledReplicas:5,readyReplicas:4,availableReplicas:3}",
            "machinedeployments",
                "{updatedReplicas:2,readyReplicas:4,availableReplicas:3,unavailableReplicas:2}",
            "machinepools", "{readyReplicas:4,availableReplicas:3,unavailableReplicas:2}",
            "kubeadmcontrolplanes", "{updatedReplicas:2,readyReplicas:4,unavailableReplicas:1}");
    for (Map.Entry<String, String> expected : counters.entrySet()) {
      Kind kind = Kinds.findByArgument(expected.getKey()).orElseThrow();
      String all = store(kind, "{\"name\":\"a\",\"namespace\":\"default\"}");

      try (BufferedReader watch = watch(all + "?watch=1")) {
        assertThat(
                List.of(
                    send("GET", all + "/a", null).body(),
                    send("GET", all, null).body().at("/items/0"),
                    Mapper.json().readTree(watch.readLine()).path("object")))
            .extracting(
                object -> object.at("/status/deprecated/v1beta1").toString().replace("\"", ""))
            .containsOnly(expected.getValue());
      }
      assertThat(
              server
                  .store()
                  .find(kind, "default", "a")
                  .await()
                  .indefinitely()
                  .orElseThrow()
                  .object()
                  .path("status")
                  .has("deprecated"))
          .isFalse();
    }
  }

  @Test
  void namesTheResourceThatIsNotThere() {
    Reply unknown = send("GET", "/api/v1/namespaces/default/gadgets", null);

    assertThat(unknown.code()).isEqualTo(404);
    assertThat(unknown.text("message")).contains("gadgets", "v1");
  }

  @Test
  void storesNothingInADryRun() {
    Reply dry = send("POST", CONFIG_MAPS + "?dryRun=All", configMap("dry", "1"));

    assertThat(dry.code()).isEqualTo(201);
    assertThat(send("GET", CONFIG_MAPS + "/dry", null).code()).isEqualTo(404);
  }

  @Test
  void keepsStatusAndSpecApart() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);
    String patch = "{\"spec\":{\"replicas\":7},\"status\":{\"replicas\":3}}";

    merge(DEPLOYMENTS + "/md/status", patch);
    Reply afterStatus = send("GET", DEPLOYMENTS + "/md", null);
    merge(DEPLOYMENTS + "/md", patch.replace("3", "9"));
    Reply afterSpec = send("GET", DEPLOYMENTS + "/md", null);

    assertThat(afterStatus.text("spec", "replicas")).isEqualTo("2");
    assertThat(afterStatus.text("status", "replicas")).isEqualTo("3");
    assertThat(afterSpec.text("spec", "replicas")).isEqualTo("7");
    assertThat(afterSpec.text("status", "replicas")).isEqualTo("3");
  }

  @Test
  void scalesThroughTheSubresource() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);

    Reply scaled = merge(DEPLOYMENTS + "/md/scale", "{\"spec\":{\"replicas\":5}}");

    assertThat(scaled.text("kind")).isEqualTo("Scale");
    assertThat(scaled.text("spec", "replicas")).isEqualTo("5");
    assertThat(send("GET", DEPLOYMENTS + "/md", null).text("spec", "replicas")).isEqualTo("5");
  }

  @Test
  void aStoredScaleIsConfirmedThoughTheDatabaseIsGoneAfterIt() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);
    RuntimeException gone = new java.io.UncheckedIOException(new ConnectException("refused"));
    Runnable stopListening = server.store().onNewEvents(() -> server.store().goAway(gone));
    try {
      assertThat(merge(DEPLOYMENTS + "/md/scale", "{\"spec\":{\"replicas\":5}}").code())
          .isEqualTo(200);
    } finally {
      stopListening.run();
    }
  }

  @Test
  void appliesCreateThenConflictWithTheOtherManagersName() {
    String apply =
        "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"ssa\"},\"data\":{\"k\":\"%s\"}}";
    Reply created = apply(CONFIG_MAPS + "/ssa?fieldManager=one", apply.formatted("1"));
    Reply conflict = apply(CONFIG_MAPS + "/ssa?fieldManager=two", apply.formatted("2"));
    Reply forced = apply(CONFIG_MAPS + "/ssa?fieldManager=two&force=true", apply.formatted("2"));

    assertThat(created.code()).isEqualTo(201);
    assertThat(conflict.code()).isEqualTo(409);
    assertThat(conflict.text("message")).contains("conflict with \"one\" using v1: .data.k");
    assertThat(forced.text("data", "k")).isEqualTo("2");
  }

  @Test
  void saysWhenToComeBackWhileTheDatabaseIsAway() {
    server.store().goAway(new java.io.UncheckedIOException(new ConnectException("refused")));

    Reply away = send("GET", CONFIG_MAPS, null);

    assertThat(away.code()).isEqualTo(503);
    assertThat(away.response().headers().firstValue("Retry-After")).isPresent();
    assertThat(away.text("message")).doesNotContain("Exception");
  }

  @Test
  void refusesAMediaTypeItCannotRead() {
    Reply refused = send("POST", CONFIG_MAPS, "x", "Content-Type", "text/html");

    assertThat(refused.code()).isEqualTo(415);
  }

  @Test
  void aScaleNeedsItsKindOrItsName() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);
    String scale = DEPLOYMENTS + "/md/scale";

    assertThat(
            send("PUT", scale, "{\"metadata\":{\"name\":\"md\"},\"spec\":{\"replicas\":3}}").code())
        .isEqualTo(200);
    assertThat(send("PUT", scale, "{}").text("message")).contains("metadata.name");
    assertThat(send("GET", scale, null).text("spec", "replicas")).isEqualTo("3");
  }
}
