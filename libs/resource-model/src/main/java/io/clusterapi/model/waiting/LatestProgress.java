package io.clusterapi.model.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds when a cluster last made progress, from the times that its objects have anyway. Progress is
 * the creation or deletion of an object, or a new status of a condition. A new message is none.
 */
final class LatestProgress {
  /** A time further ahead is wrong, and must not extend a deadline. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

  /** Machines that were created or deleted this close together may queue behind each other. */
  private static final Duration BATCH = Duration.ofHours(1);

  /** Any Machine may have been waiting for these conditions of its Cluster. */
  private static final Set<String> PRECONDITIONS =
      Set.of("Paused", "InfrastructureReady", "ControlPlaneInitialized", "RemoteConnectionProbe");

  /** The times of one Machine. They stay texts, because most answers need none of them. */
  private record MachineTimes(
      String created, String deleted, String changed, String ready, long minReadySeconds) {}

  private final String latestPlausible;
  private final List<MachineTimes> machines = new ArrayList<>();

  LatestProgress(Instant now) {
    this.latestPlausible = now.plus(CLOCK_SKEW).toString();
  }

  /** Remembers the times of a Machine, also of one that the answer does not keep. */
  void note(JsonNode machine) {
    long minReadySeconds = machine.at("/spec/minReadySeconds").asInt();
    machines.add(
        new MachineTimes(
            Facts.created(machine),
            Facts.deleted(machine),
            plausible(timesOf(machine)).max(Comparator.naturalOrder()).orElse(""),
            minReadySeconds > 0 ? Reported.of(machine, "Ready").since() : "",
            minReadySeconds));
  }

  /**
   * The progress of these objects and of all Machines.
   *
   * @param holdEnds when holds have ended that leave no trace in a condition
   */
  Optional<Instant> ofCluster(Stream<? extends JsonNode> objects, Stream<String> holdEnds) {
    Stream<String> changes =
        Stream.concat(
            objects.flatMap(LatestProgress::timesOf), machines.stream().map(MachineTimes::changed));
    Stream<Instant> available =
        machines.stream()
            .filter(one -> one.minReadySeconds > 0)
            .flatMap(
                one ->
                    latest(Stream.of(one.ready))
                        .map(at -> at.plusSeconds(one.minReadySeconds))
                        .stream());
    return Stream.concat(latest(Stream.concat(changes, holdEnds)).stream(), available)
        .max(Comparator.naturalOrder());
  }

  /** Later Machines do not count, so that an autoscaler cannot hide a stuck Machine forever. */
  Optional<Instant> ofMachine(
      JsonNode machine, Optional<? extends JsonNode> host, JsonNode cluster) {
    Stream<String> preconditions =
        Reported.all(cluster)
            .filter(condition -> PRECONDITIONS.contains(condition.type()))
            .map(Reported::since);
    return latest(
        Stream.of(
                timesOf(machine),
                host.stream().flatMap(LatestProgress::timesOf),
                preconditions,
                editsOf(cluster),
                ofBatch(machine))
            .flatMap(times -> times));
  }

  /** A provider limits its calls, and a disruption budget lets one drain follow another. */
  private Stream<String> ofBatch(JsonNode machine) {
    boolean deleting = Facts.isDeleting(machine);
    if (!deleting && Reported.of(machine, "InfrastructureReady").isTrue()) {
      return Stream.empty();
    }
    return parse(deleting ? Facts.deleted(machine) : Facts.created(machine)).stream()
        .flatMap(
            began -> {
              String from = began.minus(BATCH).toString();
              String to = began.plus(BATCH).toString();
              return machines.stream()
                  .filter(peer -> isBetween(deleting ? peer.deleted : peer.created, from, to))
                  .map(MachineTimes::changed);
            });
  }

  private static boolean isBetween(String time, String from, String to) {
    return time.compareTo(from) >= 0 && time.compareTo(to) <= 0;
  }

  private static Stream<String> timesOf(JsonNode object) {
    List<String> times = new ArrayList<>(List.of(Facts.created(object), Facts.deleted(object)));
    JsonNode status = object.path("status");
    status.path("conditions").forEach(one -> times.add(one.path("lastTransitionTime").asText()));
    // A Machine has the start of each stage of its deletion.
    status.path("deletion").forEach(start -> times.add(start.asText()));
    return Stream.concat(times.stream(), editsOf(object));
  }

  /** An edit counts only until a controller has seen it, so that metadata cannot hide a stall. */
  private static Stream<String> editsOf(JsonNode object) {
    return Facts.isUnobserved(object)
        ? object.at("/metadata/managedFields").valueStream().map(one -> one.path("time").asText())
        : Stream.empty();
  }

  private Optional<Instant> latest(Stream<String> times) {
    return plausible(times)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .flatMap(time -> parse(time).stream())
        .findFirst();
  }

  private Stream<String> plausible(Stream<String> times) {
    return times.filter(time -> !time.isEmpty() && time.compareTo(latestPlausible) <= 0);
  }

  static Optional<Instant> parse(String time) {
    try {
      return Optional.of(Instant.parse(time));
    } catch (DateTimeException unknown) {
      return Optional.empty();
    }
  }
}
