package io.clusterapi.aws;

import io.clusterapi.aws.cloud.client.IdentitySource;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentitySpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterStaticIdentity;
import io.clusterapi.provider.secret.SecretValues;
import io.smallrye.mutiny.Uni;

/**
 * Reads the identities of a check, which has refused a cluster whose identity is missing.
 *
 * @param namespace where the Secrets of AWSClusterStaticIdentities are
 */
record ProposedIdentities(ClusterSnapshot snapshot, SecretValues secrets, String namespace)
    implements IdentitySource {
  @Override
  public Uni<SecretValues.Values> keys(String staticIdentity) {
    String secret =
        snapshot
            .clusterScoped(AWSClusterStaticIdentity.class, staticIdentity)
            .orElseThrow()
            .getSpec()
            .secretRef;
    return secrets.read(namespace, secret, ACCESS_KEY, SECRET_KEY);
  }

  @Override
  public Uni<AWSClusterRoleIdentitySpec> role(String roleIdentity) {
    return Uni.createFrom()
        .item(() ->
            snapshot
                .clusterScoped(AWSClusterRoleIdentity.class, roleIdentity)
                .orElseThrow()
                .getSpec());
  }
}
