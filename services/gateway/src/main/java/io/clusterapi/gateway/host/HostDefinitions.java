package io.clusterapi.gateway.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.gateway.host.client.HostApi.Resource;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Groups;
import io.clusterapi.model.LeftVersions;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jboss.logging.Logger;

/**
 * Finds the host's CustomResourceDefinitions in a group and version that the gateway serves. The
 * gateway's APIService hides their objects. After a 404 for such an object, the host's garbage
 * collector would delete its dependants, such as the certificates of an upstream cluster. So the
 * gateway refuses the host's users in that group and version. Other versions do no harm.
 */
final class HostDefinitions implements CollectionListener {
  private static final Logger LOG = Logger.getLogger(HostDefinitions.class);
  private static final String GROUP = "apiextensions.k8s.io";
  private static final long RETRY_MILLIS = 1_000;

  private final Vertx vertx;
  private final HostApi api;
  private final HostStandIns standIns;

  /** The hidden {@code group/version}s of each definition that has any. */
  private final Map<String, Set<String>> hidden = new TreeMap<>();

  /** The newest metadata of each definition whose versions are being read. */
  private final Map<String, ObjectNode> unread = new HashMap<>();

  private boolean listed;
  private boolean ready;

  HostDefinitions(Vertx vertx, HostApi api, HostStandIns standIns) {
    this.standIns = standIns;
    this.vertx = vertx;
    this.api = api;
  }

  void start() {
    api.watch(Resource.all(GROUP, "customresourcedefinitions"), Content.METADATA, this);
  }

  synchronized boolean isReady() {
    return ready;
  }

  /**
   * Checks a request of a user of the host.
   *
   * @return a warning if another version of the same group is hidden
   * @throws ApiFailure 503 if the request's group and version is hidden, or if that is not known
   */
  synchronized List<String> check(ApiPath path) {
    if (!ready) {
      throw ApiFailure.unavailable(
          2, "the gateway has just started and has not read the host cluster's CRDs yet");
    }
    if (LeftVersions.ofProcess().contains(path.apiVersion())) {
      throw ApiFailure.of(
          503,
          "ServiceUnavailable",
          ("the setting %s specifies that the host cluster, not the gateway, serves %s: send the"
                  + " request to the host cluster's API server, and delete the APIService %s.%s there if it"
                  + " still points to the gateway")
              .formatted(LeftVersions.KEY, path.apiVersion(), path.version(), path.group()));
    }
    List<String> warnings = List.of();
    for (Map.Entry<String, Set<String>> definition : hidden.entrySet()) {
      for (String version : definition.getValue()) {
        if (version.equals(path.apiVersion())) {
          // Without Retry-After: the conflict lasts until an administrator ends it.
          throw ApiFailure.of(503, "ServiceUnavailable", describe(definition.getKey(), version));
        }
        if (version.startsWith(path.group() + "/")) {
          warnings = List.of(describe(definition.getKey(), version));
        }
      }
    }
    return warnings;
  }

  private static String describe(String definition, String version) {
    return ("CustomResourceDefinition %s serves %s, but the gateway's APIService for that version"
            + " hides the objects of this CRD: delete the CustomResourceDefinition, let the host"
            + " cluster serve the version (setting %s), or run the gateway in another cluster")
        .formatted(
            definition,
            version,
            version.equals(LeftVersions.HELM_VERSION) ? LeftVersions.HELM_KEY : LeftVersions.KEY);
  }

  @Override
  public synchronized void onChanged(ObjectNode metadata) {
    standIns.onChanged(metadata);
    String name = CollectionListener.key(metadata);
    if (HostGroups.NAMES.contains(group(name))) {
      unread.put(name, metadata);
      read(name, metadata);
    }
  }

  /** Reads the whole definition, since the watch delivers only metadata. */
  private void read(String name, ObjectNode metadata) {
    api.get("/apis/" + GROUP + "/v1/customresourcedefinitions/" + name)
        .onComplete(result -> recordVersions(name, metadata, result.result()));
  }

  private synchronized void recordVersions(String name, ObjectNode metadata, Answer answer) {
    if (!metadata.equals(unread.get(name))) {
      return;
    }
    if (answer == null || !(answer.ok() || answer.code() == 404 || answer.code() == 403)) {
      vertx.setTimer(RETRY_MILLIS, _ -> read(name, metadata));
      return;
    }
    Set<String> served = new TreeSet<>(HostGroups.versions().get(group(name)));
    if (group(name).equals(Groups.ADDONS) && LeftVersions.ofProcess().helm()) {
      served.add(Groups.V1ALPHA1);
    }
    Set<String> conflicts = new TreeSet<>();
    for (JsonNode version : answer.body().at("/spec/versions")) {
      if (version.path("served").asBoolean() && served.contains(version.path("name").asText())) {
        conflicts.add(group(name) + "/" + version.path("name").asText());
      }
    }
    if (answer.code() == 403) {
      LOG.errorf(
          "cannot read the versions of CRD %s, so the gateway assumes that each of them conflicts"
              + " with one of the gateway's APIServices: %s",
          name, answer.message());
      served.forEach(version -> conflicts.add(group(name) + "/" + version));
    }
    conflicts.removeIf(LeftVersions.ofProcess()::contains);
    if (conflicts.isEmpty()) {
      hidden.remove(name);
    } else if (!conflicts.equals(hidden.put(name, conflicts))) {
      LOG.error(describe(name, String.join(" and ", conflicts)));
    }
    unread.remove(name);
    updateReadiness();
  }

  @Override
  public synchronized void onDeleted(ObjectNode metadata) {
    standIns.onDeleted(metadata);
    hidden.remove(CollectionListener.key(metadata));
    unread.remove(CollectionListener.key(metadata));
    updateReadiness();
  }

  @Override
  public synchronized void onListed() {
    standIns.onListed();
    listed = true;
    updateReadiness();
  }

  private void updateReadiness() {
    ready |= listed && unread.isEmpty();
  }

  /** The name of a definition is {@code plural.group}. */
  private static String group(String name) {
    return name.substring(name.indexOf('.') + 1);
  }
}
