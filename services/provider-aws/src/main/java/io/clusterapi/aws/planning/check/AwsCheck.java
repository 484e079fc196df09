package io.clusterapi.aws.planning.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.ExistingNetwork;
import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.NodeGroupParams;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.aws.planning.offering.InstanceTypeCheck;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Complaints;
import io.clusterapi.provider.check.planning.Lookup;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The questions of a check on AWS. */
public final class AwsCheck implements CheckRules {
  /** The caller's ARN. */
  public record Caller() implements Query<String> {}

  /**
   * Those of the actions that IAM does not allow on all resources, each with whether that is
   * certain.
   */
  public record Denied(List<String> actions) implements Query<Map<String, Boolean>> {}

  /** Empty if the image with the ID exists, else the images that a lookup would find. */
  public record MissingImage(Params.Image image) implements Query<Optional<List<String>>> {}

  public record HasKeyPair(String name) implements Query<Boolean> {}

  /** The zones of the subnets that a machine names or filters. An empty VPC means any. */
  public record ZonesOfSubnets(String vpc, List<Params.Filter> filters, boolean named)
      implements Query<Set<String>> {}

  public record HasProfile(String name) implements Query<Boolean> {}

  /** The instances of a bastion, a machine or a pool. Type and key are null if AWS chooses them. */
  private record Hosts(
      String type, String typeField, String key, String keyField, List<String> subnets) {}

  @Override
  public Probe<?> credentials(Site cluster) {
    return Probe.answered(
        cluster.question(
            Subjects.CREDENTIALS,
            "spec.identityRef",
            "Correct the AWS access keys of the identity in spec.identityRef, or the provider's own"
                + " access keys if the cluster uses those"),
        cluster.account(),
        new Caller(),
        "AWS accepts the credentials");
  }

  /** A policy may limit the other rights to resources that only a real call names. */
  @Override
  public List<Probe<?>> rights(
      Site cluster, Parts stored, NeededRights needed, ClusterSnapshot snapshot) {
    boolean ownNetwork = !ExistingNetwork.isUsed(network(cluster), stored);
    List<String> actions =
        needed.apply(feature -> ownNetwork || !feature.equals("network")).stream()
            .filter(right -> right.resource().equals("*") && right.condition().isEmpty())
            .map(ProviderPolicy.Right::action)
            .distinct()
            .sorted()
            .toList();
    Question question =
        cluster.question(
            Subjects.RIGHTS,
            "spec.identityRef",
            "Attach the IAM policy printed by: clusterctl generate policy -f FILE");
    return List.of(
        Probe.of(
            question,
            cluster.account(),
            new Denied(actions),
            denied -> {
              if (denied.isEmpty()) {
                return question.passed(
                    ("IAM allows the %d required actions that were checked; actions that are limited to"
                            + " specific resources or conditions are not checked")
                        .formatted(actions.size()));
              }
              String names = Complaints.list(denied.keySet());
              return denied.containsValue(true)
                  ? question.failed("IAM does not allow " + names)
                  : question.unknown(
                      "IAM policy conditions or AWS Organizations policies may deny " + names,
                      "Review these policies manually");
            }));
  }

  @Override
  public List<Probe<?>> addonRights(
      List<Sketch> machines, List<ProviderPolicy.Right> needed, List<ObjectNode> objects) {
    List<ProviderPolicy.Right> unlimited =
        needed.stream()
            .filter(right -> right.resource().equals("*") && right.condition().isEmpty())
            .toList();
    return AddonRights.probes(machines, List.copyOf(ProviderPolicy.actions(unlimited)));
  }

  private static AWSCluster network(Site cluster) {
    return cluster.object() instanceof AWSManagedControlPlane plane
        ? new EksNetwork(plane)
        : (AWSCluster) cluster.object();
  }

