package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.RoleAssignment;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a role assignment. It has no tags; its principal marks it, since that identity lives and
 * ends with the owner's host. Azure keeps an assignment after that end, and counts it against the
 * subscription's limit, so the driver deletes it.
 */
final class RoleAssignmentDriver implements PartDriver {
  private static final ArmType TYPE = ArmType.ROLE_ASSIGNMENT;
  private static final int READ_TOGETHER = 4;

  private final ArmCalls calls;

  RoleAssignmentDriver(ArmCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return TYPE.part();
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    RoleAssignment wanted = attempt.parameters(RoleAssignment.class);
    boolean deleting = attempt.request().verb() == Verb.DELETE;
    return calls
        .find(attempt.account(), TYPE, wanted.id())
        .onFailure(failure -> deleting && isOutOfReach(failure))
        .recoverWithNull()
        .map(found -> {
          if (found != null && wanted.matches(found)) {
            return Optional.of(wanted.id());
          }
          if (found == null || deleting) {
            return Optional.empty();
          }
          throw AzureFailures.exception(
              Category.ALREADY_EXISTS,
              "",
              ("The role assignment %s already exists for another identity or role: delete it in Azure,"
                      + " or leave out spec.systemAssignedIdentityRole.name")
                  .formatted(wanted.id()));
        });
  }

  /** A creation begins with a read, so nothing was created in a scope that cannot be read. */
  private static boolean isOutOfReach(Throwable failure) {
    return CloudException.is(failure, Category.INVALID)
        || (failure.getCause() instanceof ArmFailure arm && arm.status() == 403);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    RoleAssignment wanted = attempt.parameters(RoleAssignment.class);
    return calls
        .assignRole(attempt.account(), wanted.id(), wanted.document())
        .replaceWith(wanted.id());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.ready(id, Map.of()));
  }

  /** A read that shows nothing may be older than the assignment, so the deletion goes ahead. */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    RoleAssignment own = attempt.parameters(RoleAssignment.class);
    return calls
        .find(attempt.account(), TYPE, id)
        .call(found ->
            (found == null ? attempt.mayBeUnlisted() : own.matches(found))
                ? calls.delete(attempt.account(), TYPE, id)
                : Uni.createFrom().voidItem())
        .replaceWith(PartOutcome.gone());
  }

  /** Each assignment costs a call, and hardly ever changes. */
  @Override
  public int intervalsPerObservation() {
    return 10;
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUni(part -> observe(account, part.id()))
        .merge(READ_TOGETHER)
        .collect()
        .asList();
  }

  /** Null if the answer is missing: one assignment must not hide the others. */
  private Uni<Sighting> observe(Account account, String id) {
    return calls
        .find(account, TYPE, id)
        .map(found -> Sighting.of(id, found == null ? Presence.UNKNOWN : Presence.READY, Map.of()))
        .onFailure(CloudException.class)
        .recoverWithNull();
  }
}
