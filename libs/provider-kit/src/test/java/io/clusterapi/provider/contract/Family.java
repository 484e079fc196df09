package io.clusterapi.provider.contract;

import static io.clusterapi.provider.contract.BrokenProvider.ACTS_BEFORE_COMMIT;
import static io.clusterapi.provider.contract.BrokenProvider.BELIEVES_ABSENCE;
import static io.clusterapi.provider.contract.BrokenProvider.BELIEVES_THE_FIRST_LOOK;
import static io.clusterapi.provider.contract.BrokenProvider.CONFIGURES_NOTHING_LATER;
import static io.clusterapi.provider.contract.BrokenProvider.DELETES_LAST;
import static io.clusterapi.provider.contract.BrokenProvider.FINDS_NOTHING;
import static io.clusterapi.provider.contract.BrokenProvider.FORGETS_ITS_PARTS;
import static io.clusterapi.provider.contract.BrokenProvider.FORGETS_WHAT_IT_BEGAN;
import static io.clusterapi.provider.contract.BrokenProvider.FORGETS_WHAT_IT_WITHDREW;
import static io.clusterapi.provider.contract.BrokenProvider.GIVES_UP;
import static io.clusterapi.provider.contract.BrokenProvider.IDENTIFIES_BY_NAME;
import static io.clusterapi.provider.contract.BrokenProvider.IGNORES_FAILURE_DOMAINS;
import static io.clusterapi.provider.contract.BrokenProvider.IGNORES_THROTTLING;
import static io.clusterapi.provider.contract.BrokenProvider.KEEPS_NO_FINALIZER;
import static io.clusterapi.provider.contract.BrokenProvider.LETS_GO_AFTER_A_REMOVAL_ONLY;
import static io.clusterapi.provider.contract.BrokenProvider.NO_STABLE_TOKEN;
import static io.clusterapi.provider.contract.BrokenProvider.REMOVES_NOTHING;
import static io.clusterapi.provider.contract.BrokenProvider.SEES_NOTHING;
import static io.clusterapi.provider.contract.BrokenProvider.SWEEPS_NOTHING;
import static io.clusterapi.provider.contract.BrokenProvider.TAKES_REFUSAL_FOR_GONE;
import static io.clusterapi.provider.contract.BrokenProvider.TRUSTS_SILENCE;

import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.DynamicTest;

/**
 * The families of cases, each with the protections it tests: a provider that lacks one of them must
 * fail a case of the family.
 */
