package io.clusterapi.provider.part;

import io.clusterapi.loop.plan.ClusterSnapshot;
import java.util.Map;

/** The observation of where the credentials of a cluster lead. */
public record AccountFindings(Map<Account, Finding> byAccount) {
  public static final String KEY = "accounts";
  public static final AccountFindings NONE = new AccountFindings(Map.of());

  /**
   * @param name the cloud account to record; null to keep the recorded one
   * @param mismatch why the cluster may not use the account; null if it may
   */
  public record Finding(String name, String mismatch) {
    /** An owner that has neither found nor created anything is bound to no account yet. */
    public Parts applyTo(Parts parts) {
      String recorded = parts.accountRecord().name();
      boolean bound =
          recorded != null
              || parts.parts().values().stream().anyMatch(part -> part.trace() != null);
      return parts.locatedIn(bound && name != null ? name : recorded, mismatch);
    }
  }

  public static AccountFindings of(ClusterSnapshot snapshot) {
    return snapshot.observation(AccountFindings.class, KEY).orElse(NONE);
  }

  /** The parts as planned with this account, and with the latest finding about it. */
  public Parts applyTo(Parts parts, Account account) {
    Parts planned = parts.plannedWith(account);
    return byAccount.containsKey(account) ? byAccount.get(account).applyTo(planned) : planned;
  }
}
