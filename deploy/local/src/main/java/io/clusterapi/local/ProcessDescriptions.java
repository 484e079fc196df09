package io.clusterapi.local;

import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.embedded.StopSignal;
import io.clusterapi.local.access.AccessSettings;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The command, environment and stop signal of each process, for the launcher and for systemd. */
public record ProcessDescriptions(Options options) {

  /** Writes the files that the process needs at its start, and describes it. */
  public ChildSettings prepare(Component component) {
    if (component == Component.KAFKA) {
      return EmbeddedKafka.prepare(kafka());
    }
    return component == Component.POSTGRES
        ? EmbeddedPostgres.prepare(postgres())
        : program(component, settings(component), List.of());
  }

  /** The signal for a clean stop. */
  public static StopSignal stopSignal(Component component) {
    return component == Component.POSTGRES ? StopSignal.INT : StopSignal.TERM;
  }

  KafkaSettings kafka() {
    StateFolder state = options.state();
    return KafkaSettings.in(state.data(Component.KAFKA))
        .withFiles(state.log(Component.KAFKA), state.record(Component.KAFKA))
        .withCache(options.cache())
        .withSecurity(new BrokerAccess(options).security())
        .withProperties(new BrokerAccess(options).durability())
        .withHeapMegabytes(options.launcher().kafkaHeapMegabytes())
        .withCompiler(options.launcher().compiler())
        .withPort(port(Component.KAFKA), Component.KAFKA.portSetting())
        .withEndsWithThisJvm(options.endsWithThisJvm());
  }

  PostgresSettings postgres() {
    StateFolder state = options.state();
    PostgresSettings usual = PostgresSettings.in(state.data(Component.POSTGRES));
    return usual
        .withMaxConnections(usual.maxConnections() * options.replicas())
        .withFiles(state.log(Component.POSTGRES), state.record(Component.POSTGRES))
        .withCache(options.cache())
        .withPort(port(Component.POSTGRES), Component.POSTGRES.portSetting())
        .withPassword(ManagementPki.secret(state.postgresPassword()))
        .withEndsWithThisJvm(options.endsWithThisJvm());
  }

  ChildSettings program(
      Component component, Map<String, String> settings, List<String> jvmOptions) {
    boolean simulator = component == Component.SIMULATOR;
    List<String> ofService =
        new ArrayList<>(new Replica(component, 1).prepareCrashLog(options.state()));
    ofService.addAll(jvmOptions);
    return new ChildSettings(
        component.id(),
        Program.of(component, options)
            .command(options, simulator ? asProperties(settings) : ofService),
        simulator ? Map.of() : settings,
        null,
        options.state().log(component),
        options.state().record(component),
        port(component),
        stopSignal(component),
        options.training() ? StackRecords.WRITING_ARCHIVE : StackRecords.patience(component),
        options.endsWithThisJvm());
  }

  Map<String, String> settings(Component component) {
    return switch (component.role()) {
      case BASE -> Map.of();
      case CLOUD -> simulatorSettings();
      case SERVICE -> ServiceEnvironment.of(component, options, new ManagementPki(options.state()));
    };
  }

  private Map<String, String> simulatorSettings() {
    Map<String, String> settings = new TreeMap<>();
    settings.put("capi.simulator.port", Integer.toString(port(Component.SIMULATOR)));
    settings.put("capi.simulator.data", options.state().data(Component.SIMULATOR).toString());
    if (Files.exists(options.state().simulatedImages())) {
      // Written again, since ports and programs may have changed.
      SimulatedImages.write(options);
      settings.put("capi.simulator.workload.images", options.state().simulatedImages().toString());
    }
    // Only Linux names a connection's user. Elsewhere, the default must not prevent the start.
    if (options.access().secure()
        && (System.getProperty("os.name").equals("Linux")
            || options.launcher().find(AccessSettings.SECURE).isPresent())) {
      settings.put("capi.simulator.owner-only", "true");
    }
    settings.putAll(options.simulatorSettings());
    return settings;
  }

  private static List<String> asProperties(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(each -> "-D%s=%s".formatted(each.getKey(), each.getValue()))
        .toList();
  }

  private int port(Component component) {
    return options.ports().get(component);
  }
}
