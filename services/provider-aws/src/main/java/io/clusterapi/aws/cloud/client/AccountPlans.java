package io.clusterapi.aws.cloud.client;

import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.limit.CallClass;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import software.amazon.awssdk.services.freetier.model.GetAccountPlanStateResponse;

/** Reads an account's plan from the Free Tier service, which only a check calls. */
public final class AccountPlans {
  private static final CallClass LIMIT = new CallClass("plans", 5, 5);
  private static final int CALLS_IN_FLIGHT = 4;

  private final AwsClients clients;
  private final LimitedCalls limited;

  public AccountPlans(AwsClients clients, RateLimiter limiter) {
    this.clients = clients;
    this.limited = new LimitedCalls(limiter, CALLS_IN_FLIGHT, AwsFailures::of);
  }

  /** A check calls this only after {@link AwsCalls} has accepted the region and the keys. */
  public Uni<Boolean> isFree(Account account) {
    return limited
        .call(
            account,
            LIMIT,
            AwsCalls.READ.repetition(),
            "GetAccountPlanState",
            () -> clients.call(account, () -> read(account)))
        .map(answer -> "FREE".equals(answer.accountPlanTypeAsString()));
  }

  private Uni<GetAccountPlanStateResponse> read(Account account) {
    return Uni.createFrom()
        .completionStage(() -> clients.freeTier(account).getAccountPlanState(_ -> {}));
  }
}
