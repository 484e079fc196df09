package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.provider.boot.BootFailure;
import io.clusterapi.provider.boot.BootLog;
import io.clusterapi.provider.boot.BootLogDriver;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Reads the serial console of an instance; EC2 keeps its last 64 KB. */
public final class ConsoleDriver extends BootLogDriver {
  private final AwsCalls calls;

  public ConsoleDriver(AwsCalls calls) {
    this.calls = calls;
  }

  /** Only Nitro instances have the latest output. Others have a copy that is some minutes old. */
  @Override
  protected Uni<Optional<BootFailure>> read(PartTry attempt, String instance) {
    return output(attempt, instance, true)
        .onFailure(ConsoleDriver::lacksLatestOutput)
        .recoverWithUni(() -> output(attempt, instance, false))
        .map(BootLog::failure);
  }

  static boolean lacksLatestOutput(Throwable failure) {
    return failure instanceof CloudException cloud
        && cloud.failure().code().equals("UnsupportedOperation");
  }

  private Uni<String> output(PartTry attempt, String instance, boolean latest) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "GetConsoleOutput of " + instance,
            ec2 -> ec2.getConsoleOutput(r -> r.instanceId(instance).latest(latest)))
        .map(answer ->
            answer.output() == null
                ? ""
                : new String(
                    Base64.getMimeDecoder().decode(answer.output()), StandardCharsets.UTF_8));
  }
}
