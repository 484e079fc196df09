package io.clusterapi.gateway.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.OwnerClient;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Events;
import io.clusterapi.http.protocol.ListOptions;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.Tables;
import io.clusterapi.http.protocol.Tables.IncludeObject;
import io.clusterapi.http.protocol.WatchConnection;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Merges the Events of all services. Each service has the Events of its own kinds. */
public final class EventLists {
  private final OwnerClient client;
  private final Forwarding forwarding;
  private final Owners owners;
  private final Clock clock;

  public EventLists(OwnerClient client, Forwarding forwarding, Owners owners, Clock clock) {
    this.client = client;
    this.forwarding = forwarding;
    this.owners = owners;
    this.clock = clock;
  }

  /**
   * Answers a read of Events. A warning names each service that is down.
   *
   * @throws ApiFailure 405 when it is not a read
   */
  public Future<Answer> answer(
      String method,
      ApiPath path,
      Map<String, String> query,
      Representation representation,
      User user) {
    Events.checkReading(method);
    if (path.collection()) {
      ListOptions.checkWithoutInitialEvents(query);
    }
    Events.selector(path.group(), query.get("fieldSelector"));
    String address = address(path, query);
    List<Owner> asked = List.copyOf(owners.present());
    List<Future<Answer>> replies =
        asked.stream()
            .map(owner -> client.send(owner, HttpMethod.GET, address, null, null, user.name()))
            .toList();
    return Future.join(replies)
        .transform(_ -> {
          List<ObjectNode> events = new ArrayList<>();
          List<String> warnings = new ArrayList<>();
          EventVersion version = new EventVersion();
          for (int i = 0; i < asked.size(); i++) {
            Answer reply = replies.get(i).result();
            if (reply != null && reply.ok()) {
              reply.body().path("items").forEach(event -> events.add((ObjectNode) event));
              version.set(asked.get(i), reply.body().at("/metadata/resourceVersion").asLong());
            } else {
              warnings.add(describeOutage(asked.get(i)));
            }
          }
          return Future.succeededFuture(
              new Answer(
                  200,
                  shape(path, query, representation, events, version.toString()),
                  List.copyOf(warnings)));
        });
  }

  /**
   * Streams the Events after the client's version. A warning names each service that is down; a
   * client that resumes later gets that service's Events too.
   *
   * @throws ApiFailure 410 if the resource version does not belong to Events
   */
  public void watch(
      HttpServerRequest request,
      ApiPath path,
      Map<String, String> query,
      Representation representation,
      User user) {
    ListOptions.checkWithoutInitialEvents(query);
    Events.selector(path.group(), query.get("fieldSelector"));
    EventVersion version = EventVersion.parse(query.get("resourceVersion"));
    EventWatch watch =
        new EventWatch(
            path,
            query,
            representation,
            request.response(),
            version,
            clock,
            forwarding.newPace(request));
    String timeout = query.getOrDefault("timeoutSeconds", "");
    String address =
        address(path, query)
            + "&watch=true"
            + (timeout.isEmpty() ? "" : "&timeoutSeconds=" + encode(timeout));
    List<Owner> asked = List.copyOf(owners.present());
    List<Future<HttpClientResponse>> answers =
        asked.stream()
            .map(owner ->
                forwarding.openWatch(
                    owner, address + "&resourceVersion=" + version.of(owner), user))
            .toList();
    WatchConnection.prepare(request);
    Future.join(answers)
        .onComplete(_ -> {
          Map<Owner, HttpClientResponse> parts = new TreeMap<>();
          List<String> warnings = new ArrayList<>();
          for (int i = 0; i < asked.size(); i++) {
            if (answers.get(i).succeeded()) {
              parts.put(asked.get(i), answers.get(i).result());
            } else {
              warnings.add(describeOutage(asked.get(i)));
            }
          }
          watch.start(parts, warnings, forwarding.openWatches());
        });
  }

  private static String describeOutage(Owner owner) {
    return ("the service at %s does not answer, so events about that service's objects are missing"
            + " from this response")
        .formatted(Owners.key(owner));
  }

  // Always a list, even for a single Event: the gateway does not know which service has it.
  private static String address(ApiPath path, Map<String, String> query) {
    String root = path.group().isEmpty() ? "/api/v1" : "/apis/" + path.group() + "/v1";
    String fields = query.getOrDefault("fieldSelector", "");
    if (!path.collection()) {
      fields = (fields.isEmpty() ? "" : fields + ",") + "metadata.name=" + path.name();
    }
    return root
        + path.namespace().map(namespace -> "/namespaces/" + encode(namespace)).orElse("")
        + "/events?fieldSelector="
        + encode(fields)
        + "&labelSelector="
        + encode(query.getOrDefault("labelSelector", ""));
  }

  private ObjectNode shape(
      ApiPath path,
      Map<String, String> query,
      Representation representation,
      List<ObjectNode> events,
      String revision) {
    if (!path.collection() && events.isEmpty()) {
      throw ApiFailure.of(404, "NotFound", "events \"%s\" not found".formatted(path.name()));
    }
    if (representation.shape() == Representation.Shape.TABLE) {
      return Events.table(
          path.group(),
          events,
          revision,
          IncludeObject.parse(query.get("includeObject")),
          clock.instant());
    }
    boolean partial = representation.shape() == Representation.Shape.METADATA;
    Stream<ObjectNode> items =
        partial ? events.stream().map(Tables::metadataOnly) : events.stream();
    if (!path.collection()) {
      return items.findFirst().orElseThrow();
    }
    if (!partial) {
      return Events.list(path, events, revision);
    }
    ObjectNode list = JsonNodeFactory.instance.objectNode();
    list.put("kind", "PartialObjectMetadataList").put("apiVersion", "meta.k8s.io/v1");
    list.putObject("metadata").put("resourceVersion", revision);
    list.putArray("items").addAll(items.map(item -> (JsonNode) item).toList());
    return list;
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
