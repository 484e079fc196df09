package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Watches and Events, as a client sees them over HTTP. */
class ResourceWatchTest extends OnApiServer {

  @Test
  void tellsAWatcherWhatEntersAndLeavesItsSelection() throws Exception {
    String from = send("GET", CONFIG_MAPS, null).text("metadata", "resourceVersion");
    try (BufferedReader events =
        watch(CONFIG_MAPS + "?watch=1&labelSelector=seen&resourceVersion=" + from)) {
      send("POST", CONFIG_MAPS, configMap("w", "1"));
      merge(CONFIG_MAPS + "/w", "{\"metadata\":{\"labels\":{\"seen\":\"yes\"}}}");
      merge(CONFIG_MAPS + "/w", "{\"data\":{\"value\":\"2\"}}");
      merge(CONFIG_MAPS + "/w", "{\"metadata\":{\"labels\":{\"seen\":null}}}");
      merge(CONFIG_MAPS + "/w", "{\"data\":{\"value\":\"3\"}}");
      merge(CONFIG_MAPS + "/w", "{\"metadata\":{\"labels\":{\"seen\":\"again\"}}}");
      send("DELETE", CONFIG_MAPS + "/w", null);

      List<String> types = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        types.add(Mapper.json().readTree(events.readLine()).path("type").asText());
      }
      assertThat(types).containsExactly("ADDED", "MODIFIED", "DELETED", "ADDED", "DELETED");
    }
  }

  @Test
  void tellsAWatcherThatComesTooLateToListAgain() throws Exception {
    server.store().cutJournal();

    try (BufferedReader events = watch(CONFIG_MAPS + "?watch=1&resourceVersion=1")) {
      JsonNode event = Mapper.json().readTree(events.readLine());

      assertThat(event.path("type").asText()).isEqualTo("ERROR");
      assertThat(event.path("object").path("code").asInt()).isEqualTo(410);
      assertThat(events.readLine()).isNull();
    }
  }

  /** As of a client that still knows a database that was replaced by a new or restored one. */
  @Test
  void tellsAWatcherThatIsAheadOfAllThatIsKnownToListAgain() throws Exception {
    try (BufferedReader events = watch(CONFIG_MAPS + "?watch=1&resourceVersion=5000")) {
      JsonNode event = Mapper.json().readTree(events.readLine());

      assertThat(event.path("type").asText()).isEqualTo("ERROR");
      assertThat(event.path("object").path("code").asInt()).isEqualTo(410);
    }
  }

  /** Without the cause client-go asks for the same version again, for ever. */
  @Test
  void saysInTheWordsOfKubernetesThatAVersionIsAheadOfAllThatIsKnown() {
    Reply ahead = send("GET", CONFIG_MAPS + "?resourceVersion=5000", null);

    assertThat(ahead.code()).isEqualTo(504);
    assertThat(ahead.body().at("/details/causes/0/reason").asText())
        .isEqualTo("ResourceVersionTooLarge");
    assertThat(ahead.body().at("/details/causes/0/message").asText())
        .isEqualTo("Too large resource version");
  }

  @Test
  void tellsWhatWasDoneToAnObjectAsEvents() {
    send("POST", CONFIG_MAPS, configMap("told", "1"));
    merge(CONFIG_MAPS + "/told", "{\"data\":{\"k\":\"2\"}}");
    merge(CONFIG_MAPS + "/told", "{\"data\":{\"k\":\"3\"}}");
    String about = "/api/v1/namespaces/default/events?fieldSelector=involvedObject.name%3Dtold";

    JsonNode events = send("GET", about, null).body().path("items");

    assertThat(events).extracting(event -> event.path("reason").asText()).contains("Created");
    JsonNode updated =
        java.util.stream.StreamSupport.stream(events.spliterator(), false)
            .filter(event -> event.path("reason").asText().equals("Updated"))
            .findFirst()
            .orElseThrow();
    assertThat(updated.path("count").asInt()).isEqualTo(2);
    assertThat(updated.at("/involvedObject/kind").asText()).isEqualTo("ConfigMap");
    assertThat(updated.at("/source/component").asText()).isEqualTo("test-svc");
    assertThat(send("GET", about.replace(".name", ".color"), null).code()).isEqualTo(400);
    assertThat(send("DELETE", "/api/v1/namespaces/default/events", null).code()).isEqualTo(405);
  }

  @Test
  void tellsAWatcherOfEventsWhatIsDone() throws Exception {
    send("POST", CONFIG_MAPS, configMap("seen", "1"));
    String events = "/api/v1/namespaces/default/events";
    String from = send("GET", events, null).text("metadata", "resourceVersion");
    String selected = "&fieldSelector=involvedObject.name%3Dseen";
    List<JsonNode> told = new ArrayList<>();
    try (BufferedReader all = watch(events + "?watch=1" + selected);
        BufferedReader later = watch(events + "?watch=1" + selected + "&resourceVersion=" + from)) {
      assertThat(Mapper.json().readTree(all.readLine()).at("/object/reason").asText())
          .isEqualTo("Created");
      send("POST", CONFIG_MAPS, configMap("other", "1"));
      merge(CONFIG_MAPS + "/seen", "{\"data\":{\"k\":\"2\"}}");
      told.add(Mapper.json().readTree(later.readLine()));
      merge(CONFIG_MAPS + "/seen", "{\"data\":{\"k\":\"3\"}}");
      told.add(Mapper.json().readTree(later.readLine()));
    }

    assertThat(told)
        .extracting(line -> line.path("type").asText())
        .containsExactly("ADDED", "MODIFIED");
    assertThat(told).extracting(line -> line.at("/object/reason").asText()).containsOnly("Updated");
    assertThat(told).extracting(line -> line.at("/object/count").asInt()).containsExactly(1, 2);
    long first = told.get(0).at("/object/metadata/resourceVersion").asLong();
    assertThat(told.get(1).at("/object/metadata/resourceVersion").asLong())
        .isGreaterThan(first)
        .isGreaterThan(Long.parseLong(from));

    server.store().cutJournal();
    try (BufferedReader late = watch(events + "?watch=1&resourceVersion=" + from)) {
      assertThat(Mapper.json().readTree(late.readLine()).at("/object/code").asInt()).isEqualTo(410);
    }
  }
}
