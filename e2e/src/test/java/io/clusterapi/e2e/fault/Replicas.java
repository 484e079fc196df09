package io.clusterapi.e2e.fault;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Replica;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** The processes of a stack whose services have several active replicas. */
final class Replicas {
  private final LocalStack local;
  private final HttpClient http = HttpClient.newHttpClient();

  Replicas(LocalStack local) {
    this.local = local;
  }

  /** The services that have several. */
  List<Component> services() {
    return local.options().components().stream().filter(each -> of(each).size() > 1).toList();
  }

  List<Replica> of(Component service) {
    return Replica.of(service, local.options().replicas());
  }

  long pid(Replica replica) {
    return record(replica).identity().pid();
  }

  boolean runs(Replica replica) {
    return replica.runs(local.options().state());
  }

  /** Whether a signal has stopped it. */
  boolean standsStill(Replica replica) throws IOException {
    String stat = Files.readString(Path.of("/proc", Long.toString(pid(replica)), "stat"));
    return stat.charAt(stat.lastIndexOf(')') + 2) == 'T';
  }

  /** Nothing happens to a process that has ended. */
  void signal(Replica replica, String signal) throws IOException, InterruptedException {
    if (runs(replica)) {
      new ProcessBuilder("kill", "-" + signal, Long.toString(pid(replica))).start().waitFor();
    }
  }

  void awaitEnd(Replica replica) {
    await("the end of " + replica.id(), () -> !runs(replica));
  }

  /** Starts those again that have ended, as Kubernetes would. Answers which. */
  List<Replica> restartEnded() {
    List<Replica> ended =
        services().stream()
            .flatMap(service -> of(service).stream())
            .filter(replica -> !runs(replica))
            .toList();
    ended.forEach(local::startReplica);
    return ended;
  }

  /** Whether each service has one leader, and its replicas even shares of all partitions. */
  boolean haveEvenShares(int partitions) throws IOException, InterruptedException {
    for (Component service : services()) {
      IntSummaryStatistics shares = metric(service, "capi_partitions");
      if (shares.getSum() != partitions
          || shares.getMax() - shares.getMin() > 1
          || metric(service, "capi_leading").getSum() != 1) {
        return false;
      }
    }
    return true;
  }

  /** The body of an answer of the replica itself. */
  String get(Replica replica, String path, String authorization)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + record(replica).port() + path))
            .header("Authorization", authorization)
            .timeout(Duration.ofSeconds(30))
            .build();
    return http.send(request, BodyHandlers.ofString()).body();
  }

  IntSummaryStatistics metric(Component service, String name)
      throws IOException, InterruptedException {
    IntSummaryStatistics values = new IntSummaryStatistics();
    for (Replica replica : of(service)) {
      String line =
          get(replica, "/q/metrics", "none")
              .lines()
              .filter(each -> each.startsWith(name + " "))
              .findFirst()
              .orElse(name + " 0");
      values.accept((int) Double.parseDouble(line.substring(name.length())));
    }
    return values;
  }

  private ProcessRecord record(Replica replica) {
    return replica.read(local.options().state()).orElseThrow();
  }

  static void await(String what, Callable<Boolean> fact) {
    Awaitility.await(what)
        .atMost(Settings.patience())
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .until(fact);
  }
}
