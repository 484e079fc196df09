package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.Xml;
import io.clusterapi.vsphere.planning.Params;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Switches virtual machines off, at once or by asking the guest first. The time of that request is
 * stored on the virtual machine, so the wait continues after a restart of this service.
 */
final class PowerOff {
  /** Key of the time, in epoch milliseconds, when the guest was asked to shut down. */
  static final String ASKED = "capi.shutdown-asked";

  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration LATER = Duration.ofSeconds(10);

  private final VSphereCalls calls;
  private final Clock clock;

  PowerOff(VSphereCalls calls, Clock clock) {
    this.calls = calls;
    this.clock = clock;
  }

  /** Completes when the machine is off. Fails with a retry while the guest is shutting down. */
  Uni<Void> off(Account account, VirtualMachine machine, Params.PowerOff wanted) {
    if (!machine.poweredOn()) {
      return Uni.createFrom().voidItem();
    }
    if (wanted.mode().equals("hard")) {
      return hard(account, machine);
    }
    Optional<Duration> waited = waited(machine.option(ASKED), clock.instant());
    if (waited.isEmpty()) {
      return ask(account, machine, wanted);
    }
    boolean over = waited.get().toSeconds() >= wanted.softTimeoutSeconds();
    return wanted.mode().equals("trySoft") && over
        ? hard(account, machine)
        : Uni.createFrom().failure(waiting(wanted, waited.get()));
  }

  /**
   * How long the guest has been shutting down; empty when it was not asked. A time in the future
   * counts as not asked: the clock was set back, and the wait would last until it reaches that time
   * again.
   */
  static Optional<Duration> waited(String asked, Instant now) {
    return asked.isEmpty()
        ? Optional.empty()
        : Optional.of(Duration.between(Instant.ofEpochMilli(Long.parseLong(asked)), now))
            .filter(passed -> !passed.isNegative());
  }

  private static OperationFailure waiting(Params.PowerOff wanted, Duration waited) {
    String end =
        wanted.mode().equals("trySoft")
            ? "the virtual machine will be powered off forcibly after %d s"
                .formatted(wanted.softTimeoutSeconds())
            : "powerOffMode soft waits indefinitely: set trySoft or hard on this VSphereMachine to"
                + " force a power-off";
    return OperationFailure.throttled(
        "GuestSoftPowerOff",
        "The guest was asked to shut down %d s ago; %s".formatted(waited.toSeconds(), end),
        waited.compareTo(LATER) < 0 ? SOON : LATER);
  }

  private Uni<Void> ask(Account account, VirtualMachine machine, Params.PowerOff wanted) {
    Xml mark = new Xml().open("spec");
    CloneSpec.option(mark, Map.of(ASKED, Long.toString(clock.millis())));
    return calls
        .call(
            account,
            VSphereCalls.WRITE,
            "ShutdownGuest",
            machine.object(),
            new Xml(),
            machine.object().id())
        .replaceWithVoid()
        .chain(_ ->
            calls.task(
                account,
                VSphereCalls.WRITE,
                "ReconfigVM_Task",
                machine.object(),
                mark.close("spec"),
                machine.object().id()))
        .<Void>chain(_ -> Uni.createFrom().failure(waiting(wanted, Duration.ZERO)))
        .onFailure(PowerOff::withoutTools)
        .recoverWithUni(_ ->
            wanted.mode().equals("trySoft")
                ? hard(account, machine)
                : Uni.createFrom()
                    .failure(
                        OperationFailure.throttled(
                            "GuestSoftPowerOff",
                            "VMware Tools is not running, so the guest cannot be asked to shut"
                                + " down: set powerOffMode to trySoft or hard on this"
                                + " VSphereMachine",
                            LATER)));
  }

  private static boolean withoutTools(Throwable failure) {
    return failure instanceof CloudException cloud
        && cloud.failure().code().equals("ToolsUnavailable");
  }

  private Uni<Void> hard(Account account, VirtualMachine machine) {
    return calls
        .task(
            account,
            VSphereCalls.WRITE,
            "PowerOffVM_Task",
            machine.object(),
            new Xml(),
            machine.object().id())
        // It was switched off meanwhile.
        .onFailure(failure ->
            failure instanceof CloudException cloud
                && cloud.failure().code().equals("InvalidPowerState"))
        .recoverWithNull()
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithNull();
  }
}
