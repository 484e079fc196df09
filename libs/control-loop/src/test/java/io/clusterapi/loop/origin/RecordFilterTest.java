package io.clusterapi.loop.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.persistence.recovery.StoreCatalog.Store;
import io.clusterapi.model.recovery.DatabaseState;
import io.clusterapi.model.recovery.DatabaseState.Check;
import io.clusterapi.model.recovery.DatabaseState.Phase;
import io.clusterapi.model.recovery.DatabaseState.Start;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class RecordFilterTest {
  private static final Instant INSTALLED = Instant.parse("2027-01-04T09:00:00Z");
  private static final String LATER = "2027-01-04T10:00:00Z";

  private final List<Store> catalog = new ArrayList<>(List.of(new Store("a", "ours", INSTALLED)));
  private int looks;
  private final RecordFilter filter =
      new RecordFilter(
          "own",
          () -> {
            looks++;
            return Uni.createFrom().item(List.copyOf(catalog));
          },
          Clock.fixed(Instant.parse(LATER), ZoneOffset.UTC),
          new SimpleMeterRegistry());

  @Test
  void onlyAForeignRecordThatIsNewerThanTheStoreIsAConflict() {
    assertThat(accepts("a", "theirs", "1", "2027-01-04T08:00:00Z")).isFalse();
    assertThat(accepts("a", "theirs", "x", "no time")).isFalse();
    assertThat(filter.trouble()).isEmpty();

    assertThat(accepts("a", "theirs", "1", LATER)).isFalse();
    assertThat(filter.trouble()).isPresent();
    assertThat(looks).isOne();
  }

  @Test
  void recordsOfRelease07AndOfAServiceWithAnotherDatabaseAreAccepted() {
    assertThat(accepts("a", "ours", "1", LATER)).isTrue();
    assertThat(accepts("a", "", "1", LATER)).isTrue();
    assertThat(accepts("b", "elsewhere", "1", LATER)).isTrue();
    assertThat(filter.trouble()).isEmpty();
  }

  @Test
  void aServiceThatIsInstalledAgainStartsOverWithItsRevisions() {
    follow(Phase.None);
    assertThat(accepts("a", "ours", "100", LATER)).isTrue();
    catalog.set(0, new Store("a", "new", INSTALLED));

    assertThat(accepts("a", "new", "1", LATER)).isTrue();
  }

  @Test
  void recordsThatMayBelongToLostCommitsAreIgnored() {
    follow(Phase.Held);
    assertThat(accepts("a", "ours", "100", LATER)).isFalse();
    assertThat(accepts("", "", "", LATER)).as("a command that a user has sent").isTrue();

    follow(Phase.Rebuilding);
    assertThat(accepts("a", "ours", "99", LATER)).isFalse();
    assertThat(accepts("a", "", "99", LATER)).isFalse();
    assertThat(accepts("a", "ours", "100", LATER)).isTrue();
  }

  private void follow(Phase phase) {
    filter.follow(
        new DatabaseState(
            Check.Current, phase, "", new Start("id", 1), Map.of("a", new Start("ours", 100))));
  }

  private boolean accepts(String service, String store, String revision, String time) {
    ConsumerRecord<String, byte[]> record = new ConsumerRecord<>("topic", 0, 0, "key", null);
    Map.of(
            "ce_source",
            "/capi/" + service,
            "capi-store",
            store,
            "capi-revision",
            revision,
            "ce_time",
            time)
        .forEach((name, value) -> {
          if (!value.isEmpty()) {
            record.headers().add(name, value.getBytes(StandardCharsets.UTF_8));
          }
        });
    filter.learn(List.of(record)).await().indefinitely();
    return filter.accepts(record);
  }
}
