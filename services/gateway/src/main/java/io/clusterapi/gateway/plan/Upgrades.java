package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.manifest.TreeSize;
import io.clusterapi.topology.upgrade.ClusterGroups;
import io.clusterapi.topology.upgrade.MachineGroup;
import io.clusterapi.topology.upgrade.UncheckedUpgrade;
import io.clusterapi.topology.upgrade.UpgradeAnswer;
import io.clusterapi.topology.upgrade.UpgradeFacts;
import io.clusterapi.topology.upgrade.UpgradeRejected;
import io.clusterapi.topology.upgrade.UpgradeRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Plans a cluster's upgrade from the objects that the user may read. It stores nothing. */
public final class Upgrades implements Endpoint {
  private static final int THREADS = 2;
  private static final int PAGE = 250;
  private static final int MAX_GROUPS = 250;
  private static final int MAX_MACHINES = 10_000;
  private static final int MAX_VALUES = 400_000;
  private static final int MAX_OPTIONS = 500;
  private static final int MAX_TEXT = 1_024;
  private static final Set<String> FIELDS =
      Set.of("cluster", "to", "via", "images", "commandLine", "versionOnly");

  private final Plans.Services services;
  private final UserQueues queues;

  private record Read(
      ObjectNode cluster,
      Optional<ObjectNode> controlPlane,
      List<ObjectNode> machineDeployments,
      List<ObjectNode> machinePools,
      List<ObjectNode> machines)
      implements ClusterGroups {}

  public Upgrades(Vertx vertx, Plans.Services services) {
    this.services = services;
    this.queues = new UserQueues(vertx, "upgrades", THREADS);
  }

