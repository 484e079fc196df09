package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.stream.Stream;

/** Knows an account by its subscription, endpoint, tenant and client, without a call of its own. */
public record AzureAccountProbe(ArmCalls calls) implements AccountProbe {
  @Override
  public Uni<AccountIdentity> identify(Account account) {
    return calls.identify(account);
  }

  /** An AKS cluster first reads its subscription from a Secret. */
  @Override
  public boolean covers(Account account) {
    return !ArmCalls.subscription(account).isEmpty();
  }

  @Override
  public List<List<String>> witnessKinds() {
    return List.of(
        Stream.concat(
                Stream.of(
                        ArmType.NETWORK,
                        ArmType.LOAD_BALANCER,
                        ArmType.MACHINE,
                        ArmType.SCALE_SET,
                        ArmType.GROUP)
                    .map(ArmType::part),
                Stream.of(ArmType.MANAGED_CLUSTER, ArmType.NETWORK, ArmType.GROUP)
                    .map(AksParams::partKind))
            .toList());
  }
}
