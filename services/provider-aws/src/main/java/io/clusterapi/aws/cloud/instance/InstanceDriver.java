package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.driver.Ec2Driver;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.aws.cloud.userdata.InstanceUserData;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.image.ImageUse;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.provider.secret.BootstrapData;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.GroupIdentifier;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceNetworkInterface;
import software.amazon.awssdk.services.ec2.model.RunInstancesRequest;

/**
 * Runs an instance. The client token derives from the machine's UID, so a repeated RunInstances
 * starts no second one. Upstream sends no token and can start two instances for one machine.
 */
public final class InstanceDriver extends Ec2Driver {
  /** A network plug-in may add an address for each Pod. */
  private static final int MOST_IPV6 = 16;

  private static final List<String> ALIVE = List.of("pending", "running", "stopping", "stopped");
  private static final List<String> NOT_RUNNING =
      List.of("pending", "stopping", "stopped", "shutting-down", "terminated");

  /** EC2's limit for all filters of one request. */
  private static final int MOST_FILTER_VALUES = 200;

  private final InstanceUserData userDataSource;
  private final Absences absences;
  private final InstanceSearch search;

  private final RootDevices rootDevices;

  public InstanceDriver(AwsCalls calls, BootstrapData bootstrap, SteadyClock clock) {
    super(calls);
    this.userDataSource = new InstanceUserData(calls, bootstrap);
    this.absences = new Absences(clock, Absences.NEVER_MADE_AFTER);
    this.search = new InstanceSearch(calls);
    this.rootDevices = new RootDevices(calls);
  }

