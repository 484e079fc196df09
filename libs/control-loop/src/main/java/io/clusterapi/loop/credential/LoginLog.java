package io.clusterapi.loop.credential;

import io.smallrye.mutiny.Uni;
import java.util.List;

/** The logins that may count against an account. All processes of a service share them. */
public interface LoginLog {
  /** Those of the last hours at least. */
  Uni<List<LoginTry>> read(String account);

  /** Does both in one step. */
  Uni<Void> change(String account, List<LoginTry> removed, List<LoginTry> added);
}
