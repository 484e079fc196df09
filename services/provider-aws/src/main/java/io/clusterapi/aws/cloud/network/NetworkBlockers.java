package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.network.NetworkResource.Type;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.cleanup.ServiceCleanup;
import io.clusterapi.model.infrastructure.aws.CleanupAnnotations;
import io.clusterapi.provider.driver.Blocker;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Names what keeps a part of a network from being deleted. AWS's refusal names nothing. */
final class NetworkBlockers {
  private static final String UNKNOWN = "a user or another tool";

  private final NetworkContents contents;
  private final PartTry attempt;

  NetworkBlockers(AwsCalls calls, PartTry attempt, String vpc) {
    this.contents = new NetworkContents(calls, attempt.account(), vpc);
    this.attempt = attempt;
  }

  Uni<List<Blocker>> ofSubnet(String id) {
    return find(
        one -> one.links().contains(id),
        "subnet-id",
        id,
        Type.CLASSIC_BALANCER,
        Type.BALANCER,
        Type.INSTANCE);
  }

  Uni<List<Blocker>> ofSecurityGroup(String id) {
    return find(
        one -> one.links().contains(id),
        "group-id",
        id,
        Type.CLASSIC_BALANCER,
        Type.BALANCER,
        Type.INSTANCE,
        Type.SECURITY_GROUP);
  }

  /** An internet gateway stays attached while anything in the VPC has a public address. */
  Uni<List<Blocker>> ofGateway(String vpc) {
    return find(_ -> true, "vpc-id", vpc, Type.CLASSIC_BALANCER, Type.BALANCER, Type.INSTANCE);
  }

  Uni<List<Blocker>> ofVpc(String id) {
    return find(_ -> true, "vpc-id", id, Type.SUBNET, Type.SECURITY_GROUP);
  }

  /**
   * The owner's own parts go by themselves. Interfaces come last, since most have another owner.
   */
  private Uni<List<Blocker>> find(
      Predicate<NetworkResource> uses, String filter, String id, Type... types) {
    Predicate<NetworkResource> blocks =
        uses.and(one -> !attempt.owner().mark().equals(one.tags().get(AwsTags.OWNER_UID)));
    return list(blocks, types)
        .flatMap(found ->
            found.isEmpty() ? interfaces(blocks, filter, id) : Uni.createFrom().item(found));
  }

  private Uni<List<Blocker>> interfaces(
      Predicate<NetworkResource> blocks, String filter, String id) {
    return list(blocks, Type.INTERFACE)
        .onFailure(failure -> CloudException.is(failure, Category.UNAUTHORIZED))
        .recoverWithItem(
            List.of(
                new Blocker(
                    "something that the provider has no permission to list, such as a network interface",
                    "a CNI plugin or a service of AWS",
                    "find it with "
                        + command(
                            "ec2 describe-network-interfaces --filters",
                            "Name=%s,Values=%s".formatted(filter, id)))));
  }

  private Uni<List<Blocker>> list(Predicate<NetworkResource> blocks, Type... types) {
    return contents
        .list(types)
        .map(all -> all.stream().filter(blocks).map(this::describe).toList());
  }

  private Blocker describe(NetworkResource one) {
    return new Blocker(
        "the %s %s".formatted(one.type().noun, one.id()), creator(one), removal(one));
  }

  private static String creator(NetworkResource one) {
    Map<String, String> tags = one.tags();
    if (one.service().isPresent()) {
      return "the cloud controller manager for the Service " + one.service().get();
    }
    if (tags.containsKey("elbv2.k8s.aws/cluster")) {
      return "the AWS Load Balancer Controller";
    }
    if (tags.containsKey("karpenter.sh/nodepool")) {
      return "Karpenter";
    }
    if (one.isPart()) {
      return "another cluster";
    }
    if (one.type() != Type.INTERFACE || one.description().isEmpty()) {
      return UNKNOWN;
    }
    return one.description().startsWith("aws-K8S-")
        ? "the Amazon VPC CNI plugin"
        : "the owner of \"%s\"".formatted(one.description());
  }

  private String removal(NetworkResource one) {
    if (one.isPart()) {
      return "delete that cluster first";
    }
    String run = "to remove it, run " + command(one.type().command, one.id());
    boolean kept =
        one.hasTagOf(attempt)
            && (one.isBalancer() || one.type() == Type.SECURITY_GROUP)
            && ServiceCleanup.findTasks(attempt.request().parameters())
                .filter(tasks ->
                    !tasks.contains(
                        one.isBalancer()
                            ? CleanupAnnotations.LOAD_BALANCER
                            : CleanupAnnotations.SECURITY_GROUP))
                .isPresent();
    return kept
        ? ("the annotation %s or %s prevents the provider from deleting this resource; remove the"
                + " annotation, or run %s")
            .formatted(
                CleanupAnnotations.ENABLED,
                CleanupAnnotations.TASKS,
                command(one.type().command, one.id()))
        : run;
  }

  private String command(String words, String argument) {
    return "aws %s %s --region %s".formatted(words, argument, attempt.account().scope());
  }
}
