package io.clusterapi.aws.planning.iam;

import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.check.Warnings;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that the provider may give nodes their role, and that the role is not too powerful. These
 * questions never report that all is well. If IAM does not answer, the questions about the
 * provider's permissions and about the profile say so.
 */
public final class NodeRoleCheck {
  /** The role's ARN, if the role may terminate any instance. */
  public record Terminator(String name, boolean isProfile) implements Query<Optional<String>> {}

  /** The ARN of a profile's role, if IAM certainly does not let the caller pass it to EC2. */
  public record Unpassable(String profile) implements Query<Optional<String>> {}

  private NodeRoleCheck() {}

  public static List<Probe<?>> ofProfile(String name, String field, Site site) {
    Question pass =
        site.question(
            Subjects.RIGHTS,
            field,
            "In the provider's IAM policy, allow iam:PassRole for this role");
    return List.of(
        power(new Terminator(name, true), field, site),
        probe(
            pass,
            new Unpassable(name),
            site,
            role -> pass.failed("IAM does not allow iam:PassRole for " + role)));
  }

  /** The role of an EKS node group. */
  public static Probe<?> ofRole(String name, Site site) {
    return power(new Terminator(name, false), "spec.roleName", site);
  }

  private static Probe<?> power(Terminator query, String field, Site site) {
    Question question =
        site.question(
            Subjects.ROLE,
            field,
            "Detach the provider's IAM policy from the node role."
                + " With clusterawsadm, set controlPlane.disableClusterAPIControllerPolicyAttachment to true");
    return probe(
        question,
        query,
        site,
        role ->
            Warnings.of(
                question.field(),
                question.subject(),
                "Pods that use the node role %s can terminate any instance in the account"
                    .formatted(role),
                question.remedy()));
  }

  private static Probe<?> probe(
      Question question,
      Query<Optional<String>> query,
      Site site,
      Function<String, Finding> ifFound) {
    return new Probe<>(
        question, site.account(), query, false, role -> role.map(ifFound).stream().toList());
  }
}
