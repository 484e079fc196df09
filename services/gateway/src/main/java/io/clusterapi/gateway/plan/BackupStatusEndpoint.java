package io.clusterapi.gateway.plan;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.safety.BackupStatus;
import io.vertx.core.Future;

/**
 * Serves the status of scheduled backups. It names the destination, and may name any Cluster, so a
 * reader must be allowed to list Clusters in all namespaces.
 */
public final class BackupStatusEndpoint implements Endpoint {
  private static final Right PERMISSION = new Right("list", Groups.CLUSTER, "clusters", "", "", "");

  private final Authorization authorization;
  private final Plans.Services services;

  public BackupStatusEndpoint(Authorization authorization, Plans.Services services) {
    this.authorization = authorization;
    this.services = services;
  }

  @Override
  public String method() {
    return "GET";
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.apiVersion().equals(BackupStatus.API_VERSION)
        && path.resource().equals(BackupStatus.RESOURCE)
        && path.namespace().isEmpty()
        && path.collection();
  }

  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    return read(user).map(status -> new Answer(200, Mapper.valueToTree(status)));
  }

  /** Fails only if the user lacks the permission. */
  Future<BackupStatus> read(User user) {
    return authorization
        .check(user, PERMISSION)
        .compose(_ ->
            services
                .calls()
                .call(Owner.CONTROLPLANE, BackupStatus.RESOURCE, Mapper.json().createObjectNode())
                .map(status -> Mapper.value(status, BackupStatus.class))
                .otherwise(failure ->
                    BackupStatus.unread(
                        "cannot query controlplane-svc: " + PlainWords.of(failure))));
  }
}