  @Override
  public Optional<Lookup> lookup(PartSpec spec, Site site) {
    return Optional.ofNullable(
        switch (spec.kind()) {
          case PartKinds.FREE_NAME, EksKinds.FREE_NAME ->
              new Lookup(
                  site.question(Subjects.NAME, "metadata.name", "Choose another name"),
                  "an unused name for the cluster",
                  false);
          case PartKinds.ZONES ->
              new Lookup(
                  site.question(Subjects.ZONE, "spec.region", "Choose another region"),
                  "zones in " + site.account().scope(),
                  true);
          case PartKinds.VPC ->
              new Lookup(
                  site.question(
                      Subjects.NETWORK,
                      "spec.network.vpc.id",
                      "Use a VPC in this account and region, or remove spec.network.vpc.id"),
                  "the VPC " + Sketch.read(spec, Params.ExistingVpc.class).id(),
                  true);
          case PartKinds.BALANCER_SUBNET ->
              new Lookup(
                  site.question(
                      Subjects.NETWORK,
                      Balancer.ofPart(spec.key()).field() + ".subnets",
                      "Use subnets in the cluster's VPC"),
                  "the subnet " + Sketch.read(spec, Params.BalancerSubnet.class).id(),
                  false);
          case EksKinds.ROLE ->
              new Lookup(
                  site.question(Subjects.ROLE, "spec.roleName", "Create the role"),
                  "the role " + Sketch.read(spec, EksParams.Role.class).name(),
                  false);
          // The driver takes a named image for granted, so a probe asks for it.
          case PartKinds.IMAGE ->
              isGiven(Sketch.read(spec, Params.Image.class).id())
                  ? null
                  : new Lookup(
                      imageQuestion(site),
                      "an image for " + Sketch.read(spec, Params.Image.class).version(),
                      false);
          default -> null;
        });
  }

  private static Question imageQuestion(Site site) {
    String field =
        site.group().isEmpty()
            ? "spec.bastion.ami"
            : site.object() instanceof AWSMachine ? "spec.ami.id" : "spec.awsLaunchTemplate.ami.id";
    return site.question(
        Subjects.IMAGE, field, "Use an image in this region that the account can access");
  }

  @Override
  public PartOutcome assume(PartSpec spec) {
    String id = Sketch.ASSUMED + spec.key();
    if (spec.kind().equals(PartKinds.SUBNET)) {
      Params.Subnet subnet = Sketch.read(spec, Params.Subnet.class);
      return PartOutcome.ready(
          subnet.existing() == null ? id : subnet.existing(),
          Map.of("zone", subnet.zone(), "cidr", subnet.cidr()));
    }
    boolean ipv6 =
        spec.kind().equals(PartKinds.VPC) && Sketch.read(spec, Params.Vpc.class).ipv6() != null;
    return PartOutcome.ready(id, ipv6 ? Map.of(Ipv6.RANGE, "2001:db8:0:100::/56") : Map.of());
  }

  @Override
  public List<String> controlPlaneDomains(Sketch cluster, ClusterSnapshot snapshot) {
    return controlPlaneZones(cluster);
  }

  static List<String> controlPlaneZones(Sketch cluster) {
    AWSCluster object = network(cluster.site());
    // Another program manages a cluster without parts, and writes its failure domains.
    if (cluster.wanted().isEmpty()) {
      return Mapper.toTree(cluster.site().object())
          .at("/status/failureDomains")
          .propertyStream()
          .filter(domain -> domain.getValue().path("controlPlane").asBoolean())
          .map(Map.Entry::getKey)
          .toList();
    }
    return ExistingNetwork.zonesForHosts(object, cluster.parts()).stream()
        .filter(Balancer.PRIMARY.zones(cluster.parts())::contains)
        .toList();
  }

  @Override
  public Optional<List<String>> allowedDomains(Sketch cluster) {
    return Optional.of(
            cluster
                .parts()
                .ofKind(PartKinds.SUBNET)
                .map(part -> part.attribute("zone"))
                .distinct()
                .toList())
        .filter(zones -> !zones.isEmpty());
  }

