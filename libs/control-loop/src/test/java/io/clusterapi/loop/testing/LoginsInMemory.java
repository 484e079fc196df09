package io.clusterapi.loop.testing;

import io.clusterapi.loop.credential.LoginLog;
import io.clusterapi.loop.credential.LoginTry;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stands for the database that the processes of a service share. */
public final class LoginsInMemory implements LoginLog {
  private final Map<String, List<LoginTry>> byAccount = new HashMap<>();

  @Override
  public synchronized Uni<List<LoginTry>> read(String account) {
    return Uni.createFrom().item(List.copyOf(byAccount.getOrDefault(account, List.of())));
  }

  @Override
  public synchronized Uni<Void> change(
      String account, List<LoginTry> removed, List<LoginTry> added) {
    List<LoginTry> tries = byAccount.computeIfAbsent(account, _ -> new ArrayList<>());
    tries.removeAll(removed);
    tries.addAll(added);
    return Uni.createFrom().voidItem();
  }
}
