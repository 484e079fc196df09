package io.clusterapi.provider.check;

import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** Reads a cloud for one check. It never changes the cloud. */
public interface CloudReader extends AutoCloseable {
  /** The drivers of the parts that the provider's rules have looked up. */
  default List<PartDriver> drivers() {
    return List.of();
  }

  /** The answer has the query's type. A failure is classified. */
  Uni<?> read(Account account, Query<?> query);

  /** The searches for the resources of a cluster with a unique name. */
  List<ResourceSearch> searches(Account account, String cluster);

  /** Forgets the credentials of the check. */
  @Override
  default void close() {}
}
