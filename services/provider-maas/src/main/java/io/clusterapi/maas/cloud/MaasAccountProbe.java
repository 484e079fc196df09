package io.clusterapi.maas.cloud;

import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** Knows a MAAS and its user by the endpoint and the API key, which no other MAAS accepts. */
public record MaasAccountProbe(MaasClient maas) implements AccountProbe {
  @Override
  public Uni<AccountIdentity> identify(Account account) {
    return Uni.createFrom().item(maas::identify);
  }

  /** Every user sees the DNS names, but only administrators see another user's machines. */
  @Override
  public List<List<String>> witnessKinds() {
    return List.of(List.of(PartKinds.MACHINE), List.of(PartKinds.DNS_NAME));
  }
}
