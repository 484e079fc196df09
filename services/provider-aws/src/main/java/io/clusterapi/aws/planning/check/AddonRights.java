package io.clusterapi.aws.planning.check;

import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.Complaints;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the role with which the cloud controller and the storage driver run on the control plane.
 */
public final class AddonRights {
  /** Those of the actions that an instance profile does not allow on all resources. */
  public record Denied(String profile, List<String> actions) implements Query<Set<String>> {}

  private AddonRights() {}

  static List<Probe<?>> probes(List<Sketch> machines, List<String> actions) {
    return machines.stream()
        .filter(sketch -> sketch.site().group().filter(MachineGroup::controlPlane).isPresent())
        .limit(1)
        .<Probe<?>>flatMap(sketch ->
            sketch
                .all(PartKinds.INSTANCE, Params.Instance.class)
                .map(Params.Instance::profile)
                .filter(AwsCheck::isGiven)
                .map(profile -> probe(sketch.site(), profile.replaceFirst(".*/", ""), actions)))
        .toList();
  }

  /** A denial is no proof: AWS's own policy for the driver allows only tagged volumes. */
  private static Probe<?> probe(Site site, String profile, List<String> actions) {
    String remedy =
        "Unless the role already allows these actions on the specific resources that the add-ons"
            + " use, attach the policy printed by: clusterctl generate policy -f FILE --addons";
    Question question = site.question(Subjects.RIGHTS, "spec.iamInstanceProfile", remedy);
    return Probe.of(
        question,
        site.account(),
        new Denied(profile, actions),
        denied ->
            denied.isEmpty()
                ? question.passed(
                    "The control plane's IAM role has the permissions that the add-ons need")
                : question.unknown(
                    ("The add-ons need %s, but the instance profile %s does not allow these actions for all"
                            + " resources (\"*\")")
                        .formatted(Complaints.list(new TreeSet<>(denied)), profile),
                    remedy));
  }
}
