package io.clusterapi.provider.driver;

import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.provider.part.Account;
import java.util.List;

/**
 * Lists the hosts of an account that have any owner's mark, so that a restored plane finds those
 * that it does not know.
 */
@FunctionalInterface
public interface HostInventory {
  /** Blocks, and changes nothing. It leaves out hosts that have ended. */
  List<Marked> list(Account account);

  /** The accounts that follow from the provider's settings alone. */
  default List<Account> ownAccounts() {
    return List.of();
  }
}