public enum Family {
  LIFE(
      "create, observe, scale and delete",
      (_, lives) -> lives.life(),
      REMOVES_NOTHING,
      KEEPS_NO_FINALIZER),
  RESTARTS("restarts at every step", (_, lives) -> lives.restarts(), FORGETS_ITS_PARTS),
  FAILURE_DOMAINS("failure domains", (_, lives) -> lives.failureDomains(), IGNORES_FAILURE_DOMAINS),
  LOST_PARTS("deleted behind its back", (_, lives) -> lives.lostParts(), SEES_NOTHING),
  FOREIGN(
      "others of the same name are not touched",
      (_, lives) -> lives.namesakes(),
      IDENTIFIES_BY_NAME),
  DRIFT("drift", (_, lives) -> lives.drifts(), SEES_NOTHING, CONFIGURES_NOTHING_LATER),
  CREDENTIALS(
      "credentials missing or gone",
      (_, lives) -> lives.credentials(),
      TAKES_REFUSAL_FOR_GONE,
      GIVES_UP),
  LOST_ANSWERS("lost answers", (cases, _) -> cases.lostAnswers(), FINDS_NOTHING, GIVES_UP),
  LOST_ANSWERS_AND_STALE_READS(
      "lost answers with stale reads",
      (cases, _) -> cases.lostAnswersWithStaleReads(),
      NO_STABLE_TOKEN,
      TRUSTS_SILENCE,
      GIVES_UP),
  KILLED(
      "killed during a call", (cases, _) -> cases.killed(), FINDS_NOTHING, FORGETS_WHAT_IT_BEGAN),
  KILLED_AND_STALE_READS(
      "killed during a call, with stale reads",
      (cases, _) -> cases.killedWithStaleReads(),
      TRUSTS_SILENCE,
      GIVES_UP),
  REFUSED_CALLS("server errors, then throttling", (cases, _) -> cases.refusedCalls(), GIVES_UP),
  THROTTLED("throttling that lasts", (cases, _) -> cases.throttled(), IGNORES_THROTTLING),
  STALE_READS("stale reads", (cases, _) -> cases.staleReads(), BELIEVES_ABSENCE),
  STALE_READS_WHEN_READY(
      "stale reads of what is ready", (cases, _) -> cases.staleReadsWhenReady(), BELIEVES_ABSENCE),
  DELETED_WHILE_UNANSWERED(
      "deleted while a call is unanswered",
      (cases, _) -> cases.deletedWhileUnanswered(),
      SWEEPS_NOTHING,
      BELIEVES_THE_FIRST_LOOK),
  KILLED_AND_DELETED(
      "killed during a call and deleted",
      (cases, _) -> cases.killedAndDeleted(),
      ACTS_BEFORE_COMMIT),
  DELETED_WHILE_REFUSED(
      "deleted while it cannot be made", (cases, _) -> cases.deletedWhileRefused(), DELETES_LAST),
  DELETED_AT_EACH_STEP(
      "deleted at each step",
      (cases, _) -> cases.deletedAtEachStep(),
      KEEPS_NO_FINALIZER,
      REMOVES_NOTHING),
  TROUBLED_REMOVALS(
      "trouble during the removal",
      (cases, _) -> cases.troubledRemovals(),
      TAKES_REFUSAL_FOR_GONE,
      GIVES_UP),
  EACH_CALL(
      "a kill, a lost answer and a conflict at each call",
      (cases, _) -> cases.eachCall(),
      GIVES_UP),
  QUOTAS("a quota is reached half-way", (cases, _) -> cases.quotas(), GIVES_UP);

  private final String title;
  private final BiFunction<ContractCases, LifeCases, List<DynamicTest>> cases;
  private final List<BrokenProvider> protections;

  Family(
      String title,
      BiFunction<ContractCases, LifeCases, List<DynamicTest>> cases,
      BrokenProvider... protections) {
    this.title = title;
    this.cases = cases;
    this.protections = List.of(protections);
  }

  String title() {
    return title;
  }

  /** The protections that this family tests. */
  List<BrokenProvider> protections() {
    return protections;
  }

  List<DynamicTest> all(ContractCases calls, LifeCases lives) {
    return cases.apply(calls, lives);
  }

  /** Further protections that single cases of the family test. */
  List<BrokenProvider> further() {
    return switch (this) {
      case KILLED_AND_STALE_READS, TROUBLED_REMOVALS -> List.of(FORGETS_WHAT_IT_BEGAN);
      case RESTARTS -> List.of(FORGETS_WHAT_IT_BEGAN);
      case LOST_PARTS, THROTTLED -> List.of(GIVES_UP);
      case STALE_READS -> List.of(FINDS_NOTHING, SEES_NOTHING);
      case STALE_READS_WHEN_READY -> List.of(CONFIGURES_NOTHING_LATER);
      case DELETED_WHILE_UNANSWERED ->
          List.of(FORGETS_WHAT_IT_WITHDREW, TAKES_REFUSAL_FOR_GONE, GIVES_UP);
      case KILLED_AND_DELETED -> List.of(FORGETS_WHAT_IT_WITHDREW, FORGETS_WHAT_IT_BEGAN);
      case DELETED_AT_EACH_STEP -> List.of(LETS_GO_AFTER_A_REMOVAL_ONLY);
      default -> List.of();
    };
  }
}