  @Override
  public boolean repeatsAfterRestart() {
    return true;
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.apiVersion().equals(CheckRequest.API_VERSION)
        && path.namespace().isPresent()
        && path.resource().equals("upgrades")
        && path.collection();
  }

  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    return queues.enqueue(
        user.name(),
        () -> {
          JsonNode sent = Bodies.json(body);
          UpgradeRequest request = readRequest(sent);
          String name = sent.path("cluster").asText();
          ProposedWrite.checkName(name, "cluster");
          boolean versionOnly = readVersionOnly(sent, request);
          UserView view = new UserView(services, user);
          String namespace = path.namespace().orElseThrow();
          return new Answer(
              200, Mapper.valueToTree(plan(view, namespace, name, request, versionOnly)));
        });
  }

  private static UpgradeRequest readRequest(JsonNode sent) {
    RequestFields.requireKnown(sent, FIELDS);
    JsonNode via = sent.path("via");
    JsonNode images = sent.path("images");
    JsonNode commandLine = sent.path("commandLine");
    RequestFields.require(isText(sent.path("to")), "to", "a Kubernetes version");
    RequestFields.require(
        via.isMissingNode() || (via.isArray() && hasTexts(via)),
        "via",
        "a list of at most %d versions".formatted(MAX_OPTIONS));
    RequestFields.require(
        images.isMissingNode()
            || (images.isObject()
                && hasTexts(images)
                && images.propertyStream().allMatch(one -> one.getKey().length() <= MAX_TEXT)),
        "images",
        "a map of at most %d images, whose keys have the form VERSION or GROUP:VERSION"
            .formatted(MAX_OPTIONS));
    RequestFields.require(
        commandLine.isMissingNode() || commandLine.isBoolean(), "commandLine", "true or false");
    Map<String, String> byVersion = new HashMap<>();
    images.forEachEntry((key, image) -> byVersion.put(key, image.asText()));
    return new UpgradeRequest(
        sent.path("to").asText(),
        via.valueStream().map(JsonNode::asText).toList(),
        byVersion,
        commandLine.asBoolean());
  }

  private static boolean readVersionOnly(JsonNode sent, UpgradeRequest request) {
    JsonNode value = sent.path("versionOnly");
    RequestFields.require(
        value.isMissingNode() || value.isBoolean(), "versionOnly", "true or false");
    RequestFields.require(
        !value.asBoolean() || (request.via().isEmpty() && request.images().isEmpty()),
        "versionOnly",
        "false, because this field cannot be combined with the fields \"via\" and \"images\"");
    return value.asBoolean();
  }

  private static boolean hasTexts(JsonNode values) {
    return values.size() <= MAX_OPTIONS && values.valueStream().allMatch(Upgrades::isText);
  }

  private static boolean isText(JsonNode value) {
    return value.isTextual() && value.asText().length() <= MAX_TEXT;
  }

  private static UpgradeAnswer plan(
      UserView view, String namespace, String name, UpgradeRequest request, boolean versionOnly) {
    try {
      UpgradeRequest checked = request.checked();
      Kind clusters = Kinds.of(Cluster.class);
      ObjectNode cluster =
          view.find(clusters, namespace, name)
              .orElseThrow(() -> ApiFailure.notFound(clusters, name));
      if (versionOnly) {
        return UncheckedUpgrade.plan(cluster, () -> readGroups(view, cluster), checked.to());
      }
      UpgradeFacts facts =
          new UpgradeFacts(
              read(view, cluster),
              (group, kind, in, object) ->
                  findKind(group, kind)
                      .map(found -> view.find(found, in, object))
                      // Only the templates of the built-in providers are known to name an image.
                      .orElseGet(() -> Optional.of(Mapper.json().createObjectNode())));
      return UpgradeAnswer.of(facts, checked, ProposedWrite.MAX_WRITES);
    } catch (UpgradeRejected rejected) {
      return UpgradeAnswer.of(rejected);
    } catch (UserView.Hidden refusal) {
      // A plan that leaves out what the user cannot read would skip its checks.
      throw ApiFailure.of(403, "Forbidden", refusal.getMessage());
    }
  }

  private static ClusterGroups read(UserView view, ObjectNode cluster) {
    return new Read(
        cluster,
        findControlPlane(view, cluster),
        listGroups(view, Kinds.of(MachineDeployment.class), cluster),
        listGroups(view, Kinds.of(MachinePool.class), cluster),
        list(view, Kinds.of(Machine.class), cluster, MAX_MACHINES, MachineGroup::strip));
  }

  /** The control plane, without which no worker can upgrade, and the readable worker groups. */
  private static ClusterGroups readGroups(UserView view, ObjectNode cluster) {
    return new Read(
        cluster,
        findControlPlane(view, cluster),
        listReadableGroups(view, Kinds.of(MachineDeployment.class), cluster),
        listReadableGroups(view, Kinds.of(MachinePool.class), cluster),
        List.of());
  }

  private static List<ObjectNode> listReadableGroups(UserView view, Kind kind, ObjectNode cluster) {
    try {
      return listGroups(view, kind, cluster);
    } catch (UserView.Hidden _) {
      return List.of();
    }
  }

  private static List<ObjectNode> listGroups(UserView view, Kind kind, ObjectNode cluster) {
    return list(
        view,
        kind,
        cluster,
        MAX_GROUPS,
        group -> {
          group.withObjectProperty("metadata").remove("managedFields");
          return group;
        });
  }

  private static Optional<ObjectNode> findControlPlane(UserView view, ObjectNode cluster) {
    JsonNode reference = cluster.at("/spec/controlPlaneRef");
    if (reference.isMissingNode()) {
      return Optional.empty();
    }
    String kind = reference.path("kind").asText();
    return view.find(
        findKind(reference.path("apiGroup").asText(), kind)
            .orElseThrow(() -> needsClusterctl("the gateway does not serve the kind " + kind)),
        cluster.at("/metadata/namespace").asText(),
        reference.path("name").asText());
  }

  private static List<ObjectNode> list(
      UserView view, Kind kind, ObjectNode cluster, int most, UnaryOperator<ObjectNode> strip) {
    String namespace = cluster.at("/metadata/namespace").asText();
    String selector = Groups.CLUSTER_NAME_LABEL + "=" + MachineGroup.nameOf(cluster);
    List<ObjectNode> all = new ArrayList<>();
    long values = 0;
    String next = "";
    do {
      UserView.Page page = view.listPage(kind, namespace, selector, PAGE, next);
      for (ObjectNode item : page.items()) {
        all.add(strip.apply(item));
        values += TreeSize.of(item).values();
      }
      if (all.size() > most || values > MAX_VALUES) {
        throw needsClusterctl(
            "the cluster has more %s than the gateway can process".formatted(kind.plural()));
      }
      next = page.next();
    } while (!next.isEmpty());
    return all;
  }

  /** A reference is a user's text, and must not lead to a Secret. */
  private static Optional<Kind> findKind(String group, String kind) {
    return Kinds.find(group, kind).filter(found -> found.namespaced() && !found.ofKubernetes());
  }

  private static ApiFailure needsClusterctl(String why) {
    return ApiFailure.of(422, "Invalid", why + ": use clusterctl upgrade cluster");
  }
}
