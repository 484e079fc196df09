package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.services.eks.model.DescribePodIdentityAssociationResponse;
import software.amazon.awssdk.services.eks.model.PodIdentityAssociation;

/**
 * An EKS Pod Identity association. Its identifier is {@code CLUSTER/ASSOCIATION_ID}. EKS allows one
 * for each ServiceAccount, and this driver never changes one that somebody else has created.
 */
final class EksPodIdentityDriver extends EksDriver {
  EksPodIdentityDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return EksKinds.POD_IDENTITY;
  }

  private static EksParams.PodIdentity wanted(PartTry attempt) {
    return attempt.parameters(EksParams.PodIdentity.class);
  }

  private static String id(String cluster, String association) {
    return cluster + "/" + association;
  }

  private static String cluster(String id) {
    return id.substring(0, id.indexOf('/'));
  }

  private static String association(String id) {
    return id.substring(id.indexOf('/') + 1);
  }

  private static String serviceAccount(EksParams.PodIdentity wanted) {
    return wanted.namespace() + "/" + wanted.serviceAccount();
  }

  private static String targetRole(PodIdentityAssociation found) {
    return Objects.toString(found.targetRoleArn(), "");
  }

  private static boolean hasRoles(PodIdentityAssociation found, EksParams.PodIdentity wanted) {
    return wanted.role().equals(found.roleArn()) && wanted.targetRole().equals(targetRole(found));
  }

  /** Fails with the category NOT_FOUND if the association belongs to another owner. */
  private Uni<PodIdentityAssociation> describeOwn(Account account, String id, String mark) {
    return calls
        .eks(
            account,
            AwsCalls.READ,
            "DescribePodIdentityAssociation " + id,
            eks ->
                eks.describePodIdentityAssociation(
                    r -> r.clusterName(cluster(id)).associationId(association(id))))
        .map(DescribePodIdentityAssociationResponse::association)
        .invoke(found -> {
          if (!mark.equals(found.tags().get(AwsTags.OWNER_UID))) {
            throw AwsFailures.exception(
                Category.NOT_FOUND,
                "The Pod Identity association %s does not have this object's ownership tag"
                    .formatted(id));
          }
        });
  }

  private Uni<PodIdentityAssociation> describeOwn(PartTry attempt, String id) {
    return describeOwn(attempt.account(), id, attempt.owner().mark());
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(
            findOfAnyOwner(attempt).onItem().ifNotNull().call(id -> describeOwn(attempt, id)))
        .map(Optional::ofNullable);
  }

  /** The item is null if the ServiceAccount has no association. */
  private Uni<String> findOfAnyOwner(PartTry attempt) {
    String cluster = attempt.input(EksKinds.KEY_CLUSTER);
    EksParams.PodIdentity wanted = wanted(attempt);
    return calls
        .eks(
            attempt.account(),
            AwsCalls.READ,
            "ListPodIdentityAssociations " + serviceAccount(wanted),
            eks ->
                eks.listPodIdentityAssociations(r ->
                    r.clusterName(cluster)
                        .namespace(wanted.namespace())
                        .serviceAccount(wanted.serviceAccount())))
        .map(answer ->
            answer.associations().isEmpty()
                ? null
                : id(cluster, answer.associations().getFirst().associationId()));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return requireOwnCluster(calls, attempt).chain(() -> requestCreation(attempt));
  }

  private Uni<String> requestCreation(PartTry attempt) {
    String cluster = attempt.input(EksKinds.KEY_CLUSTER);
    EksParams.PodIdentity wanted = wanted(attempt);
    return calls
        .eks(
            attempt.account(),
            AwsCalls.CREATE_WITH_TOKEN,
            "CreatePodIdentityAssociation for %s in spec.podIdentityAssociations"
                .formatted(serviceAccount(wanted)),
            eks ->
                eks.createPodIdentityAssociation(r ->
                    r.clusterName(cluster)
                        .namespace(wanted.namespace())
                        .serviceAccount(wanted.serviceAccount())
                        .roleArn(wanted.role())
                        .targetRoleArn(wanted.targetRole().isEmpty() ? null : wanted.targetRole())
                        .tags(wanted.tags())
                        .clientRequestToken(token(attempt, "create"))))
        .map(answer -> id(cluster, answer.association().associationId()))
        .onFailure(failure -> CloudException.is(failure, Category.IN_USE))
        .transform(_ ->
            AwsFailures.exception(
                Category.NOT_YET,
                ("spec.podIdentityAssociations: the ServiceAccount %s already has an association"
                        + " without this object's ownership tag: delete that association in"
                        + " EKS, or remove the entry")
                    .formatted(serviceAccount(wanted))));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    EksParams.PodIdentity wanted = wanted(attempt);
    return describeOwn(attempt, id)
        .call(found ->
            hasRoles(found, wanted) ? Uni.createFrom().voidItem() : update(attempt, id, found))
        .call(found -> tag(calls, attempt, found.associationArn(), found.tags(), wanted.tags()))
        .replaceWith(PartOutcome.ready(id, Map.of()));
  }

  /** An omitted target role would stay, and an empty one is removed. */
  private Uni<?> update(PartTry attempt, String id, PodIdentityAssociation found) {
    EksParams.PodIdentity wanted = wanted(attempt);
    boolean hasTarget = !wanted.targetRole().isEmpty() || !targetRole(found).isEmpty();
    return calls.eks(
        attempt.account(),
        AwsCalls.WRITE,
        "UpdatePodIdentityAssociation for %s in spec.podIdentityAssociations"
            .formatted(serviceAccount(wanted)),
        eks ->
            eks.updatePodIdentityAssociation(r ->
                r.clusterName(cluster(id))
                    .associationId(association(id))
                    .roleArn(wanted.role())
                    .targetRoleArn(hasTarget ? wanted.targetRole() : null)));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return describeOwn(attempt, id)
        .call(() ->
            calls.eks(
                attempt.account(),
                AwsCalls.WRITE,
                "DeletePodIdentityAssociation " + id,
                eks ->
                    eks.deletePodIdentityAssociation(
                        r -> r.clusterName(cluster(id)).associationId(association(id)))))
        .replaceWith(PartOutcome.gone());
  }

  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    return describeOwn(account, part.id(), part.mark())
        .map(found ->
            AwsCalls.applied(part, EksParams.PodIdentity.class)
                .filter(wanted -> !hasRoles(found, wanted))
                .map(wanted ->
                    Sighting.drift(
                        part.id(),
                        Map.of(),
                        "the IAM roles of the ServiceAccount %s differ from the spec"
                            .formatted(serviceAccount(wanted))))
                .orElseGet(() -> Sighting.of(part.id(), Presence.READY, Map.of())));
  }
}
