package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.events.EventReader;
import io.clusterapi.local.events.EventReader.Happening;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.text.ControlCharacters;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "events",
    description = "Shows what happened to objects, and why.",
    mixinStandardHelpOptions = true)
final class EventsCommand implements Callable<Integer> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

  private static final int BELOW_OBJECT = 16;

  @ParentCommand private Capi capi;
  @Mixin private KafkaBroker broker;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "CLUSTER",
      description = "Shows only events of this cluster and its objects.")
  private String cluster;

  @Option(
      names = {"-n", "--namespace"},
      description = "Shows only events in this namespace.")
  private String namespace;

  @Option(
      names = {"-f", "--follow"},
      description = "Streams new events until you press Ctrl-C.")
  private boolean follow;

  private long told;

  @Override
  public Integer call() {
    broker.with(
        capi,
        client -> {
          new EventReader(client, this::isWanted).read(follow, this::print);
          return null;
        });
    if (told == 0) {
      throw new Failure(
          cluster == null
              ? "There are no events yet."
              : "There are no events for cluster '%s'.".formatted(cluster),
          "List the clusters: kubectl get clusters --all-namespaces");
    }
    return 0;
  }

  private boolean isWanted(RecordKey key) {
    return (cluster == null || cluster.equals(key.cluster()))
        && (namespace == null || namespace.equals(key.namespace()));
  }

  private void print(Happening happening) {
    told++;
    RecordKey key = happening.key();
    String time = capi.terminal().faint(TIME.format(happening.at()));
    String object = ControlCharacters.escape(key.kind() + "/" + key.name());
    String what = ControlCharacters.escape(happening.what());
    String line = "%s  %-48s  %s".formatted(time, object, what);
    // In a file each event stays on one line, so that it can be searched.
    if (capi.terminal().live() && line.length() > capi.terminal().columns()) {
      capi.terminal().line(time + "  " + object);
      capi.terminal().paragraph(what, BELOW_OBJECT);
    } else {
      capi.terminal().line(line);
    }
  }
}
