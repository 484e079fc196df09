package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.planning.PartKinds;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** Knows a vCenter by its instance UUID, which each login reads, and by the user. */
public record VSphereAccountProbe(VSphereCalls calls) implements AccountProbe {
  @Override
  public Uni<AccountIdentity> identify(Account account) {
    return calls.identify(account);
  }

  /** If the address leads to another vCenter again, this call loses its session. */
  @Override
  public Uni<Void> refresh(Account account) {
    return calls.byPath(account, "/").replaceWithVoid().onFailure().recoverWithNull();
  }

  @Override
  public List<List<String>> witnessKinds() {
    return List.of(List.of(PartKinds.MACHINE));
  }
}
