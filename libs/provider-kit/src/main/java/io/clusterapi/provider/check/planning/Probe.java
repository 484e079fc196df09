package io.clusterapi.provider.check.planning;

import io.clusterapi.model.check.Finding;
import io.clusterapi.provider.part.Account;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A query with the meaning of its answer.
 *
 * @param mayRefuse whether the query reports a wrong value by failing. Otherwise a failure leaves
 *     the result unknown.
 */
public record Probe<A>(
    Question question,
    Account account,
    Query<A> query,
    boolean mayRefuse,
    Function<A, List<Finding>> judge) {

  public static <A> Probe<A> of(
      Question question, Account account, Query<A> query, Function<A, Finding> judge) {
    return new Probe<>(question, account, query, false, judge.andThen(List::of));
  }

  /** Passes if the query has an answer. */
  public static <A> Probe<A> answered(
      Question question, Account account, Query<A> query, String found) {
    return new Probe<>(question, account, query, true, _ -> List.of(question.passed(found)));
  }

  /**
   * Passes if the cloud has the thing.
   *
   * @param thing such as {@code the key pair default}
   * @param place such as {@code eu-central-1}
   */
  public static Probe<Boolean> exists(
      Question question, Account account, Query<Boolean> query, String thing, String place) {
    return of(
        question,
        account,
        query,
        present ->
            present
                ? question.passed("Found %s in %s".formatted(thing, place))
                : question.failed("Expected %s in %s, found none".formatted(thing, place)));
  }

  /** The same probe, which also hands its answer to a listener. */
  public Probe<A> peek(Consumer<A> listener) {
    return new Probe<>(
        question,
        account,
        query,
        mayRefuse,
        answer -> {
          listener.accept(answer);
          return judge.apply(answer);
        });
  }
}
