package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.BrokerAccess;
import io.clusterapi.local.Component;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.schemas.kafka.KafkaRefusal;
import io.clusterapi.text.TextFiles;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The broker of a command: the local stack's, or another. */
final class KafkaBroker {
  @Option(
      names = "--bootstrap-servers",
      scope = ScopeType.INHERIT,
      paramLabel = "HOST:PORT",
      description =
          "Kafka brokers to use instead of the local one. The connection uses the capi.kafka.* settings in capi.properties.")
  private String servers;

  /** Calls a function with the client properties for the broker, by Kafka's own keys. */
  <T> T with(Capi capi, Function<Map<String, String>, T> act) {
    ExternalServers external = new ExternalServers(Options.of(capi.project(), capi.settings()));
    Map<String, String> client =
        servers == null && external.hasKafka() ? external.kafka() : client(capi, address(capi));
    String address = client.get("bootstrap.servers");
    try {
      return act.apply(client);
    } catch (KafkaException e) {
      WrongSetting wrong = KafkaRefusal.explain(e, client);
      if (wrong != null) {
        throw new Failure(wrong.getMessage(), "");
      }
      throw new Failure(
          "The broker at %s does not answer: %s".formatted(address, e.getMessage()),
          "Check the components: ./capi status");
    }
  }

  private Map<String, String> client(Capi capi, String address) {
    String key = "capi.kafka.bootstrap-servers";
    if (servers == null) {
      return new BrokerAccess(Options.of(capi.project(), capi.settings())).client(address);
    }
    Map<String, String> set = capi.settings().handedOn();
    try {
      return KafkaConnection.properties(
          TextFiles::read,
          each ->
              each.equals(key)
                  ? Optional.of(address)
                  : Optional.ofNullable(System.getenv(LocalSettings.variable(each)))
                      .or(() -> Optional.ofNullable(set.get(each))));
    } catch (WrongSetting e) {
      throw new Failure(e.getMessage(), "Settings: docs/guide/configuration.md");
    }
  }

  private String address(Capi capi) {
    if (servers != null) {
      return servers;
    }
    ProcessRecord kafka = new StackRecords(capi.state()).running().get(Component.KAFKA);
    if (kafka == null) {
      throw capi.notRunning();
    }
    return "127.0.0.1:" + kafka.port();
  }
}
