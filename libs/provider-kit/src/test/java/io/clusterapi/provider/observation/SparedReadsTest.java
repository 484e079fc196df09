package io.clusterapi.provider.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The observer spares descriptions at rest, and still finds each fault. */
class SparedReadsTest {
  private static final Account ACCOUNT = new Account("here", "default");
  private static final ClusterKey CLUSTER = new ClusterKey("ns", "one");
  private static final Duration TURN = Duration.ofSeconds(640);

  private final PretendTime time = new PretendTime();
  private final Map<String, Presence> faults = new HashMap<>();
  private final List<String> described = new ArrayList<>();
  private final Set<String> reported = new HashSet<>();
  private final Observer observer =
      new Observer(
          List.of(new Driver("host"), new Driver("table"), new Driver("gateway")),
          (_, _, sighting) -> reported.add(((Sighting) sighting).id()),
          time,
          time.clock(),
          ObservationSchedule.DEFAULT);
  private boolean tablesFail;

  @Test
  void aHealthyHostIsDescribedAtTheStartAndThenEveryTenMinutes() {
    watchHosts();
    assertThat(described).hasSize(300);
    described.clear();
    time.runFor(Duration.ofMinutes(1));
    assertThat(described).hasSizeBetween(15, 45);
    time.runFor(Duration.ofMinutes(59));
    assertThat(described).hasSize(6 * 300);
    assertThat(reported).isEmpty();
  }

  @Test
  void anEndedHostIsFoundInOneIntervalAndAnUnlistedHostInTen() {
    watchHosts();
    faults.putAll(
        Map.of("host-1", Presence.GONE, "host-2", Presence.BROKEN, "host-3", Presence.UNKNOWN));
    time.runFor(Duration.ofSeconds(70));
    assertThat(reported).contains("host-1", "host-2");
    time.runFor(Duration.ofMinutes(9));
    assertThat(reported).isEqualTo(faults.keySet());
  }

  @Test
  void aProvenPartIsNotReadUntilItsProofEnds() {
    watchNetwork(ACCOUNT, "gateway-1");
    time.runFor(Duration.ofHours(1));
    assertThat(described).containsOnly("table-1");
    faults.put("gateway-1", Presence.GONE);
    time.runFor(TURN);
    assertThat(reported).containsExactly("gateway-1");
  }

  @Test
  void aMissingProofCausesAReadAndNoReport() {
    watchNetwork(ACCOUNT, "gateway-1");
    tablesFail = true;
    time.runFor(TURN);
    assertThat(described).contains("gateway-1");
    assertThat(reported).isEmpty();
  }

  @Test
  void aProofCountsOnlyForItsIdentifierAndCredentials() {
    watchNetwork(ACCOUNT, "gateway-2");
    time.runFor(TURN);
    watchNetwork(new Account("here", "other"), "gateway-1");
    time.runFor(TURN);
    assertThat(described).contains("gateway-1", "gateway-2");
  }

  private void watchHosts() {
    for (int i = 0; i < 300; i++) {
      String id = "host-" + i;
      String owner = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString();
      observer.observe(CLUSTER, owner, Map.of("host", part(ACCOUNT, "host", owner, id)));
    }
    time.runFor(Duration.ofSeconds(61));
  }

  private void watchNetwork(Account ofGateway, String gateway) {
    observer.observe(
        CLUSTER,
        "owner",
        Map.of(
            "table",
            part(ACCOUNT, "table", "owner", "table-1"),
            "gateway",
            part(ofGateway, "gateway", "owner", gateway)));
  }

  private static PartWatchRequest part(Account account, String kind, String owner, String id) {
    Map<String, String> inputs = kind.equals("table") ? Map.of("gateway", "gateway-1") : Map.of();
    return new PartWatchRequest(
        account, kind, owner, kind, id, PartPhase.READY, Map.of(), "{}", inputs, 0);
  }

  private final class Driver implements PartDriver {
    private final String kind;

    Driver(String kind) {
      this.kind = kind;
    }

    @Override
    public String kind() {
      return kind;
    }

    @Override
    public int intervalsPerObservation() {
      return kind.equals("host") ? 1 : 10;
    }

    @Override
    public boolean isProvenByOthers() {
      return kind.equals("gateway");
    }

    @Override
    public boolean showsFaults(PartWatchRequest part) {
      return kind.equals("host");
    }

    @Override
    public Uni<List<Sighting>> observeFaults(Account account, List<PartWatchRequest> parts) {
      return observe(
          account,
          parts.stream()
              .filter(part -> faults.getOrDefault(part.id(), Presence.UNKNOWN) != Presence.UNKNOWN)
              .toList());
    }

    @Override
    public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
      if (tablesFail && kind.equals("table")) {
        throw new IllegalStateException("no answer");
      }
      return Uni.createFrom().item(parts.stream().map(this::describe).toList());
    }

    private Sighting describe(PartWatchRequest part) {
      described.add(part.id());
      Set<String> proven = new HashSet<>(part.inputs().values());
      proven.removeAll(faults.keySet());
      return Sighting.of(part.id(), faults.getOrDefault(part.id(), Presence.READY), Map.of())
          .proving(proven);
    }

    @Override
    public Uni<Optional<String>> find(PartTry attempt) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Uni<String> create(PartTry attempt) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Uni<PartOutcome> configure(PartTry attempt, String id) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Uni<PartOutcome> delete(PartTry attempt, String id) {
      throw new UnsupportedOperationException();
    }
  }
}
