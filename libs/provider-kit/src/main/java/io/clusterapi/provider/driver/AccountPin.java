package io.clusterapi.provider.driver;

import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import java.util.function.Supplier;

/**
 * Keeps the calls of one try in the cloud account in which it began. It travels in the context of
 * the subscription to {@link LimitedCalls}, so drivers need not know it.
 */
final class AccountPin {
  private static final String KEY = AccountPin.class.getName();

  private final Account account;
  private final Uni<?> check;

  private AccountPin(Account account, Uni<?> check) {
    this.account = account;
    this.check = check;
  }

  /** Runs the work. Each of its calls with this account must first pass the check. */
  static <T> Uni<T> run(Account account, Uni<?> check, Supplier<Uni<T>> work) {
    return Uni.createFrom()
        .context(outer -> {
          Context inner = Context.empty();
          outer.keys().forEach(key -> inner.put(key, outer.get(key)));
          // The check may call the cloud itself, so it runs without the pin.
          inner.put(KEY, new AccountPin(account, within(outer, check)));
          return within(inner, Uni.createFrom().<T>deferred(work::get));
        });
  }

  static Uni<?> check(Context context, Account account) {
    AccountPin pin = context.getOrElse(KEY, () -> null);
    return pin != null && pin.account.equals(account) ? pin.check : Uni.createFrom().voidItem();
  }

  private static <T> Uni<T> within(Context context, Uni<T> work) {
    return Uni.createFrom()
        .emitter(emitter -> {
          Cancellable running = work.subscribe().with(context, emitter::complete, emitter::fail);
          emitter.onTermination(running::cancel);
        });
  }
}
