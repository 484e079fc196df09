package io.clusterapi.aws.planning.check;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.aws.planning.check.AwsCheck.HasProfile;
import io.clusterapi.aws.planning.iam.NodeRoleCheck;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Asks whether the machines' instance profiles exist, and what their roles allow. */
final class ProfileProbes {
  private ProfileProbes() {}

  /** A role that several groups share is checked once. */
  static List<Probe<?>> nodeRoles(List<Sketch> machines) {
    Set<String> profiles = new HashSet<>();
    Set<String> roles = new HashSet<>();
    List<Probe<?>> probes = new ArrayList<>();
    for (Sketch sketch : machines) {
      Site site = sketch.site();
      profileNames(sketch)
          .filter(profiles::add)
          .forEach(name -> probes.addAll(NodeRoleCheck.ofProfile(name, profileField(site), site)));
      sketch
          .all(EksKinds.ROLE, EksParams.Role.class)
          .map(EksParams.Role::name)
          .filter(roles::add)
          .forEach(name -> probes.add(NodeRoleCheck.ofRole(name, site)));
    }
    return probes;
  }

  private static String profileField(Site site) {
    return site.object() instanceof AWSMachine
        ? "spec.iamInstanceProfile"
        : "spec.awsLaunchTemplate.iamInstanceProfile";
  }

  /** A profile is given by its name or by its ARN. */
  private static Stream<String> profileNames(Sketch sketch) {
    return Stream.concat(
            sketch.all(PartKinds.INSTANCE, Params.Instance.class).map(Params.Instance::profile),
            sketch
                .all(PartKinds.LAUNCH_TEMPLATE, PoolParams.LaunchTemplate.class)
                .map(one -> one.settings().profile()))
        .filter(AwsCheck::isGiven)
        .map(profile -> profile.replaceFirst(".*/", ""));
  }

  static List<Probe<Boolean>> profiles(Sketch sketch) {
    Site site = sketch.site();
    Question question =
        site.question(
            Subjects.ROLE,
            profileField(site),
            "Create the instance profile, for example with clusterawsadm and"
                + " examples/clusterawsadm.yaml, or use another instance profile");
    return profileNames(sketch)
        .map(name ->
            Probe.exists(
                question,
                site.account(),
                new HasProfile(name),
                "the instance profile " + name,
                "IAM"))
        .toList();
  }
}
