package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.AWSFargateProfile;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfileSpec;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The parts of an AWSFargateProfile: its role and the profile. */
public final class FargateParts {
  public static final String KIND = "aws/eks-fargate-profile";
  public static final String KEY = "fargate-profile";
  public static final String KEY_ROLE = "role";

  private static final String DEFAULT_ROLE = "eks-fargate.cluster-api-provider-aws.sigs.k8s.io";

  /**
   * @param cluster its name in EKS
   */
  public record Profile(
      String cluster,
      String name,
      List<String> subnets,
      List<Selector> selectors,
      Map<String, String> tags) {}

  public record Selector(String namespace, Map<String, String> labels) {}

  private FargateParts() {}

  public static DesiredParts desired(
      AWSFargateProfile object, EksNetwork cluster, Parts clusterParts) {
    AWSFargateProfileSpec spec = object.getSpec();
    Map<String, String> additional = new TreeMap<>();
    Stream.of(cluster.getSpec().additionalTags, spec.additionalTags)
        .filter(Objects::nonNull)
        .forEach(additional::putAll);
    Profile profile =
        new Profile(
            cluster.eksName(),
            spec.profileName,
            subnets(spec, clusterParts),
            spec.selectors.stream()
                .map(selector ->
                    new Selector(
                        selector.namespace,
                        new TreeMap<>(Objects.requireNonNullElse(selector.labels, Map.of()))))
                .toList(),
            new AwsTags(spec.clusterName, object.getMetadata().getUid(), additional)
                .in(cluster)
                .of(KEY, "node", spec.profileName));
    String role = spec.roleName == null || spec.roleName.isEmpty() ? DEFAULT_ROLE : spec.roleName;
    return DesiredParts.all(
        List.of(
            PartSpec.of(KEY_ROLE, EksKinds.ROLE, new EksParams.Role(role)).lookedUp(),
            PartSpec.of(KEY, KIND, profile).after(KEY_ROLE).watched()));
  }

  /** The declared subnets, else the private ones of the cluster. */
  public static List<String> subnets(AWSFargateProfileSpec spec, Parts clusterParts) {
    return spec.subnetIDs != null && !spec.subnetIDs.isEmpty()
        ? spec.subnetIDs
        : clusterParts
            .ofKind(PartKinds.SUBNET)
            .filter(part -> part.id() != null && part.key().startsWith(PartKinds.subnet(false, "")))
            .map(PartState::id)
            .toList();
  }
}