  @Override
  public String kind() {
    return PartKinds.INSTANCE;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.TOKEN;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  @Override
  public int batch() {
    return MOST_FILTER_VALUES - NOT_RUNNING.size();
  }

  /** Instances are observed at every interval, since the health of Machines depends on them. */
  @Override
  public int intervalsPerObservation() {
    return 1;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    List<Filter> filters = new ArrayList<>(AwsCalls.mine(attempt));
    filters.add(AwsCalls.filter("instance-state-name", array(ALIVE)));
    return started(attempt, filters)
        .map(found -> found.stream().map(Instance::instanceId).findFirst());
  }

  private Uni<List<Instance>> started(PartTry attempt, List<Filter> filters) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeInstances for " + attempt.owner().name(),
            ec2 -> ec2.describeInstances(r -> r.filters(filters)))
        .map(answer ->
            answer.reservations().stream()
                .flatMap(reservation -> reservation.instances().stream())
                .toList());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return search
        .withGroups(attempt.account(), attempt.parameters(Params.Instance.class))
        .flatMap(instance -> search.withSubnet(attempt.account(), instance))
        .flatMap(instance -> start(attempt, instance));
  }

  private Uni<String> start(PartTry attempt, Params.Instance instance) {
    if (instance.subnet().isEmpty() || instance.securityGroups().isEmpty()) {
      throw AwsFailures.exception(
          Category.NOT_YET,
          attempt.key().equals(PartKinds.KEY_BASTION)
              ? "A bastion needs a public subnet and the network has none: add one to"
                  + " spec.network.subnets, or set spec.bastion.enabled to false"
              : instance.subnet().isEmpty()
                  ? "The cluster has no suitable subnet for this instance: see the"
                      + " condition InstanceReady of the AWSMachine"
                  : "The cluster has no security groups for this instance: add some to"
                      + " spec.additionalSecurityGroups");
    }
    return userDataSource
        .of(attempt, instance)
        .flatMap(userData ->
            run(attempt, instance, userData, attempt.token())
                .onFailure(InstanceDriver::otherParameters)
                .recoverWithUni(_ -> runAnew(attempt, instance, userData)));
  }

  private Uni<String> run(
      PartTry attempt, Params.Instance instance, String userData, String token) {
    String image = attempt.input(PartKinds.KEY_IMAGE);
    Uni<String> rootDevice =
        instance.rootDisk() == null
            ? Uni.createFrom().item("")
            : rootDevices.of(attempt.account(), image);
    return rootDevice.flatMap(
        device -> run(attempt, InstanceRequest.of(instance, image, device, userData, token)));
  }

  private Uni<String> run(PartTry attempt, RunInstancesRequest request) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.RUN,
            "RunInstances for " + attempt.owner().name(),
            ec2 -> ec2.runInstances(request))
        .map(answer -> answer.instances().getFirst().instanceId());
  }

  /**
   * Handles a token that AWS has seen with other parameters: the bootstrap data was renewed, or the
   * user changed the declaration after a failed try. If the earlier request started an instance,
   * that one is used. If it did not, AWS still refuses the token, so a new one is made.
   */
  private Uni<String> runAnew(PartTry attempt, Params.Instance instance, String userData) {
    return started(attempt, AwsCalls.mine(attempt))
        .flatMap(found -> {
          Optional<Instance> alive =
              found.stream().filter(one -> ALIVE.contains(one.state().nameAsString())).findFirst();
          if (alive.isPresent()) {
            return Uni.createFrom().item(alive.get().instanceId());
          }
          if (!found.isEmpty()) {
            throw AwsFailures.exception(Category.ENDED, ended(found.getFirst()));
          }
          if (!absences.believed(attempt.token())) {
            throw AwsFailures.exception(
                Category.UNKNOWN_OUTCOME,
                ("An earlier RunInstances call for %s used different parameters and may have launched an"
                        + " instance: the provider searches for that instance before it launches another one")
                    .formatted(attempt.owner().name()));
          }
          String token =
              ChildNames.token(
                  attempt.token(),
                  attempt.request().parameters(),
                  attempt.input(PartKinds.KEY_IMAGE),
                  userData);
          return run(attempt, instance, userData, token);
        });
  }

  private static boolean otherParameters(Throwable failure) {
    return failure instanceof CloudException cloud
        && cloud.failure().code().equals("IdempotentParameterMismatch");
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    if (attempt.request().verb() != Verb.UPDATE && attempt.removedTags().isEmpty()) {
      // The observer sees when it runs, for many instances in one call.
      return Uni.createFrom().item(PartOutcome.pending(id, Map.of()));
    }
    return search
        .withGroups(attempt.account(), attempt.parameters(Params.Instance.class))
        .flatMap(wanted -> update(attempt, id, wanted));
  }

  private Uni<PartOutcome> update(PartTry attempt, String id, Params.Instance wanted) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeInstances " + id,
            ec2 -> ec2.describeInstances(r -> r.filters(AwsCalls.filter("instance-id", id))))
        .map(answer ->
            answer.reservations().stream()
                .flatMap(reservation -> reservation.instances().stream())
                .findFirst()
                .orElseThrow(() ->
                    AwsFailures.exception(
                        Category.NOT_FOUND, "Instance " + id + " was not found in AWS")))
        .flatMap(found ->
            groups(attempt.account(), found, wanted)
                .flatMap(_ -> retag(attempt, found, wanted.tags()))
                .map(_ -> outcome(found)));
  }

  /**
   * The launch gave the same tags to the instance's own disks and interface. Those that the cluster
   * has attached since then belong to others.
   */
  private Uni<Void> retag(PartTry attempt, Instance found, Map<String, String> wanted) {
    if (attempt.number() == 1
        && attempt.removedTags().isEmpty()
        && AwsCalls.tagged(found.tags(), wanted)) {
      return Uni.createFrom().voidItem();
    }
    List<String> ids = new ArrayList<>(List.of(found.instanceId()));
    found.blockDeviceMappings().stream()
        .filter(disk -> disk.ebs() != null && Boolean.TRUE.equals(disk.ebs().deleteOnTermination()))
        .forEach(disk -> ids.add(disk.ebs().volumeId()));
    firstInterface(found).forEach(one -> ids.add(one.networkInterfaceId()));
    return Retagging.ec2(calls, attempt, ids, wanted);
  }

  private Uni<Void> groups(Account account, Instance found, Params.Instance wanted) {
    List<String> present = found.securityGroups().stream().map(GroupIdentifier::groupId).toList();
    boolean same = new HashSet<>(present).equals(new HashSet<>(wanted.securityGroups()));
    if (same || wanted.securityGroups().isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    // EC2 refuses the call on the instance once a network plug-in has attached another interface.
    if (found.networkInterfaces().size() > 1) {
      String first = firstInterface(found).findFirst().orElseThrow().networkInterfaceId();
      return calls
          .ec2(
              account,
              AwsCalls.WRITE,
              "ModifyNetworkInterfaceAttribute of " + first,
              ec2 ->
                  ec2.modifyNetworkInterfaceAttribute(
                      r -> r.networkInterfaceId(first).groups(wanted.securityGroups())))
          .replaceWithVoid();
    }
    return calls
        .ec2(
            account,
            AwsCalls.WRITE,
            "ModifyInstanceAttribute of " + found.instanceId(),
            ec2 ->
                ec2.modifyInstanceAttribute(
                    r -> r.instanceId(found.instanceId()).groups(wanted.securityGroups())))
        .replaceWithVoid();
  }

  private static PartOutcome outcome(Instance instance) {
    return switch (instance.state().nameAsString()) {
      case "terminated", "shutting-down" ->
          throw AwsFailures.exception(Category.ENDED, ended(instance));
      case "pending" -> PartOutcome.pending(instance.instanceId(), attributes(instance));
      default -> PartOutcome.ready(instance.instanceId(), attributes(instance));
    };
  }

  private static String ended(Instance instance) {
    String why = instance.stateTransitionReason();
    return "Instance %s was terminated, but not by this provider%s"
        .formatted(instance.instanceId(), why == null || why.isEmpty() ? "" : ": " + why);
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "TerminateInstances " + id,
            ec2 -> ec2.terminateInstances(r -> r.instanceIds(id)))
        .map(_ -> PartOutcome.going(id));
  }

  @Override
  protected Uni<Map<String, Sighting>> describe(Account account, List<String> ids) {
    return describeMatching(account, AwsCalls.filter("instance-id", array(ids)));
  }

  @Override
  public boolean showsFaults(PartWatchRequest part) {
    return "running".equals(part.attributes().get("state"));
  }

  /** EC2 lists a terminated instance for up to an hour. */
  @Override
  public Uni<List<Sighting>> observeFaults(Account account, List<PartWatchRequest> parts) {
    return describeMatching(
            account,
            AwsCalls.filter(
                "instance-id", array(parts.stream().map(PartWatchRequest::id).toList())),
            AwsCalls.filter("instance-state-name", array(NOT_RUNNING)))
        .map(found -> List.copyOf(found.values()));
  }

  private Uni<Map<String, Sighting>> describeMatching(Account account, Filter... filters) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeInstances",
            ec2 -> ec2.describeInstances(r -> r.filters(filters)))
        .map(answer -> {
          Map<String, Sighting> found = new HashMap<>();
          answer.reservations().stream()
              .flatMap(reservation -> reservation.instances().stream())
              .forEach(instance -> found.put(instance.instanceId(), sighting(instance)));
          return found;
        });
  }

  private static Sighting sighting(Instance instance) {
    String id = instance.instanceId();
    return switch (instance.state().nameAsString()) {
      case "terminated" -> new Sighting(id, Presence.GONE, Map.of(), false, null, ended(instance));
      case "pending", "shutting-down" -> Sighting.of(id, Presence.PENDING, attributes(instance));
      default -> Sighting.of(id, Presence.READY, attributes(instance));
    };
  }

  public static Map<String, String> attributes(Instance instance) {
    Map<String, String> attributes = new HashMap<>();
    attributes.put("state", instance.state().nameAsString());
    put(attributes, "zone", instance.placement() == null ? null : zone(instance));
    put(attributes, "privateIp", instance.privateIpAddress());
    put(attributes, "ipv6", ipv6(instance));
    put(attributes, "allIpv6", allIpv6(instance));
    put(attributes, "privateDns", instance.privateDnsName());
    put(attributes, "publicIp", instance.publicIpAddress());
    put(attributes, "publicDns", instance.publicDnsName());
    put(attributes, ImageUse.ATTRIBUTE, instance.imageId());
    put(attributes, "lifecycle", instance.instanceLifecycleAsString());
    return attributes;
  }

  /** Its first IPv6 address; null for none. EC2 names only a primary one in the instance itself. */
  static String ipv6(Instance instance) {
    return instance.ipv6Address() != null
        ? instance.ipv6Address()
        : firstInterface(instance)
            .flatMap(one -> one.ipv6Addresses().stream())
            .map(address -> address.ipv6Address())
            .findFirst()
            .orElse(null);
  }

  /** The addresses of all interfaces but the link-local ones, in a stable order. */
  private static String allIpv6(Instance instance) {
    return instance.networkInterfaces().stream()
        .flatMap(one -> one.ipv6Addresses().stream())
        .map(address -> address.ipv6Address())
        .filter(address -> address != null && !address.startsWith("fe80:"))
        .sorted()
        .limit(MOST_IPV6)
        .collect(Collectors.joining(","));
  }

  private static Stream<InstanceNetworkInterface> firstInterface(Instance instance) {
    return instance.networkInterfaces().stream()
        .filter(one ->
            one.attachment() != null && Integer.valueOf(0).equals(one.attachment().deviceIndex()));
  }

  private static String zone(Instance instance) {
    return instance.placement().availabilityZone();
  }

  private static void put(Map<String, String> attributes, String name, String value) {
    if (value != null && !value.isEmpty()) {
      attributes.put(name, value);
    }
  }
}
