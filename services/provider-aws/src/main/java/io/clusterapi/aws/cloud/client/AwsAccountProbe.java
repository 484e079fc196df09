package io.clusterapi.aws.cloud.client;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.provider.driver.AccountGuard;
import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Asks STS once for the account of each set of keys. GetCallerIdentity needs no permission. */
public final class AwsAccountProbe implements AccountProbe {
  /** A private network may have no route to STS. The cluster's resources then prove the account. */
  private static final Duration ASK_AGAIN = Duration.ofMinutes(1);

  private static final int MOST_ACCOUNTS = 10_000;

  private final AwsCalls calls;
  private final Clock clock;
  private final Map<Account, Answer> answers = new Recent<>(MOST_ACCOUNTS);

  /** The lock of {@link AwsAccountProbe} guards it. */
  private static final class Answer {
    Principals.Caller caller;
    Uni<AccountIdentity> identity;
    long askAt = Long.MAX_VALUE;
  }

  /**
   * @param clock a monotonic one
   */
  public AwsAccountProbe(AwsCalls calls, Clock clock) {
    this.calls = calls;
    this.clock = clock;
  }

  @Override
  public boolean covers(Account account) {
    return !account.scope().isEmpty();
  }

  /** Other accounts see a VPC that is shared with them, so it comes last. */
  @Override
  public List<List<String>> witnessKinds() {
    return List.of(
        List.of(
            PartKinds.SECURITY_GROUP,
            PartKinds.INSTANCE,
            PartKinds.LAUNCH_TEMPLATE,
            PartKinds.ELASTIC_IP),
        List.of(PartKinds.VPC));
  }

  @Override
  public Uni<AccountIdentity> identify(Account account) {
    return calls.caller(account).flatMap(caller -> identify(account, caller));
  }

  private synchronized Uni<AccountIdentity> identify(Account account, Principals.Caller caller) {
    Answer known = answers.get(account);
    if (known == null || !known.caller.equals(caller)) {
      Answer first = new Answer();
      first.caller = caller;
      first.identity = SharedAnswer.of(ask(account, first));
      answers.put(account, first);
      return first.identity;
    }
    if (clock.millis() < known.askAt) {
      return known.identity;
    }
    // No work waits for another timeout.
    known.askAt = Long.MAX_VALUE;
    return known.identity.invoke(() -> ask(account, known).subscribe().with(_ -> {}, _ -> {}));
  }

  private Uni<AccountIdentity> ask(Account account, Answer answer) {
    Principals.Caller caller = answer.caller;
    return Uni.createFrom()
        .<String>deferred(() -> calls.accountId(account))
        .onFailure(failure ->
            !CloudException.is(failure, Category.CREDENTIALS_REFUSED)
                && !CloudException.is(failure, Category.THROTTLED))
        .recoverWithNull()
        .call(() ->
            calls
                .caller(account)
                .invoke(now -> {
                  if (!now.equals(caller)) {
                    throw AccountGuard.changed();
                  }
                }))
        .map(number -> describe(number, caller))
        .onItemOrFailure()
        .invoke((identity, _) -> keep(account, answer, identity));
  }

  /**
   * @param number null if STS did not tell it
   */
  private AccountIdentity describe(String number, Principals.Caller caller) {
    AwsSettings settings = calls.settings();
    // The name is stored and compared, so its wording must not change.
    String name =
        number != null
            ? "AWS account " + number
            : "an AWS account that STS does not name (login %08x)"
                .formatted(Objects.hash(caller.credential().account(), caller.roles()));
    return new AccountIdentity(
        name + settings.ec2().or(settings::endpoint).map(AccountIdentity::at).orElse(""),
        caller.credential().origin(),
        number != null);
  }

  /**
   * @param identity null after a failure
   */
  private synchronized void keep(Account account, Answer answer, AccountIdentity identity) {
    if (identity == null) {
      answers.remove(account, answer);
    } else {
      answer.identity = Uni.createFrom().item(identity);
      answer.askAt = identity.lasting() ? Long.MAX_VALUE : clock.millis() + ASK_AGAIN.toMillis();
    }
  }
}
