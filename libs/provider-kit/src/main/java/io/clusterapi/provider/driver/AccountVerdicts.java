package io.clusterapi.provider.driver;

import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.AccountEvidence;
import io.clusterapi.provider.part.AccountFindings;
import io.clusterapi.provider.part.AccountFindings.Finding;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.Parts;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps the {@link AccountVerifier}'s decisions, and tells the planners of those that change
 * something. A cluster is verified once in a process, and again when its credentials lead
 * elsewhere.
 */
final class AccountVerdicts {
  /** A mismatch is compared with the store this often, since a user may accept the account. */
  static final Duration RECHECK = Duration.ofSeconds(20);

  /** The pause between searches in a wrong account grows with the mismatch's age, up to this. */
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  private static final int MOST_CLUSTERS = 20_000;

  private final AccountVerifier verifier;
  private final Function<ClusterKey, Uni<ClusterSnapshot>> store;
  private final BiConsumer<ClusterKey, AccountFindings> planners;
  private final Clock clock;
  private final Map<ClusterKey, Map<Account, Verdict>> clusters = new Recent<>(MOST_CLUSTERS);

  /** Keeps findings in order without calling the work queue under the main lock. */
  private final Object deliveries = new Object();

  /** The lock of {@link AccountVerdicts} guards it. */
  private static final class Verdict {
    String name;
    long since;
    long expiresAt = Long.MIN_VALUE;
    long searchAt = Long.MIN_VALUE;

    /** Null unless a verification is in progress. */
    Uni<Finding> pending;

    /** The last one for the account, which may be about an earlier name. */
    Finding finding;
  }

  AccountVerdicts(
      AccountVerifier verifier,
      Function<ClusterKey, Uni<ClusterSnapshot>> store,
      BiConsumer<ClusterKey, AccountFindings> planners,
      Clock clock) {
    this.verifier = verifier;
    this.store = store;
    this.planners = planners;
    this.clock = clock;
  }

  synchronized Uni<Finding> find(
      ClusterKey cluster, String ownerUid, Account account, AccountIdentity found) {
    Verdict verdict = current(cluster, account, found.name());
    if (clock.millis() < verdict.expiresAt) {
      return Uni.createFrom().item(verdict.finding);
    }
    if (verdict.pending == null) {
      boolean searches = clock.millis() >= verdict.searchAt;
      verdict.pending =
          Uni.createFrom()
              .<ClusterSnapshot>deferred(() -> store.apply(cluster))
              .onFailure()
              .transform(failure ->
                  OperationFailure.transientProblem(
                      PartGraph.AWAITING_READS,
                      "Waiting for the database, which the provider needs to verify the cloud account",
                      failure))
              .flatMap(snapshot -> {
                Map<PartOwner, Parts> owners = verifier.owners(snapshot);
                AccountEvidence evidence = verifier.evidence(owners, account, ownerUid);
                return verify(snapshot, evidence, account, found, searches)
                    .invoke(finding -> {
                      synchronized (deliveries) {
                        keep(cluster, account, verdict, finding, owners.values(), searches)
                            .ifPresent(news -> planners.accept(cluster, news));
                      }
                    });
              })
              .onTermination()
              .invoke(() -> end(verdict))
              .plug(SharedAnswer::of);
    }
    return verdict.pending;
  }

  synchronized void forget(Predicate<ClusterKey> leaving) {
    clusters.keySet().removeIf(leaving);
  }

  private Verdict current(ClusterKey cluster, Account account, String name) {
    Map<Account, Verdict> accounts = clusters.computeIfAbsent(cluster, _ -> new HashMap<>(2));
    Verdict last = accounts.get(account);
    if (last != null && last.name.equals(name)) {
      return last;
    }
    Verdict next = new Verdict();
    next.name = name;
    next.since = clock.millis();
    next.finding = last == null ? null : last.finding;
    accounts.put(account, next);
    return next;
  }

  private Uni<Finding> verify(
      ClusterSnapshot snapshot,
      AccountEvidence evidence,
      Account account,
      AccountIdentity found,
      boolean searches) {
    Finding match = new Finding(found.lasting() ? found.name() : null, null);
    if (verifier.needsNoProof(snapshot, evidence, found)) {
      return Uni.createFrom().item(match);
    }
    Uni<Boolean> shown =
        searches
            ? verifier.search(evidence, account)
            : verifier.probe().refresh(account).replaceWith(false);
    return shown.map(
        proven -> proven ? match : new Finding(null, AccountVerifier.advise(evidence, found)));
  }

  private synchronized void end(Verdict verdict) {
    verdict.pending = null;
  }

  /** Returns the findings if the planners must hear them. */
  private synchronized Optional<AccountFindings> keep(
      ClusterKey cluster,
      Account account,
      Verdict verdict,
      Finding finding,
      Collection<Parts> owners,
      boolean searched) {
    Map<Account, Verdict> accounts = clusters.get(cluster);
    if (accounts == null || accounts.get(account) != verdict) {
      return Optional.empty();
    }
    long now = clock.millis();
    verdict.expiresAt = finding.mismatch() == null ? Long.MAX_VALUE : now + RECHECK.toMillis();
    if (searched) {
      verdict.searchAt = now + Math.min(now - verdict.since, LONGEST_PAUSE.toMillis());
    }
    Map<Account, Finding> before = findings(accounts);
    verdict.finding = finding;
    // If the cluster returns to a former identity, it may have other resources by then.
    accounts
        .keySet()
        .removeIf(other ->
            !other.equals(account) && owners.stream().noneMatch(parts -> parts.mayUse(other)));
    Map<Account, Finding> after = findings(accounts);
    if (!after.entrySet().containsAll(before.entrySet())
        || owners.stream()
            .anyMatch(parts ->
                parts.mayUse(account)
                    && !finding.applyTo(parts).accountRecord().equals(parts.accountRecord()))) {
      return Optional.of(new AccountFindings(after));
    }
    return Optional.empty();
  }

  private static Map<Account, Finding> findings(Map<Account, Verdict> accounts) {
    Map<Account, Finding> findings = new HashMap<>();
    accounts.forEach((account, verdict) -> findings.put(account, verdict.finding));
    findings.values().removeIf(Objects::isNull);
    return findings;
  }
}
