package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.topology.upgrade.UpgradeAnswer;
import io.clusterapi.topology.upgrade.UpgradeFacts;
import io.clusterapi.topology.upgrade.UpgradePlan;
import io.clusterapi.topology.upgrade.UpgradePlanning;
import io.clusterapi.topology.upgrade.UpgradeRejected;
import io.clusterapi.topology.upgrade.UpgradeRequest;

/** Gets the plan of an upgrade from the gateway. */
public record UpgradeClient(ApiClient api) {
  /**
   * Runs the gateway's code here if the user's roles do not allow the route (403), or if the
   * gateway does not plan such a cluster, because it is too large or has a foreign control plane
   * (422).
   *
   * @throws UpgradeRejected when the upgrade is not allowed, or could not end
   */
  public UpgradePlan plan(ClusterObjects objects, UpgradeRequest request) {
    String name = MovingObjects.name(objects.cluster());
    JsonNode body;
    try {
      body =
          api.post(
              "/apis/%s/namespaces/%s/upgrades"
                  .formatted(CheckRequest.API_VERSION, MovingObjects.namespace(objects.cluster())),
              Mapper.valueToTree(request).put("cluster", name),
              "plan the upgrade of cluster " + name);
    } catch (ApiFailure failure) {
      if (failure.code() != 403 && failure.code() != 422) {
        throw failure;
      }
      return UpgradePlanning.plan(readFacts(objects), request);
    }
    UpgradeAnswer answer = Mapper.value(body, UpgradeAnswer.class);
    if (answer.rejection() != null) {
      throw new UpgradeRejected(answer.rejection().message(), answer.rejection().fix());
    }
    return answer.plan();
  }

  /**
   * @throws UpgradeRejected if a template or the class does not exist
   */
  public UpgradeFacts readFacts(ClusterObjects objects) {
    return new UpgradeFacts(
        objects,
        (group, kind, namespace, name) ->
            api.typeInGroup(group, kind)
                .flatMap(type -> api.get(type.apiVersion(), kind, namespace, name)));
  }
}
