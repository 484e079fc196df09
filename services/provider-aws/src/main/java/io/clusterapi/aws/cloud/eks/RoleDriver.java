package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/** Finds the ARN of an existing IAM role. */
public final class RoleDriver extends LookedUpDriver {
  private final AwsCalls calls;

  public RoleDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return EksKinds.ROLE;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String name = attempt.parameters(EksParams.Role.class).name();
    return LimitedCalls.absentIfUnknown(
            calls.iam(
                attempt.account(),
                AwsCalls.READ,
                "GetRole " + name,
                iam -> iam.getRole(r -> r.roleName(name))))
        .onItem()
        .ifNull()
        .failWith(() ->
            CloudException.of(
                Category.NOT_YET,
                Diagnosis.at("spec.roleName", "the IAM role %s does not exist".formatted(name))
                    .fix(
                        "create the role, for example with clusterawsadm."
                            + " That tool creates the default roles for node groups and Fargate only if its settings"
                            + " eks.managedMachinePool.disable and eks.fargate.disable are false")))
        .map(answer -> Optional.of(answer.role().arn()));
  }
}
