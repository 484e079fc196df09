package io.clusterapi.aws.planning;

import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;

/**
 * The uses of IAM roles in EKS. A role is looked up, unless its object has roleAdditionalPolicies:
 * then the provider makes it.
 */
enum EksRole {
  CONTROL_PLANE("eks-controlplane", "eks.amazonaws.com", "AmazonEKSClusterPolicy"),
  NODE_GROUP(
      "eks-nodegroup",
      "ec2.amazonaws.com",
      "AmazonEKSWorkerNodePolicy",
      "AmazonEKS_CNI_Policy",
      "AmazonEC2ContainerRegistryReadOnly");

  private final String prefix;
  private final String service;
  private final List<String> required;

  EksRole(String prefix, String service, String... required) {
    this.prefix = prefix;
    this.service = service;
    this.required = List.of(required);
  }

  /**
   * The role's part. EKS cannot change a role, so a made one stays when its last additional policy
   * leaves.
   *
   * @param roleName null or empty for the default
   * @param policies null for none
   * @param tags of a role that the provider makes
   */
  PartSpec part(String roleName, List<String> policies, Map<String, String> tags, Parts known) {
    boolean named = roleName != null && !roleName.isEmpty();
    List<String> additional = policies == null ? List.of() : policies;
    if (additional.isEmpty() && known.id(EksKinds.KEY_OWN_ROLE).isEmpty()) {
      String name = named ? roleName : prefix + ".cluster-api-provider-aws.sigs.k8s.io";
      return PartSpec.of(EksKinds.KEY_ROLE, EksKinds.ROLE, new EksParams.Role(name)).lookedUp();
    }
    String name =
        named ? roleName : prefix + "-" + ChildNames.suffix(16, tags.get(AwsTags.OWNER_UID), "");
    return PartSpec.of(
        EksKinds.KEY_OWN_ROLE,
        EksKinds.OWN_ROLE,
        new EksParams.OwnRole(name, service, required, additional, tags));
  }

  /** Lets a part wait for its role. EKS needs a role until the part is deleted. */
  static PartSpec assumedBy(PartSpec user, PartSpec role) {
    return role.adopted() ? user.after(role.key()) : user.dependsOn(role.key());
  }
}
