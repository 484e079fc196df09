package io.clusterapi.clusterctl.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.feature.Feature;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.move.Finding;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.MoveParticipant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The services of a management plane, in memory. */
final class FakePlane {
  final Map<Owner, FakeService> services = new TreeMap<>();
  String version = "0.2.0";

  /** What a survey answers. */
  final List<Finding> findings = new ArrayList<>();

  /** The API of its host cluster; null for none. */
  ApiClient host;

  private Features switchedOff = new Features(List.of());
  private final String name;
  private final Runnable beforeChange;

  FakePlane(String name, Runnable beforeChange) {
    this.name = name;
    this.beforeChange = beforeChange;
    Stream.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE, Owner.provider("aws"))
        .forEach(owner -> services.put(owner, new FakeService()));
  }

  void switchOff(Feature feature) {
    switchedOff = new Features(List.of(feature));
  }

  /** Lets the plane run one more service. */
  void start(Owner owner) {
    services.put(owner, new FakeService());
  }

  Plane plane() {
    return new Plane(
        "https://" + name,
        services,
        Map.of(Owner.provider("aws"), "capa-system"),
        _ -> {},
        entries -> host == null ? Map.of() : HostObjects.namedLike(host, entries),
        () -> switchedOff,
        new Patience(Duration.ZERO));
  }

  /**
   * @param path {@code namespace/cluster/name}
   * @param json with single quotes
   */
  FakePlane put(String kind, String path, String json) {
    String[] parts = path.split("/", -1);
    Owner owner = Kinds.findByArgument(kind).orElseThrow().owner();
    MoveEntry entry =
        new MoveEntry(
            owner,
            MoveEntry.Type.OBJECT,
            "",
            kind,
            parts[0],
            parts[1],
            parts[2],
            name + kind + path,
            json.length(),
            json.contains(MoveEntry.BLOCK_MOVE),
            false);
    try {
      services
          .get(owner)
          .items
          .put(
              entry.key(),
              new MoveItem(entry, Mapper.json().readTree(json.replace('\'', '"')), "{}"));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(json, e);
    }
    return this;
  }

  List<MoveItem> items() {
    return services.values().stream().flatMap(service -> service.items.values().stream()).toList();
  }

  List<String> keys() {
    return items().stream().map(item -> item.entry().key()).toList();
  }

  boolean actsOn(String cluster) {
    return services.values().stream()
        .anyMatch(service ->
            service.open().isEmpty()
                && service.items.values().stream()
                    .anyMatch(item -> item.entry().cluster().equals(cluster)));
  }

  boolean standsStill() {
    return services.values().stream().anyMatch(service -> service.open().isPresent());
  }

  /** Fails the test where the real service would refuse. */
  final class FakeService implements MoveParticipant {
    private final Map<String, MoveItem> items = new TreeMap<>();
    private final Map<String, Move> moves = new HashMap<>();
    private final Set<String> arrived = new HashSet<>();

    private final FakeBackups backups = new FakeBackups(items.values(), beforeChange);

    @Override
    public FakeBackups backups() {
      return backups;
    }

    private Optional<Move> open() {
      return moves.values().stream().filter(move -> !move.ended()).findFirst();
    }

    @Override
    public MoveParticipant.State state(String id) {
      return new MoveParticipant.State(
          name,
          version,
          items.values().stream()
              .map(item -> item.entry().namespace())
              .filter(one -> !one.isEmpty())
              .distinct()
              .toList(),
          id.isEmpty() ? open().orElse(null) : moves.get(id));
    }

    @Override
    public boolean hold(Move move) {
      beforeChange.run();
      assertThat(open().orElse(move).id()).isEqualTo(move.id());
      moves.putIfAbsent(move.id(), move.in(Move.Phase.HELD));
      assertThat(moves.get(move.id()).phase().decided()).isFalse();
      return true;
    }

    @Override
    public long publish(String id) {
      return 1;
    }

    @Override
    public boolean consume(String id) {
      return true;
    }

    @Override
    public List<MoveEntry> list(String namespace) {
      return items.values().stream()
          .map(MoveItem::entry)
          .filter(entry -> entry.namespace().equals(namespace))
          .map(entry -> arrived.contains(entry.key()) ? entry.asArrived() : entry)
          .toList();
    }

    @Override
    public List<MoveItem> read(List<MoveEntry> entries) {
      return entries.stream().map(entry -> items.get(entry.key())).toList();
    }

    @Override
    public void write(String id, List<MoveItem> page) {
      beforeChange.run();
      assertThat(moves.get(id).phase()).isEqualTo(Move.Phase.HELD);
      for (MoveItem item : page) {
        assertThat(items.put(item.entry().key(), item)).isNull();
        arrived.add(item.entry().key());
      }
    }

    @Override
    public List<Finding> survey(String id, List<MoveEntry> entries) {
      beforeChange.run();
      assertThat(moves.get(id).phase()).isEqualTo(Move.Phase.HELD);
      return entries.stream()
          .flatMap(
              entry -> findings.stream().filter(finding -> finding.object().equals(entry.key())))
          .toList();
    }

    @Override
    public Move.Phase advance(Move move, Move.Phase expected) {
      beforeChange.run();
      Move known = moves.get(move.id());
      if (known == null) {
        end(move.in(Move.Phase.ABORTED));
      } else if (known.phase() == expected && !expected.decided()) {
        moves.put(move.id(), known.in(move.phase()));
      }
      return moves.get(move.id()).phase();
    }

    @Override
    public void remove(String id, List<MoveEntry> entries) {
      beforeChange.run();
      assertThat(moves.get(id).givesUp()).isTrue();
      entries.forEach(entry -> items.remove(entry.key()));
    }

    @Override
    public void release(String id) {
      beforeChange.run();
      assertThat(moves.get(id).phase().decided()).isTrue();
      end(moves.get(id));
      arrived.clear();
    }

    private void end(Move move) {
      moves.put(
          move.id(),
          new Move(
              move.id(),
              move.side(),
              move.peer(),
              move.peerName(),
              move.namespaces(),
              move.phase(),
              true,
              move.clusters()));
    }
  }
}
