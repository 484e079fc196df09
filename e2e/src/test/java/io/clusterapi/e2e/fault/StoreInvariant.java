package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.TopicContents;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.local.Component;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.simulation.Simulation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** I14: the compacted topics and every service's views equal the owners' stores. */
public final class StoreInvariant {
  private static final String KEY =
      "concat_ws('/', namespace, cluster, split_part(kind, '.', 1), name)";

  /** Also the revision of the last declared change, as far as the journal has it. */
  private static final String OBJECTS =
      "select concat_ws(' ', '%1$s', "
          + KEY
          + ", revision, object::json->'status' is not null,"
          + " (select coalesce(max(revision), 0) from %1$s.journal j where j.uid = r.uid and aspects & 1 = 1)) from %1$s.resource r";

  private static final String VIEWS =
      "select concat_ws(' ', '%1$s', topic, " + KEY + ", source_revision) from %1$s.view";

  private record Place(String topic, String key) {}

  private record Last(String owner, long revision, String infrastructure) {}

  private final Stack stack;
  private final Map<Place, Last> compacted = new HashMap<>();
  private final Set<Place> stored = new HashSet<>();
  private final List<String> differences = new ArrayList<>();

  private StoreInvariant(Stack stack) {
    this.stack = stack;
  }

  /** Waits until no service is recovering and the invariant holds. */
  public static void await(Stack stack) throws SQLException, InterruptedException {
    long end = System.nanoTime() + Settings.patience().toNanos();
    List<String> found = findDifferences(stack);
    while (!found.isEmpty() && System.nanoTime() < end) {
      Thread.sleep(2000);
      found = findDifferences(stack);
    }
    assertThat(found).as("I14").isEmpty();
  }

  static List<String> findDifferences(Stack stack) throws SQLException {
    StoreInvariant check = new StoreInvariant(stack);
    List<String> recovering =
        StoredRows.inEachSchema(
            stack.local(),
            "select '%1$s is ' || phase from %1$s.kafka_recovery where phase <> 'Finished'");
    if (!recovering.isEmpty()) {
      return recovering;
    }
    check.readTopics();
    check.compareObjects();
    check.compareViews();
    check.compacted.keySet().stream()
        .filter(place -> !check.stored.contains(place))
        .forEach(place -> check.differences.add("no store has " + place));
    return check.differences;
  }

  private void readTopics() {
    List<String> topics =
        Topics.ALL.stream()
            .filter(topic -> topic.kind() == Topic.Kind.STATE)
            .map(Topic::name)
            .toList();
    List<ConsumerRecord<String, byte[]>> records =
        Simulation.find().isPresent()
            ? stack.plane().log().unread("", topics, true)
            : TopicContents.read(stack.kafkaAddress(), topics::contains);
    Map<Place, Integer> partitions = new HashMap<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      Place place = new Place(record.topic(), record.key());
      if (partitions.computeIfAbsent(place, _ -> record.partition()) != record.partition()) {
        differences.add("two partitions have " + place);
      }
      compacted.compute(
          place,
          (_, _) ->
              record.value() == null
                  ? null
                  : new Last(
                      CloudEvents.text(record.headers(), "ce_source").replace("/capi/", ""),
                      Long.parseLong(CloudEvents.text(record.headers(), "capi-revision")),
                      CloudEvents.text(record.headers(), "capi-infrastructure-kind")));
    }
  }

  private void compareObjects() throws SQLException {
    for (String row : StoredRows.inEachSchema(stack.local(), OBJECTS)) {
      String[] cells = row.split(" ");
      String key = cells[1];
      long revision = Long.parseLong(cells[2]);
      Optional<Place> desired =
          compacted.keySet().stream()
              .filter(place ->
                  place.key().equals(key)
                      && place.topic().contains(".desired.")
                      && !place.topic().equals(Topics.POOLINSTANCES_DESIRED.name()))
              .findFirst();
      if (desired.isEmpty()) {
        require(new Place(Topics.RESOURCE_CHANGED.name(), key), revision, revision);
        continue;
      }
      require(desired.get(), Long.parseLong(cells[4]), revision);
      if (cells[3].equals("t")) {
        require(
            new Place(desired.get().topic().replace(".desired.", ".observed."), key),
            revision,
            revision);
      }
    }
  }

  private void require(Place place, long lowest, long highest) {
    stored.add(place);
    Last last = compacted.get(place);
    if (last == null || last.revision() < lowest || last.revision() > highest) {
      differences.add("%s is %s, but stored with revision %d".formatted(place, last, highest));
    }
  }

  /** A service's own observations are in the same table as its views. */
  private void compareViews() throws SQLException {
    Map<String, Set<Place>> viewed = new HashMap<>();
    for (String row : StoredRows.inEachSchema(stack.local(), VIEWS)) {
      String[] cells = row.split(" ");
      String service = cells[0].replace('_', '-');
      Place place = new Place(cells[1], cells[2]);
      viewed.computeIfAbsent(service, _ -> new HashSet<>()).add(place);
      Last last = compacted.get(place);
      if (last == null || last.revision() != Long.parseLong(cells[3])) {
        differences.add(
            "%s is %s, but %s has revision %s".formatted(place, last, service, cells[3]));
      } else if (last.owner().equals(service)
          && !place.topic().equals(Topics.RESOURCE_CHANGED.name())) {
        stored.add(place);
      }
    }
    for (Component service : Component.services()) {
      if (service != Component.GATEWAY && stack.local().options().components().contains(service)) {
        Set<Place> own = viewed.getOrDefault(service.id(), Set.of());
        compacted.keySet().stream()
            .filter(place -> !own.contains(place) && needs(service, place, own))
            .forEach(place -> differences.add(service.id() + " has no view of " + place));
      }
    }
  }

  /** A real process does not show its definition. It needs the kinds of which it has any view. */
  private boolean needs(Component service, Place place, Set<Place> viewed) {
    String kind = RecordKey.parse(place.key()).kind();
    if (Simulation.find().isEmpty()) {
      return viewed.stream()
          .anyMatch(other ->
              other.topic().equals(place.topic())
                  && RecordKey.parse(other.key()).kind().equals(kind));
    }
    ServiceDefinition definition = stack.plane().bean(service, ServiceDefinition.class);
    String infrastructure = compacted.get(place).infrastructure();
    return definition.subscriptions().contains(Topics.named(place.topic()))
        && definition.usesKind(place.topic(), kind)
        && (infrastructure == null || definition.usesInfrastructure(infrastructure));
  }
}
