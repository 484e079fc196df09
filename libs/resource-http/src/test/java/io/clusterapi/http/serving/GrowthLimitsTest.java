package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.CodedOutputStream;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a request grows into is limited, in each format and in each step of a write. */
class GrowthLimitsTest extends OnApiServer {
  private static final String MD = DEPLOYMENTS + "/md";

  @Test
  void aJsonPatchThatDoublesTheObjectIsRejected() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);

    Reply reply =
        jsonPatch(
            join(14, i -> "{\"op\":\"copy\",\"from\":\"/spec\",\"path\":\"/spec/a" + i + "\"}"));

    assertThat(reply.code()).isEqualTo(413);
    assertThat(reply.text("message")).contains("copies or moves more than 64000 values");
  }

  @Test
  void aJsonPatchCannotRepeatALongString() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);

    Reply reply =
        jsonPatch(
            "{\"op\":\"add\",\"path\":\"/a\",\"value\":\"%s\"},".formatted("x".repeat(100_000))
                + join(50, i -> "{\"op\":\"copy\",\"from\":\"/a\",\"path\":\"/a" + i + "\"}"));

    assertThat(reply.code()).isEqualTo(413);
    assertThat(reply.text("message")).contains("4194304 characters");
  }

  @Test
  void aJsonPatchCannotNestWithoutEnd() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);

    Reply reply =
        jsonPatch(
            join(
                200,
                i ->
                    "{\"op\":\"add\",\"path\":\"%s\",\"value\":{}}".formatted("/a".repeat(i + 1))));

    assertThat(reply.code()).isEqualTo(413);
    assertThat(reply.text("message")).contains("128 levels");
  }

  @Test
  void aJsonPatchStillCopiesMovesAndReplacesTheRoot() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);

    Reply reply =
        jsonPatch(
            """
            {"op":"copy","from":"","path":"/whole"},
            {"op":"move","from":"/whole","path":""},
            {"op":"copy","from":"/spec/clusterName","path":"/metadata/labels/copied"}\
            """);

    assertThat(reply.text("metadata", "labels", "copied")).isEqualTo("demo");
    assertThat(jsonPatch("{\"op\":\"remove\",\"path\":\"\"}").code()).isEqualTo(422);
    assertThat(jsonPatch("{\"op\":\"remove\",\"path\":\"spec\"}").code()).isEqualTo(400);
  }

  @Test
  void valuesAreCountedWhileEachFormatIsRead() {
    send("POST", DEPLOYMENTS, DEPLOYMENT);
    String list = "[" + join(70_000, _ -> "1") + "]";
    String json = "{\"spec\":{\"a\":" + list + "}}";

    assertThat(
            List.of(
                send("POST", DEPLOYMENTS, json),
                send("POST", DEPLOYMENTS, "spec:\n  a: " + list),
                merge(MD, json),
                send("PATCH", MD, json, "Content-Type", WriteHandler.STRATEGIC_PATCH),
                apply(MD + "?fieldManager=m", json),
                send("DELETE", MD, json)))
        .allSatisfy(reply -> {
          assertThat(reply.code()).isEqualTo(413);
          assertThat(reply.text("message")).contains("more than 64000 values", "spec.a");
        });
  }

  @Test
  void valuesAreCountedWhileProtobufIsRead() throws Exception {
    byte[] emptyOwner = field(13, new byte[0]);
    ByteArrayOutputStream metadata = new ByteArrayOutputStream();
    IntStream.range(0, 70_000).forEach(_ -> metadata.writeBytes(emptyOwner));
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    body.writeBytes(bytes("k8s\0"));
    body.writeBytes(field(1, field(1, bytes("v1"))));
    body.writeBytes(field(1, field(2, bytes("ConfigMap"))));
    body.writeBytes(field(2, field(1, metadata.toByteArray())));

    HttpResponse<String> answer =
        client.send(
            request("POST", CONFIG_MAPS, null)
                .setHeader("Content-Type", "application/vnd.kubernetes.protobuf")
                .POST(BodyPublishers.ofByteArray(body.toByteArray()))
                .build(),
            BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(413);
    assertThat(answer.body()).contains("more than 64000 values", "ownerReferences");
  }

  @Test
  void aProtobufNumberIsNotTakenForTheLengthOfAString() {
    byte[] numberAsType = HexFormat.of().parseHex("6b3873000a0c0a02763112065365637265741203180141");

    assertThatThrownBy(() -> Bodies.object(numberAsType, "application/vnd.kubernetes.protobuf"))
        .hasMessageContaining("damaged");
  }

  @Test
  void aliasesCannotRepeatALongString() {
    Reply reply =
        send(
            "POST",
            CONFIG_MAPS,
            "metadata: {name: a}\ndata: {a: &a %s, %s}"
                .formatted("x".repeat(10_000), join(500, i -> "a" + i + ": *a")));

    assertThat(reply.code()).isEqualTo(413);
    assertThat(reply.text("message")).contains("aliases expand to more than 4194304 characters");
  }

  @Test
  void aStrategicPatchCannotMergeOneItemOverAndOver() {
    String clusters = "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/clusters";
    send(
        "POST",
        clusters,
        "metadata: {name: c}\nspec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: c}}");
    String gates = join(2_000, i -> "{\"conditionType\":\"g" + i + "\"}");

    Reply reply =
        send(
            "PATCH",
            clusters + "/c",
            "{\"spec\":{\"topology\":{\"workers\":{\"machineDeployments\":[%s,%s]}}}}"
                .formatted(
                    "{\"name\":\"a\",\"readinessGates\":[" + gates + "]}",
                    join(200, _ -> "{\"name\":\"a\",\"readinessGates\":[]}")),
            "Content-Type",
            WriteHandler.STRATEGIC_PATCH);

    assertThat(reply.code()).isEqualTo(413);
    assertThat(reply.text("message")).contains("include each list item only once");
  }

  @Test
  void aRejectionHasTheFirstErrorsAndTheNumberOfTheOthers() {
    Reply labels = send("POST", CONFIG_MAPS, withLabels(join(1_000, i -> "\"-" + i + "\":\"-\"")));
    Reply unknown = send("POST", CONFIG_MAPS, withUnknownFields(1_000));

    assertThat(labels.body().at("/details/causes").size()).isEqualTo(100);
    assertThat(labels.text("message")).endsWith("and at least 1900 more errors]");
    assertThat(unknown.body().at("/details/causes").size()).isEqualTo(100);
    assertThat(unknown.text("message")).endsWith("and at least 900 more errors");
  }

  @Test
  void anErrorDoesNotRepeatALongName() {
    Reply reply = send("POST", CONFIG_MAPS, withLabels("\"" + "k".repeat(40_000) + "\":\"-\""));

    assertThat(reply.code()).isEqualTo(422);
    assertThat(reply.body().toString().length()).isLessThan(5_000);
  }

  @Test
  void warningsFitIntoTheHeadersThatClientsAccept() {
    Reply reply = send("POST", CONFIG_MAPS + "?fieldValidation=Warn", withUnknownFields(1_000));

    List<String> warnings = reply.response().headers().allValues("Warning");
    assertThat(reply.code()).isEqualTo(201);
    assertThat(String.join("Warning: \r\n", warnings).length()).isLessThan(6_500);
    assertThat(warnings.getLast()).containsPattern("and at least \\d+ more");
  }

  @Test
  void aConflictNamesTheFirstFieldsAndCountsAll() {
    IntFunction<String> map =
        value ->
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"data\":{%s}}"
                .formatted(join(500, i -> "\"k%d\":\"%d\"".formatted(i, value)));
    apply(CONFIG_MAPS + "/a?fieldManager=one", map.apply(1));

    Reply reply = apply(CONFIG_MAPS + "/a?fieldManager=two", map.apply(2));

    assertThat(reply.body().at("/details/causes").size()).isEqualTo(100);
    assertThat(reply.text("message")).contains("500 conflicts").endsWith("and 400 more");
  }

  @Test
  void managedFieldsCountTowardsTheSizeOfAnObject() {
    Reply reply =
        send(
            "POST",
            CONFIG_MAPS,
            "{\"metadata\":{\"name\":\"a\"},\"data\":{%s}}"
                .formatted(join(33_000, i -> "\"k" + i + "\":\"\"")));

    assertThat(reply.code()).isEqualTo(422);
    assertThat(reply.body().at("/details/causes/0/field").asText()).isEqualTo("data");
    assertThat(reply.text("message")).contains("\"a\"", "64000", "managedFields");
  }

  @Test
  void aLargerObjectOfAnEarlierReleaseIsReadChangedShrunkAndDeletedButDoesNotGrow() {
    ObjectNode old = Mapper.json().createObjectNode();
    old.put("apiVersion", "v1").put("kind", "ConfigMap");
    ArrayNode finalizers =
        old.putObject("metadata")
            .put("name", "old")
            .put("namespace", "default")
            .putArray("finalizers");
    finalizers.add("example.com/mine");
    ObjectNode data = old.putObject("data");
    IntStream.range(0, 70_000).forEach(i -> data.put("k" + i, ""));
    server
        .store()
        .create(Kinds.findByArgument("configmaps").orElseThrow(), old, List.of())
        .await()
        .indefinitely();
    String path = CONFIG_MAPS + "/old";

    assertThat(sendAsync("GET", path, null).join().statusCode()).isEqualTo(200);
    assertThat(mergeCode(path, "{\"data\":{" + join(2_000, i -> "\"more" + i + "\":\"\"") + "}}"))
        .isEqualTo(422);
    assertThat(mergeCode(path, "{\"metadata\":{\"annotations\":{\"a\":\"b\"}}}")).isEqualTo(200);
    assertThat(mergeCode(path, "{\"data\":{\"k1\":null}}")).isEqualTo(200);
    assertThat(sendAsync("DELETE", path, null).join().statusCode()).isEqualTo(200);
    assertThat(mergeCode(path, "{\"metadata\":{\"finalizers\":null}}")).isEqualTo(200);
    assertThat(send("GET", path, null).code()).isEqualTo(404);
  }

  @Test
  void aLoneSurrogateIsRejectedWithItsField() {
    String half = "\\" + "ud800";
    send("POST", CONFIG_MAPS, configMap("a", "\uD83D\uDE00"));

    Reply annotation =
        merge(CONFIG_MAPS + "/a", "{\"metadata\":{\"annotations\":{\"x\":\"a" + half + "b\"}}}");
    Reply secret =
        send(
            "POST",
            "/api/v1/namespaces/default/secrets",
            "metadata: {name: s}\nstringData: {key: \"hidden" + half + "\"}");

    assertThat(annotation.code()).isEqualTo(422);
    assertThat(annotation.text("message")).contains("metadata.annotations.x", "surrogate");
    assertThat(secret.text("message")).contains("stringData.key").doesNotContain("hidden");
    assertThat(send("GET", CONFIG_MAPS + "/a", null).text("data", "value"))
        .isEqualTo("\uD83D\uDE00");
  }

  @Test
  void bodiesBeyondAUsersShareGet429WhileAnotherUserIsServed() throws Exception {
    List<Socket> stalled = new ArrayList<>();
    String large = configMap("a", "x".repeat(900_000));
    String path = CONFIG_MAPS + "?dryRun=All";
    try {
      for (int i = 0; i < 13; i++) {
        Socket socket =
            new Socket(InetAddress.getLoopbackAddress(), URI.create(server.url()).getPort());
        stalled.add(socket);
        socket
            .getOutputStream()
            .write(
                bytes(
                    "POST %s HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer %s\r\nContent-Length: 950000\r\n\r\n{"
                        .formatted(path, ApiServer.TOKEN)));
      }
      Reply refused =
          Patience.await().until(() -> send("POST", path, large), reply -> reply.code() == 429);

      assertThat(refused.response().headers().firstValue("Retry-After")).hasValue("2");
      assertThat(send("POST", path, large, ResourceApi.USER_HEADER, "other").code()).isEqualTo(201);
    } finally {
      for (Socket socket : stalled) {
        socket.close();
      }
    }
    Patience.await().until(() -> send("POST", path, large).code() == 201);
  }

  private int mergeCode(String path, String patch) {
    return sendAsync("PATCH", path, patch, "Content-Type", WriteHandler.MERGE_PATCH)
        .join()
        .statusCode();
  }

  private Reply jsonPatch(String operations) {
    return send("PATCH", MD, "[" + operations + "]", "Content-Type", WriteHandler.JSON_PATCH);
  }

  private static String withLabels(String labels) {
    return "{\"metadata\":{\"name\":\"a\",\"labels\":{" + labels + "}}}";
  }

  private static String withUnknownFields(int count) {
    return "{\"metadata\":{\"name\":\"a\"}," + join(count, i -> "\"unknown" + i + "\":1") + "}";
  }

  private static String join(int count, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] field(int number, byte[] content) throws IOException {
    byte[] encoded = new byte[CodedOutputStream.computeByteArraySize(number, content)];
    CodedOutputStream.newInstance(encoded).writeByteArray(number, content);
    return encoded;
  }
}
