package io.clusterapi.controlplane.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.archive.BackupSource;
import io.clusterapi.archive.RemoteBackups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A plane whose clusters share one namespace. It generates each answer, and so holds no memory. */
final class GeneratedPlane implements BackupJob.Plane, RemoteBackups.Transport {
  static final int ENTRIES_PER_CLUSTER = 40;

  int clusters;
  int openMoments;
  int attempts;

  /** Runs when a backup has begun. */
  Runnable duringBackup = () -> {};

  GeneratedPlane(int clusters) {
    this.clusters = clusters;
  }

  /** Takes one backup with the heap of this JVM. Arguments: the settings, and the clusters. */
  public static void main(String... arguments) {
    BackupSettings settings = BackupSettingsTest.read(arguments[0]).orElseThrow();
    BackupJob job =
        new BackupJob(
            settings,
            new BackupDestination(settings, null),
            new GeneratedPlane(Integer.parseInt(arguments[1])),
            new TestKeys(),
            Clock.systemUTC(),
            Long.MAX_VALUE);
    job.runIfDue();
    System.out.println(job.status());
  }

  @Override
  public String id() {
    return "one";
  }

  @Override
  public BackupSource source() {
    attempts++;
    duringBackup.run();
    return new BackupSource(
        "0.7.0", Map.of(), Map.of(Owner.CLUSTER, new RemoteBackups(this)), _ -> false);
  }

  @Override
  public JsonNode take(String step, Map<String, Object> arguments) {
    Object result =
        switch (step) {
          case "openmoment" -> ++openMoments;
          case "closemoment" -> --openMoments;
          case "namespacesat" -> List.of("fleet");
          case "clustersat" ->
              IntStream.range(0, clusters)
                  .mapToObj(
                      i -> new BackupParticipant.ClusterSize("cluster-" + i, ENTRIES_PER_CLUSTER))
                  .toList();
          case "listat" ->
              ((List<?>) arguments.get("clusters"))
                  .stream().flatMap(name -> entries((String) name)).toList();
          case "readat" ->
              ((List<?>) arguments.get("entries"))
                  .stream()
                      .map(entry ->
                          new MoveItem(
                              (MoveEntry) entry, TextNode.valueOf("x".repeat(1_000)), null))
                      .toList();
          default -> List.of();
        };
    return Mapper.json().valueToTree(result);
  }

  private static Stream<MoveEntry> entries(String cluster) {
    return IntStream.range(0, ENTRIES_PER_CLUSTER)
        .mapToObj(i ->
            new MoveEntry(
                Owner.CLUSTER,
                MoveEntry.Type.OBJECT,
                "",
                i == 0 ? "Cluster" : i < 10 ? "Secret" : "Machine",
                "fleet",
                cluster,
                cluster + "-" + i,
                UUID.randomUUID().toString(),
                1_000,
                false,
                false));
  }
}
