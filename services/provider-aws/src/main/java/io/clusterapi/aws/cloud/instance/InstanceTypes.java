package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;

/** Looks up instance types. */
public final class InstanceTypes {
  private InstanceTypes() {}

  /**
   * The type of this name; empty when the region does not offer it. A filter would not do: EC2 cuts
   * its many hundred types into pages first, and filters each page afterwards.
   */
  public static Uni<Optional<InstanceTypeInfo>> find(AwsCalls calls, Account account, String name) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeInstanceTypes " + name,
            ec2 -> ec2.describeInstanceTypes(r -> r.instanceTypesWithStrings(name)))
        .map(answer -> answer.instanceTypes().stream().findFirst())
        .onFailure(failure ->
            failure instanceof CloudException cloud
                && cloud.failure().code().equals("InvalidInstanceType"))
        .recoverWithItem(Optional.empty());
  }
}
