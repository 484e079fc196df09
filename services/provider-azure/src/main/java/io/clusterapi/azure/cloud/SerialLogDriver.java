package io.clusterapi.azure.cloud;

import io.clusterapi.provider.boot.BootFailure;
import io.clusterapi.provider.boot.BootLog;
import io.clusterapi.provider.boot.BootLogDriver;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/** Reads the serial log that boot diagnostics keep of a virtual machine. */
final class SerialLogDriver extends BootLogDriver {
  private final ArmCalls calls;

  SerialLogDriver(ArmCalls calls) {
    this.calls = calls;
  }

  @Override
  protected Uni<Optional<BootFailure>> read(PartTry attempt, String machine) {
    // With one character more than BootLog reads, it knows that the first line may be cut.
    return calls.serialLog(attempt.account(), machine, BootLog.READ + 1).map(BootLog::failure);
  }
}
