package io.clusterapi.clusterctl.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Reads the history of one cluster's name, page by page. */
public record HistoryClient(ApiClient api, String namespace, String name) {

  /** A cluster as it was at a time. */
  public record Moment(Instant at, ClusterObjects objects) {}

  /**
   * Reads the cluster's objects of a past moment.
   *
   * @param time RFC 3339, or a duration before the server's present
   */
  public Moment readMoment(String time) {
    ObjectNode first = read("/moment?at=" + encode(time));
    String at = first.path("at").asText();
    List<ObjectNode> objects = new ArrayList<>();
    ObjectNode page = first;
    while (true) {
      page.path("items").forEach(item -> objects.add((ObjectNode) item));
      if (tokenOf(page).isEmpty()) {
        break;
      }
      page = read("/moment?at=" + encode(at) + "&continue=" + encode(tokenOf(page)));
    }
    return new Moment(
        Instant.parse(at), ClusterObjects.among(objects).orElseThrow(() -> explainAbsence(first)));
  }

  /**
   * Reads the newest entries of a timeline, as one answer of the API.
   *
   * @param uid empty for the newest cluster of the name, or the one that existed at {@code until}
   * @param until empty for now
   */
  public ObjectNode readTimeline(String uid, String level, String until, int limit) {
    String cluster =
        uid.isEmpty() && !until.isEmpty()
            ? read("/moment?limit=1&at=" + encode(until)).at("/cluster/uid").asText()
            : uid;
    String rest = "&level=" + encode(level) + "&until=" + encode(until) + "&limit=";
    ObjectNode timeline = read("?uid=" + encode(cluster) + rest + limit);
    String query = "?uid=" + encode(timeline.at("/cluster/uid").asText()) + rest;
    ArrayNode entries = timeline.withArrayProperty("entries");
    while (entries.size() < limit && !tokenOf(timeline).isEmpty()) {
      ObjectNode page =
          read(query + (limit - entries.size()) + "&continue=" + encode(tokenOf(timeline)));
      entries.addAll(page.withArrayProperty("entries"));
      timeline.set("metadata", page.path("metadata"));
    }
    return timeline;
  }

  private ObjectNode read(String rest) {
    String path =
        "/apis/cluster.x-k8s.io/v1beta2/namespaces/%s/clusterhistories/%s%s"
            .formatted(encode(namespace), encode(name), rest);
    try {
      return api.read(path, "read the history");
    } catch (ApiFailure refusal) {
      // The usual advice for this code is about a manifest.
      throw refusal.code() == 400 ? new Failure(refusal.getMessage(), "") : refusal;
    }
  }

  private Failure explainAbsence(ObjectNode moment) {
    StringJoiner lives = new StringJoiner(", and ");
    moment.path("clusters").forEach(cluster -> lives.add(Timeline.describeLife(cluster)));
    return new Failure(
        "There was no cluster %s in the namespace %s at %s."
            .formatted(name, namespace, moment.path("at").asText()),
        "A cluster with that name existed %s. The history goes back to %s."
            .formatted(lives, moment.path("keptSince").asText()));
  }

  private static String tokenOf(JsonNode page) {
    return page.at("/metadata/continue").asText();
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
