package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.ResourceType;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.feature.Feature;
import io.clusterapi.model.feature.Features;
import java.util.List;
import java.util.Optional;

/**
 * Waits until commands work through the host. Ready Pods do not suffice: the routes of their
 * Services and the host's discovery follow later.
 */
record ManagementApi(Host host, Release release) {
  private static final String FIREWALL =
      "The management plane's gateway is ready, but the Kubernetes cluster's API server cannot"
          + " reach it. If this persists, allow traffic from the control plane to port 8443 of the"
          + " Pods; private GKE clusters need a firewall rule."
          + " While the gateway is unreachable, no namespace deletion can finish."
          + " To remove a new installation, run clusterctl delete --all --orphan-clusters.";

  /** Call it when all Pods are ready. */
  void await() {
    List<ObjectId> groups = release.ofKind("APIService").stream().map(ObjectId::of).toList();
    host.await(
        groups,
        () ->
            groups.stream()
                .map(host::require)
                .filter(group -> !Readiness.has(group, "Available"))
                .map(ManagementApi::explain)
                .limit(1)
                .toList());
    host.await(List.of(), this::findSilent);
  }

  private static String explain(ObjectNode group) {
    boolean unreached =
        group.path("status").findValuesAsText("reason").contains("FailedDiscoveryCheck");
    return ObjectId.of(group) + ": " + Readiness.why(group) + (unreached ? "\n" + FIREWALL : "");
  }

  private List<String> findSilent() {
    List<String> versions =
        release.ofKind("APIService").stream().map(Release::readApiVersion).toList();
    host.api().forgetKinds();
    List<String> stale = versions.stream().filter(host.api()::isStale).toList();
    if (!stale.isEmpty()) {
      return List.of(
          "the Kubernetes cluster's API discovery does not yet list " + Text.some(stale));
    }
    List<String> services =
        release.ofKind("Deployment").stream().map(one -> ObjectId.of(one).name()).toList();
    return Owner.values().stream()
        .filter(owner -> owner != Owner.GATEWAY && services.contains(owner.service()))
        .flatMap(owner -> chooseKind(owner, versions).stream())
        .flatMap(kind -> tryToList(kind).map(why -> kind.owner().service() + ": " + why).stream())
        .toList();
  }

  /** A kind that older releases have too, since a rollback also waits here. */
  static Optional<Kind> chooseKind(Owner owner, List<String> versions) {
    return Kinds.ownedBy(owner).stream()
        .filter(kind -> kind.namespaced() && versions.contains(kind.apiVersion()))
        .filter(kind -> Features.BUILT_IN.all().stream().noneMatch(one -> introduces(one, kind)))
        .findFirst();
  }

  private static boolean introduces(Feature feature, Kind kind) {
    return feature.type() == Feature.Type.KIND && feature.name().equals(kind.kind());
  }

  /** Returns the failure. */
  private Optional<String> tryToList(Kind kind) {
    try {
      Optional<ResourceType> type = host.api().type(kind.apiVersion(), kind.kind());
      if (type.isEmpty()) {
        return Optional.of(
            "the Kubernetes cluster's API discovery does not list the kind " + kind.kind());
      }
      host.api()
          .read(
              "/apis/%s/%s?limit=1".formatted(kind.apiVersion(), type.get().plural()),
              "list " + kind.plural());
      return Optional.empty();
    } catch (Failure failure) {
      return Optional.of(failure.getMessage());
    }
  }
}
