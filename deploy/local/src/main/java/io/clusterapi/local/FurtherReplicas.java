package io.clusterapi.local;

import io.clusterapi.embedded.ChildProcess;
import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.embedded.StartException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts and stops the replicas of the services after the first ({@code capi.local.replicas}). */
public final class FurtherReplicas {
  private FurtherReplicas() {}

  /** The configured replicas that are not running. */
  public static List<Replica> missing(Collection<Component> components, Options options) {
    return components.stream()
        .flatMap(component -> Replica.further(component, options.replicas()).stream())
        .filter(replica -> !replica.runs(options.state()))
        .toList();
  }

  static void startMissing(Collection<Component> components, Options options) {

    Map<Replica, Integer> ports = new HashMap<>();
    for (Replica replica : missing(components, options)) {
      ports.put(replica, replica.port(options.state()));
    }
    Together.all(
        ports.keySet().stream().map(Replica::service).distinct().toList(),
        service ->
            Replica.further(service, options.replicas()).stream()
                .filter(ports::containsKey)
                .forEach(replica -> start(replica, ports.get(replica), options)));
  }

  /** Returns when the replica is ready. */
  static void start(Replica replica, int port, Options options) {
    Component service = replica.service();
    StateFolder state = options.state();
    ManagementPki pki = new ManagementPki(state);
    Map<String, String> environment = new HashMap<>(ServiceEnvironment.of(service, options, pki));
    environment.put(LocalSettings.variable("capi.http.port"), Integer.toString(port));
    if (environment.containsKey(LocalSettings.variable(SnapshotDefaults.URL))) {
      // The first replica has the port of that address.
      environment.put(LocalSettings.variable("capi.restore.listen"), "127.0.0.1:0");
    }
    ChildProcess process =
        ChildProcess.start(
            new ChildSettings(
                replica.id(),
                // Only the first replica writes a class-data archive.
                Program.of(service, options)
                    .command(options.withTraining(false), replica.prepareCrashLog(state)),
                environment,
                null,
                replica.log(state),
                replica.recordFile(state),
                port,
                ProcessDescriptions.stopSignal(service),
                StackRecords.patience(service),
                options.endsWithThisJvm()));
    try {
      process.awaitReady(Health.of(service, port, pki), options.startWithin());
    } catch (StartException e) {
      process.close();
      throw new StartException(
          e.getMessage() + "%nSee the whole log: %s".formatted(replica.log(state)), e);
    }
  }

  /** Stops all further replicas of a component, whatever their number was. */
  static void stop(Component component, StateFolder state) {
    for (Replica replica : Replica.further(component, Replica.MOST)) {
      ChildProcess.stop(
          replica.recordFile(state),
          ProcessDescriptions.stopSignal(component),
          StackRecords.patience(component));
    }
  }
}
