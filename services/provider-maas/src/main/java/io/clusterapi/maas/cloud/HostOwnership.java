package io.clusterapi.maas.cloud;

import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;

/**
 * Decides whose a machine is. An administrator's key can release anybody's machine, and no single
 * field is enough:
 *
 * <ul>
 *   <li>{@code agent_name} is a proof, but upstream sets none, and a failed release removes it.
 *       MAAS filters by it and never shows it.
 *   <li>The owner data pass to the next user of a machine that was marked broken and then fixed.
 *   <li>The user changes when another administrator starts rescue mode.
 * </ul>
 */
final class HostOwnership {
  private final MachinesApi machines;
  private final CurrentUser user;

  HostOwnership(MaasClient maas) {
    this.machines = new MachinesApi(maas);
    this.user = new CurrentUser(maas);
  }

  Uni<Boolean> hasOurUser(Account account, HostView host) {
    return user.hasName(account, host.user());
  }

  /** The machines that the provider holds, so that their owner data can be believed. */
  Uni<List<HostView>> selectHeld(Account account, List<HostView> hosts) {
    return Multi.createFrom()
        .iterable(hosts)
        .select()
        .when(host -> isHeld(account, host))
        .collect()
        .asList();
  }

  private Uni<Boolean> isHeld(Account account, HostView host) {
    return hasOurUser(account, host)
        .flatMap(ours ->
            ours || host.user().isEmpty() || host.mark().isEmpty()
                ? Uni.createFrom().item(ours)
                : hasAgentName(account, host, host.mark()));
  }

  /** The machine's current state, if it still belongs to the owner. */
  Uni<Optional<HostView>> prove(PartTry attempt, String id) {
    return machines
        .listAllocated(attempt)
        .map(all -> all.stream().filter(host -> host.id().equals(id)).findFirst())
        .flatMap(listed ->
            listed.isPresent()
                ? Uni.createFrom().item(listed)
                : proveWithoutAgentName(attempt, id));
  }

  Uni<Optional<HostView>> proveWithoutAgentName(PartTry attempt, String id) {
    return LimitedCalls.absentIfUnknown(machines.read(attempt.account(), id))
        .flatMap(host ->
            isMarkedFor(attempt, host).map(ours -> ours ? Optional.of(host) : Optional.empty()));
  }

  private Uni<Boolean> isMarkedFor(PartTry attempt, HostView host) {
    if (host == null || !host.mark().equals(attempt.owner().mark())) {
      return Uni.createFrom().item(false);
    }
    // Another MaasMachine may have allocated it, and not yet replaced the owner data.
    return hasOurUser(attempt.account(), host)
        .flatMap(ours ->
            ours && host.state().equals(HostView.ALLOCATED)
                ? hasAgentName(attempt.account(), host, "")
                : Uni.createFrom().item(ours));
  }

  private Uni<Boolean> hasAgentName(Account account, HostView host, String name) {
    return machines
        .list(account, Form.of("agent_name", name).with("id", host.id()))
        .map(found -> !found.isEmpty());
  }
}
