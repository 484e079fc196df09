package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds when a cluster last made progress, from the times that its objects have anyway. Progress is
 * the creation or deletion of an object, or a new status of a condition. A new message is none.
 *
 * <p>A condition may flap forever. Such changes therefore count only for a while after the latest
 * milestone, which is an event that does not repeat by itself.
 */
final class LatestProgress {
  /** A time further ahead is wrong, and must not extend a deadline. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

  /** Machines that were created or deleted this close together may queue behind each other. */
  private static final Duration BATCH = Duration.ofHours(1);

  /** How long changes of any condition count after the latest milestone. */
  private static final Duration AFTER_MILESTONE = Duration.ofHours(4);

  /** A Machine that becomes ready later than this after its creation has only recovered. */
  private static final Duration FIRST_START = Duration.ofDays(1);

  /** These conditions change only once, or because of an edit. */
  private static final Set<String> MILESTONES =
      Set.of("Paused", "ControlPlaneInitialized", "UpToDate");

  /** Any Machine may have been waiting for these conditions of its Cluster. */
  private static final Set<String> PRECONDITIONS =
      Set.of("Paused", "InfrastructureReady", "ControlPlaneInitialized", "RemoteConnectionProbe");

  /** The times of one Machine. They stay texts, because most answers need none of them. */
  private record MachineTimes(
      String created,
      String deleted,
      String changed,
      String milestone,
      String ready,
      long minReadySeconds) {
    /** When it first became available. */
    Stream<Instant> started() {
      return parse(ready).stream()
          .filter(at -> parse(created).filter(at.minus(FIRST_START)::isAfter).isEmpty())
          .map(at -> at.plusSeconds(minReadySeconds));
    }
  }

  private final String latestPlausible;
  private final List<MachineTimes> machines = new ArrayList<>();

  LatestProgress(Instant now) {
    this.latestPlausible = now.plus(CLOCK_SKEW).toString();
  }

  /** Remembers the times of a Machine, also of one that the answer does not keep. */
  void note(JsonNode machine) {
    Reported ready = Reported.of(machine, "Ready");
    machines.add(
        new MachineTimes(
            Facts.created(machine),
            Facts.deleted(machine),
            plausible(timesOf(machine)).max(Comparator.naturalOrder()).orElse(""),
            plausible(milestonesOf(machine)).max(Comparator.naturalOrder()).orElse(""),
            ready.isTrue() ? plausible(Stream.of(ready.since())).findAny().orElse("") : "",
            Math.max(0, machine.at("/spec/minReadySeconds").asInt())));
  }

  /**
   * The progress of these objects and of all Machines.
   *
   * @param holdEnds when holds have ended that leave no trace in a condition
   * @param since when the wait began
   */
  Optional<Instant> ofCluster(
      List<? extends JsonNode> objects, List<String> holdEnds, String since) {
    return combine(
        Stream.concat(objects.stream().flatMap(LatestProgress::timesOf), holdEnds.stream()),
        Stream.concat(
            objects.stream().flatMap(LatestProgress::milestonesOf),
            Stream.concat(holdEnds.stream(), Stream.of(since))),
        machines,
        machines.stream()
            .filter(one -> one.minReadySeconds > 0)
            .flatMap(MachineTimes::started)
            .max(Comparator.naturalOrder()));
  }

  /**
   * Later Machines do not count, so that an autoscaler cannot hide a stuck Machine forever.
   *
   * @param since when the wait began
   */
  Optional<Instant> ofMachine(
      JsonNode machine, Optional<? extends JsonNode> host, JsonNode cluster, String since) {
    List<JsonNode> own = Stream.<JsonNode>concat(Stream.of(machine), host.stream()).toList();
    List<Reported> preconditions =
        Reported.all(cluster).filter(one -> PRECONDITIONS.contains(one.type())).toList();
    return combine(
        Stream.of(
                own.stream().flatMap(LatestProgress::timesOf),
                preconditions.stream().map(Reported::since),
                editsOf(cluster))
            .flatMap(times -> times),
        Stream.of(
                own.stream().flatMap(LatestProgress::milestonesOf),
                preconditions.stream()
                    .filter(one -> MILESTONES.contains(one.type()))
                    .map(Reported::since),
                editsOf(cluster),
                Stream.of(since))
            .flatMap(times -> times),
        findBatch(machine),
        Optional.empty());
  }

  /**
   * @param peers the Machines whose times count too
   * @param delay the end of a delay that the spec declares
   */
  private Optional<Instant> combine(
      Stream<String> changes,
      Stream<String> milestones,
      List<MachineTimes> peers,
      Optional<Instant> delay) {
    Optional<Instant> changed =
        latest(Stream.concat(changes, peers.stream().map(MachineTimes::changed)));
    Optional<Instant> horizon =
        Stream.concat(
                latest(Stream.concat(milestones, peers.stream().map(MachineTimes::milestone)))
                    .stream(),
                peers.stream().flatMap(MachineTimes::started))
            .max(Comparator.naturalOrder())
            .map(milestone -> milestone.plus(AFTER_MILESTONE));
    Optional<Instant> counted = changed.map(at -> horizon.filter(at::isAfter).orElse(at));
    return Stream.concat(counted.stream(), delay.stream()).max(Comparator.naturalOrder());
  }

  /** A provider limits its calls, and a disruption budget lets one drain follow another. */
  private List<MachineTimes> findBatch(JsonNode machine) {
    boolean deleting = Facts.isDeleting(machine);
    if (!deleting && Reported.of(machine, "InfrastructureReady").isTrue()) {
      return List.of();
    }
    return parse(deleting ? Facts.deleted(machine) : Facts.created(machine)).stream()
        .flatMap(began -> {
          String from = began.minus(BATCH).toString();
          String to = began.plus(BATCH).toString();
          return machines.stream()
              .filter(peer -> isBetween(deleting ? peer.deleted : peer.created, from, to));
        })
        .toList();
  }

  private static boolean isBetween(String time, String from, String to) {
    return time.compareTo(from) >= 0 && time.compareTo(to) <= 0;
  }

  private static Stream<String> timesOf(JsonNode object) {
    return collectTimes(object, _ -> true);
  }

  /** While an object is being created, each condition that it reaches is a milestone. */
  private static Stream<String> milestonesOf(JsonNode object) {
    boolean beingCreated =
        Facts.kind(object).equals("Machine")
            ? !object.path("status").has("nodeRef")
            : Reported.of(object, "Ready").isUnmet();
    return collectTimes(
        object, one -> MILESTONES.contains(one.type()) || (beingCreated && one.isTrue()));
  }

  private static Stream<String> collectTimes(JsonNode object, Predicate<Reported> counts) {
    List<String> times = new ArrayList<>(List.of(Facts.created(object), Facts.deleted(object)));
    JsonNode status = object.path("status");
    Reported.all(object).filter(counts).forEach(one -> times.add(one.since()));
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
    if (time.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Instant.parse(time));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
