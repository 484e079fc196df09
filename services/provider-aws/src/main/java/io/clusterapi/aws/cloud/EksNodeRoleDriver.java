package io.clusterapi.aws.cloud;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.stream.Stream;

/**
 * Lets the role of an instance profile register Nodes. The right stays, since a node group may have
 * the same role.
 */
final class EksNodeRoleDriver extends AppliedDriver {
  private final AwsCalls calls;
  private final KubeSystem system;

  EksNodeRoleDriver(AwsCalls calls, KubeSystem system) {
    this.calls = calls;
    this.system = system;
  }

  @Override
  public String kind() {
    return EksKinds.NODE_ROLE;
  }

  @Override
  protected Uni<?> apply(PartTry attempt, String cluster) {
    EksParams.NodeRole wanted = attempt.parameters(EksParams.NodeRole.class);
    return findRole(attempt.account(), wanted.profile().replaceFirst(".*/", ""))
        .flatMap(
            role ->
                wanted.byEntry()
                    ? calls
                        .eks(
                            attempt.account(),
                            AwsCalls.WRITE,
                            "CreateAccessEntry " + role,
                            eks ->
                                eks.createAccessEntry(
                                    r ->
                                        r.clusterName(cluster)
                                            .principalArn(role)
                                            .type("EC2_LINUX")
                                            .tags(wanted.tags())))
                        .replaceWithVoid()
                        .onFailure(failure -> CloudException.is(failure, Category.IN_USE))
                        .recoverWithNull()
                    : system.change(
                        attempt,
                        objects ->
                            objects.editConfigMap(
                                AwsAuth.NAME, map -> AwsAuth.admitNodes(map, role))));
  }

  private Uni<String> findRole(Account account, String profile) {
    return LimitedCalls.absentIfUnknown(
            calls.iam(
                account,
                AwsCalls.READ,
                "GetInstanceProfile " + profile,
                iam -> iam.getInstanceProfile(r -> r.instanceProfileName(profile))))
        .map(
            answer ->
                Stream.ofNullable(answer)
                    .flatMap(found -> found.instanceProfile().roles().stream())
                    .map(role -> role.arn())
                    .findFirst()
                    .orElseThrow(
                        () ->
                            AwsFailures.exception(
                                Category.NOT_YET,
                                "iamInstanceProfile: wanted the instance profile %s with a role, found none: create it"
                                    .formatted(profile))));
  }
}