  @Override
  public List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, NeededRights needed) {
    List<Probe<?>> probes = new ArrayList<>();
    for (Sketch sketch : Stream.concat(Stream.of(cluster), machines.stream()).toList()) {
      Site site = sketch.site();
      String region = site.account().scope();
      sketch
          .all(PartKinds.IMAGE, Params.Image.class)
          .filter(image -> isGiven(image.id()))
          .forEach(image -> probes.add(namedImage(image, site)));
      for (Hosts hosts : hosts(sketch)) {
        if (isGiven(hosts.type())) {
          probes.add(type(hosts, site, cluster));
          probes.add(InstanceTypeCheck.inPlan(hosts.type(), hosts.typeField(), site));
        }
        if (isGiven(hosts.key())) {
          boolean own =
              Mapper.toTree(site.object()).at("/" + hosts.keyField().replace('.', '/')).isTextual();
          String remedy =
              "Import the SSH key pair into EC2, use another key pair, or set an empty name to use none";
          Question question =
              own
                  ? site.question(Subjects.KEY_PAIR, hosts.keyField(), remedy)
                  : cluster.site().question(Subjects.KEY_PAIR, "spec.sshKeyName", remedy);
          probes.add(
              Probe.exists(
                  question,
                  site.account(),
                  new HasKeyPair(hosts.key()),
                  "the key pair " + hosts.key(),
                  region));
        }
      }
    }
    machines.forEach(
        sketch -> SubnetProbes.placement(sketch.site(), cluster).ifPresent(probes::add));
    machines.forEach(sketch -> probes.addAll(ProfileProbes.profiles(sketch)));
    probes.addAll(ProfileProbes.nodeRoles(machines));
    machines.forEach(sketch -> probes.addAll(mixedTypes(sketch)));
    probes.addAll(AwsQuotas.probes(cluster, machines));
    return probes;
  }

  private static List<Hosts> hosts(Sketch sketch) {
    List<Hosts> all = new ArrayList<>();
    String ofInstance =
        sketch.site().group().isEmpty() ? "spec.bastion.instanceType" : "spec.instanceType";
    sketch
        .all(PartKinds.INSTANCE, Params.Instance.class)
        .forEach(one ->
            all.add(
                new Hosts(
                    one.type(),
                    ofInstance,
                    one.keyName(),
                    "spec.sshKeyName",
                    List.of(one.subnet()))));
    List<String> subnets = new ArrayList<>();
    sketch
        .all(NodeGroupParams.KIND, NodeGroupParams.class)
        .map(NodeGroupParams::fixed)
        .forEach(group -> {
          subnets.addAll(group.subnets());
          all.add(
              new Hosts(
                  group.instanceType(),
                  "spec.instanceType",
                  group.ssh() == null ? null : group.ssh().key(),
                  "spec.remoteAccess.sshKeyName",
                  subnets));
        });
    sketch
        .all(PartKinds.SCALING_GROUP, PoolParams.ScalingGroup.class)
        .forEach(group -> subnets.addAll(group.subnets()));
    sketch
        .all(PartKinds.LAUNCH_TEMPLATE, PoolParams.LaunchTemplate.class)
        .map(PoolParams.LaunchTemplate::settings)
        .forEach(one ->
            all.add(
                new Hosts(
                    one.type(),
                    "spec.awsLaunchTemplate.instanceType",
                    one.keyName(),
                    "spec.awsLaunchTemplate.sshKeyName",
                    subnets)));
    return all;
  }

  private static List<Probe<?>> mixedTypes(Sketch sketch) {
    return sketch
        .all(PartKinds.SCALING_GROUP, PoolParams.ScalingGroup.class)
        .filter(group -> group.mixed() != null)
        .flatMap(group -> group.mixed().types().stream())
        .<Probe<?>>map(type -> InstanceTypeCheck.inMixedGroup(type, sketch.site()))
        .toList();
  }

  private static Probe<?> type(Hosts hosts, Site site, Sketch cluster) {
    List<String> zones =
        cluster
            .parts()
            .ofKind(PartKinds.SUBNET)
            .filter(part -> hosts.subnets().contains(part.id()))
            .map(part -> part.attribute("zone"))
            .distinct()
            .toList();
    return InstanceTypeCheck.inZones(hosts.type(), hosts.typeField(), zones, site);
  }

  private static Probe<?> namedImage(Params.Image image, Site site) {
    Question question = imageQuestion(site);
    String wanted = "the image %s in %s".formatted(image.id(), site.account().scope());
    return Probe.of(
        question,
        site.account(),
        new MissingImage(image),
        missing ->
            missing.isEmpty()
                ? question.passed("Found " + wanted)
                : question.failed(
                    "Expected %s, found none".formatted(wanted),
                    Alternatives.suchAs(missing.get().stream())));
  }

  static boolean isGiven(String text) {
    return text != null && !text.isEmpty();
  }
}
