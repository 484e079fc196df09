package io.clusterapi.clusterctl.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.model.Groups;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.operations.Protection;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows, requests or calls off the deletion of a cluster. */
record PlannedDeletion(ApiClient api, PrintWriter out, String namespace, String name) {
  private static final String CORE = "cluster.x-k8s.io/v1beta2";
  private static final String OPERATIONS = Groups.OPERATIONS + "/" + Groups.V1ALPHA1;
  private static final String REQUEST = "DeletionRequest";

  void preview(Optional<String> gracePeriod) {
    print(requestPlan(newPlanRequest(readCluster(), gracePeriod)));
    out.println("Nothing was deleted.");
  }

  /**
   * Shows the preview, and fails unless the user agrees. A deletion that has begun needs neither.
   */
  void confirm(Optional<String> gracePeriod, Terminal terminal) {
    ObjectNode cluster = readCluster();
    if (cluster.path("metadata").has("deletionTimestamp")) {
      return;
    }
    ObjectNode request = newPlanRequest(cluster, gracePeriod);
    Optional<JsonNode> plan = Optional.empty();
    try {
      plan = Optional.of(requestPlan(request));
    } catch (Failure failure) {
      // A user may be allowed to delete a Cluster, but not to create plans.
      out.printf(
          "Deleting cluster %s/%s would destroy all its machines and infrastructure.%n"
              + "There is no preview: %s%n",
          namespace, name, failure.getMessage());
    }
    plan.ifPresent(this::print);
    if (!terminal.ask("Type the cluster's name to delete it: ").equals(name)) {
      throw new Failure("The deletion was not confirmed. Nothing has changed.", "");
    }
  }

  private ObjectNode newPlanRequest(ObjectNode cluster, Optional<String> gracePeriod) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("cluster", name);
    ObjectNode change = body.putArray("changes").addObject();
    if (gracePeriod.isPresent()) {
      change.put("action", "create").set("object", newRequest(cluster, gracePeriod.get()));
    } else {
      change
          .put("action", "delete")
          .put("apiVersion", CORE)
          .put("kind", "Cluster")
          .put("name", name);
    }
    return body;
  }

  private JsonNode requestPlan(ObjectNode request) {
    return api.post(
        "/apis/%s/namespaces/%s/plans".formatted(CheckRequest.API_VERSION, namespace),
        request,
        "plan the deletion of cluster " + name);
  }

  /** Fails if the API would reject the deletion. */
  private void print(JsonNode plan) {
    if (!plan.path("allowed").asBoolean()) {
      throw new Failure(
          "The deletion would be rejected.",
          String.join("\n", plan.path("refusals").findValuesAsText("message")));
    }
    out.printf("Deleting cluster %s/%s would destroy:%n", namespace, name);
    printSection(
        "Objects",
        plan.path("objects")
            .valueStream()
            .filter(object -> object.path("action").asText().equals("Delete"))
            .map(object -> object.path("kind").asText() + " " + object.path("name").asText()));
    printSection("Machines", plan.path("machines").findValuesAsText("name").stream());
    printSection(
        "In the cloud", plan.at("/destroys/cloud").valueStream().map(PlannedDeletion::describe));
    printSection("Keys", plan.at("/destroys/keys").valueStream().map(JsonNode::asText));
    JsonNode remaining = plan.at("/destroys/remaining");
    if (!remaining.isEmpty()) {
      out.println("The deletion would leave these resources behind, which may cost money:");
      printSection(
          "Remaining in the cloud", remaining.valueStream().map(PlannedDeletion::describe));
    }
    JsonNode snapshot = plan.at("/destroys/newestSnapshot");
    if (snapshot.isObject()) {
      out.printf(
          "The newest etcd snapshot is %s, taken at %s.%n",
          snapshot.path("name").asText(), snapshot.path("takenAt").asText());
    }
    if (!plan.path("complete").asBoolean(true)) {
      out.println("This preview is incomplete.");
    }
    plan.path("notes").forEach(note -> out.println(note.asText()));
  }

  private static String describe(JsonNode resource) {
    String name = resource.path("type").asText() + " " + resource.path("id").asText();
    return resource.has("detail") ? name + " (" + resource.path("detail").asText() + ")" : name;
  }

  private void printSection(String title, Stream<String> entries) {
    List<String> lines = entries.sorted().toList();
    if (!lines.isEmpty()) {
      out.printf("  %s (%d)%n", title, lines.size());
      lines.forEach(line -> out.println("    " + line));
    }
  }

  void request(String gracePeriod) {
    ObjectNode cluster = readLivingCluster();
    ObjectNode request = newRequest(cluster, gracePeriod);
    String advice =
        "Cancel the deletion with clusterctl delete cluster %s -n %s --cancel"
            .formatted(name, namespace);
    if (!findRequests(cluster).isEmpty() || !api.create(request)) {
      throw new Failure(
          "The deletion of cluster %s/%s has already been requested.".formatted(namespace, name),
          advice);
    }
    out.printf("Cluster %s/%s will be deleted in %s.%n", namespace, name, gracePeriod);
    if (Protection.isOn(cluster)) {
      out.println(
          "The cluster has deletion protection, so it will not be deleted, even after the grace"
              + " period, until you remove the Cluster's annotation "
              + Protection.ANNOTATION
              + ".");
    }
    out.println(advice);
  }

  void cancel() {
    List<ObjectNode> requests = findRequests(readLivingCluster());
    requests.forEach(request ->
        api.delete(OPERATIONS, REQUEST, namespace, request.at("/metadata/name").asText()));
    // A grace period may have ended meanwhile.
    readLivingCluster();
    out.printf(
        "The deletion of cluster %s/%s %s.%n",
        namespace, name, requests.isEmpty() ? "was not requested" : "is canceled");
  }

  private List<ObjectNode> findRequests(ObjectNode cluster) {
    return api.list(OPERATIONS, REQUEST, namespace).items().stream()
        .filter(request -> request.at("/spec/clusterUID").equals(cluster.at("/metadata/uid")))
        .toList();
  }

  /**
   * The request of an earlier Cluster of this name may still exist, so the name has a part of the
   * UID.
   */
  private ObjectNode newRequest(ObjectNode cluster, String gracePeriod) {
    if (Durations.parse(gracePeriod).filter(seconds -> seconds >= 0).isEmpty()) {
      throw new Failure(
          "--after is \"%s\", which is not a valid grace period.".formatted(gracePeriod),
          "Specify a duration such as 30m, 24h or 7d.");
    }
    String uid = cluster.at("/metadata/uid").asText();
    ObjectNode request =
        JsonNodeFactory.instance.objectNode().put("apiVersion", OPERATIONS).put("kind", REQUEST);
    request
        .putObject("metadata")
        .put("namespace", namespace)
        .put("name", name + "-" + uid.split("-", 2)[0]);
    request
        .putObject("spec")
        .put("clusterName", name)
        .put("clusterUID", uid)
        .put("gracePeriod", gracePeriod);
    return request;
  }

  private ObjectNode readLivingCluster() {
    ObjectNode cluster = readCluster();
    if (cluster.path("metadata").has("deletionTimestamp")) {
      throw new Failure(
          "The deletion of cluster %s/%s has begun, and cannot be stopped."
              .formatted(namespace, name),
          "Check the progress with clusterctl describe cluster %s -n %s."
              .formatted(name, namespace));
    }
    return cluster;
  }

  private ObjectNode readCluster() {
    return api.get(CORE, "Cluster", namespace, name)
        .orElseThrow(() -> Management.noCluster(namespace, name));
  }
}
