package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.BrokerAccess;
import io.clusterapi.local.GatewayAccess;
import io.clusterapi.local.Options;
import io.clusterapi.local.access.AccessSettings;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "ca",
    description = "Prints the CA certificate that clients of the API must trust.",
    mixinStandardHelpOptions = true)
final class CaCommand implements Runnable {
  @ParentCommand private Capi capi;

  @Option(
      names = "--topics",
      description =
          "Prints the CA certificate for Kafka clients instead of the one for API clients.")
  private boolean topics;

  @Override
  public void run() {
    Options options = capi.preparedOptions();
    if (topics && options.access().kafkaAddress().isEmpty()) {
      throw new Failure(
          "The Kafka topics are not exposed to other hosts.",
          "Set %s to HOST:PORT.".formatted(AccessSettings.KAFKA_ADDRESS));
    }
    Optional<String> ca =
        topics ? new BrokerAccess(options).endpoint().ca() : new GatewayAccess(options).clientCa();
    capi.terminal()
        .data(
            ca.orElseThrow(() ->
                    new Failure(
                        "No CA file is configured for the gateway's certificate, so clients verify that"
                            + " certificate with their own trust store.",
                        "If a private CA signed the certificate, set %s to that CA's certificate file."
                            .formatted(AccessSettings.CA_FILE)))
                .strip());
  }
}
