package io.clusterapi.provider.driver;

import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** A provider's part of the {@link AccountGuard}. */
public interface AccountProbe {
  /**
   * Where the account's credentials lead. It is asked before every cloud call, so it answers from
   * memory unless something has changed. It fails as a call without credentials would. Its own
   * calls must use {@link LimitedCalls#withoutSlots}.
   */
  Uni<AccountIdentity> identify(Account account);

  /**
   * The kinds of parts whose {@link PartDriver#observe} finds them only in their own account. Of
   * these groups, only the first in which a cluster has parts counts.
   */
  List<List<String>> witnessKinds();

  /** False for an account whose parts call no cloud. */
  default boolean covers(Account account) {
    return true;
  }

  /** For a probe that learns of a change from other calls, since a mismatch stops those. */
  default Uni<Void> refresh(Account account) {
    return Uni.createFrom().voidItem();
  }
}
