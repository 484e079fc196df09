package io.clusterapi.provider.driver;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.AccountFindings;
import io.clusterapi.provider.part.AccountRecord;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Lets operations and observations run only in the cloud account that has their cluster's
 * resources. In any other, "not found" does not mean "gone" (ADR 0081).
 */
public final class AccountGuard {
  private static final Logger LOG = Logger.getLogger(AccountGuard.class);

  private final AccountProbe probe;
  private final AccountVerdicts verdicts;

  /**
   * @param store reads a cluster as it is stored
   * @param planners takes the findings as an observation, and must not block
   * @param clock a monotonic one
   */
  public AccountGuard(
      AccountVerifier verifier,
      Function<ClusterKey, Uni<ClusterSnapshot>> store,
      BiConsumer<ClusterKey, AccountFindings> planners,
      Clock clock) {
    this.probe = verifier.probe();
    this.verdicts = new AccountVerdicts(verifier, store, planners, clock);
  }

  /**
   * @param work gets the name of the cloud account, if there is one to record
   */
  <T> Uni<T> operate(PartTry part, Function<Optional<String>, Uni<T>> work) {
    return pinned(
        part.account(),
        () -> work.apply(Optional.empty()),
        found ->
            verdicts
                .find(part.clusterKey(), part.owner().uid(), part.account(), found)
                .flatMap(finding -> {
                  if (finding.mismatch() != null) {
                    throw OperationFailure.throttled(
                            AccountRecord.MISMATCH, finding.mismatch(), AccountVerdicts.RECHECK)
                        .untilChangeOf(found.origin().source());
                  }
                  return work.apply(Optional.ofNullable(finding.name()));
                }));
  }

  /** Runs reads for the part's cluster, or fails if the credentials lead to another account. */
  public <T> Uni<T> read(PartTry part, Supplier<Uni<T>> reads) {
    return operate(part, _ -> reads.get());
  }

  /**
   * Observes for those clusters whose resources are in the account.
   *
   * @param owners the UID of one asking object for each cluster
   */
  public Uni<List<Sighting>> observe(
      Account account,
      Map<ClusterKey, String> owners,
      Function<Set<ClusterKey>, Uni<List<Sighting>>> read) {
    return pinned(
        account,
        () -> read.apply(owners.keySet()),
        found ->
            Multi.createFrom()
                .iterable(owners.keySet())
                .select()
                .when(cluster -> admits(cluster, owners.get(cluster), account, found))
                .collect()
                .asSet()
                .flatMap(admitted ->
                    admitted.isEmpty()
                        ? Uni.createFrom().item(List.<Sighting>of())
                        : read.apply(admitted)));
  }

  /** A failure of the cloud stops the batch. A failure of one cluster must not. */
  private Uni<Boolean> admits(
      ClusterKey cluster, String ownerUid, Account account, AccountIdentity found) {
    return verdicts
        .find(cluster, ownerUid, account, found)
        .map(finding -> finding.mismatch() == null)
        .onFailure(failure ->
            !(failure instanceof CloudException) || CloudException.is(failure, Category.NOT_YET))
        .recoverWithItem(failure -> {
          LOG.debugf(
              "Verifying the cloud account of %s failed%s",
              cluster, PlainWords.inBrackets(failure));
          return false;
        });
  }

  void forget(Predicate<ClusterKey> clusters) {
    verdicts.forget(clusters);
  }

  /**
   * @param withoutCloud runs if the account is unknown. Its cloud calls then fail with the cause,
   *     and parts that need no cloud continue
   */
  private <T> Uni<T> pinned(
      Account account, Supplier<Uni<T>> withoutCloud, Function<AccountIdentity, Uni<T>> work) {
    if (!probe.covers(account)) {
      return withoutCloud.get();
    }
    Uni<AccountIdentity> identity = Uni.createFrom().deferred(() -> probe.identify(account));
    return identity
        .onItemOrFailure()
        .transformToUni((found, failure) -> {
          if (failure != null) {
            return AccountPin.run(account, Uni.createFrom().failure(failure), withoutCloud);
          }
          Uni<?> unchanged =
              identity.invoke(now -> {
                if (!now.name().equals(found.name())) {
                  throw changed();
                }
              });
          return AccountPin.run(account, unchanged, () -> work.apply(found));
        });
  }

  /** The failure of a call that was not made, although earlier calls of its try may have been. */
  public static CloudException changed() {
    return new CloudException(
        new CloudFailure(
            Category.UNKNOWN_OUTCOME,
            "",
            "The cloud credentials or the cloud endpoint changed during this operation."
                + " The provider will verify the cloud account before it tries again",
            Optional.empty()),
        null);
  }
}
