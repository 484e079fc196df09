package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.TestService;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The same entry is told the same, from memory and read back from the table. Pure. */
class RecordFactoryTest {
  private static final Kind SECRET = Kinds.of(Secret.class);
  private static final String UID = "0a1b";

  private final EventCodec codec = new EventCodec();
  private final RecordFactory factory =
      new RecordFactory(new TestService(SECRET.owner(), List.of(), List.of()), codec);

  /** Found by killing controlplane-svc: the seal puts {@code data} behind {@code type}. */
  @Test
  void aSecretReadBackWithItsFieldsInAnotherOrderIsToldTheSame() {
    assertThat(
            digest("{\"metadata\":{\"uid\":\"0a1b\"},\"type\":\"t\",\"data\":{\"b\":1,\"a\":2}}"))
        .isEqualTo(
            digest("{\"metadata\":{\"uid\":\"0a1b\"},\"data\":{\"a\":2,\"b\":1},\"type\":\"t\"}"));
  }

  @Test
  void otherContentsAreToldOtherwiseAndOtherMetadataIsNot() {
    String digest = digest("{\"metadata\":{\"uid\":\"0a1b\"},\"data\":{\"a\":2}}");
    assertThat(digest("{\"metadata\":{\"uid\":\"0a1b\"},\"data\":{\"a\":3}}")).isNotEqualTo(digest);
    assertThat(digest("{\"metadata\":{\"uid\":\"0a1b\"},\"stringData\":{\"a\":2}}"))
        .isNotEqualTo(digest);
    assertThat(digest("{\"metadata\":{\"labels\":{\"l\":\"1\"}},\"data\":{\"a\":2}}"))
        .isEqualTo(digest);
  }

  /** As after a crash: of the former object the table knows its cluster only. */
  @Test
  void whatJoinedAClusterIsTakenBackUnderItsOldKeyThoughTheFormerObjectIsUnknown() {
    List<Outgoing> records = factory.records(entry("{\"metadata\":{\"uid\":\"0a1b\"}}", ""));
    assertThat(records)
        .extracting(Outgoing::key)
        .containsExactly(
            new RecordKey("default", "", "Secret", "s").toString(),
            new RecordKey("default", "c", "Secret", "s").toString());
    assertThat(records.get(0).value()).isNull();
    assertThat(records.get(1).value()).isNotNull();
    assertThat(records).extracting(Outgoing::revision).containsOnly(7L);
  }

  @Test
  void theKindOfInfrastructureAnObjectRefersToIsToldBesideItsState() {
    assertThat(
            factory.records(
                entry("{\"spec\":{\"infrastructureRef\":{\"kind\":\"AWSCluster\"}}}", "")))
        .extracting(Outgoing::infrastructure)
        .containsOnly(Optional.of("AWSCluster"));
    String controlPlane =
        """
        {"spec":{"machineTemplate":{"spec":{"infrastructureRef":{"kind":"AWSMachineTemplate"}}}}}
        """;
    assertThat(factory.records(entry(controlPlane, "")))
        .extracting(Outgoing::infrastructure)
        .containsOnly(Optional.of("AWSMachine"));
    assertThat(factory.records(entry("{\"spec\":{}}", null)))
        .extracting(Outgoing::infrastructure)
        .containsExactly(Optional.empty());
  }

  /** Others may know nothing of it any more when they hear of its end. */
  @Test
  void theEndOfAnObjectSaysWhoItWas() {
    String object = "{\"metadata\":{\"uid\":\"0a1b\"}}";
    assertThat(factory.records(entry(JournalEntry.Change.DELETED, object, null)))
        .extracting(Outgoing::deletedUid)
        .containsExactly(Optional.of(UID));
    assertThat(factory.records(entry(object, "")))
        .as("it joined a cluster")
        .extracting(Outgoing::deletedUid)
        .containsOnly(Optional.empty());
  }

  @Test
  void aStoredConditionIsPublishedWithoutTheValueThatItQuotes() {
    Published.Mapping<Cluster> conditions =
        (cluster, meta, _) ->
            WorkloadObserved.newBuilder()
                .setMeta(meta)
                .setMessage(
                    Metas.conditions(cluster.getStatus().conditions).getFirst().getMessage())
                .build();
    ObjectNode cluster =
        tree(
            """
            {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster",
             "status":{"conditions":[{"type":"A","message":"a: Invalid value: 4711: must be text"}]}}
            """);
    JournalEntry entry =
        new JournalEntry(
            7,
            JournalEntry.Change.MODIFIED,
            new StoredResource(Kinds.of(Cluster.class), UID, "default", "c", "c", 7, cluster),
            null,
            null,
            "",
            new RecordKey("default", "c", "Cluster", "c"),
            null,
            "",
            List.of(),
            JournalEntry.DESIRED,
            Instant.EPOCH);
    Published<Cluster> row =
        new Published<>(Cluster.class, Topics.WORKLOAD_OBSERVED, conditions, null, null);

    byte[] value = new RecordFactory(publishing(row), codec).records(entry).getFirst().value();

    assertThat(((WorkloadObserved) codec.decode(value)).getMessage())
        .isEqualTo("a: Invalid value: [hidden]: must be text");
  }

  @Test
  void aRepeatedDeletionEqualsTheOriginalAndNeverEndsALiveObject() {
    String object = "{\"metadata\":{}}";
    List<JournalEntry> live = List.of(entry(object, null));

    assertThat(factory.repeatRemoval(removal(UID), List.of()))
        .isEqualTo(factory.records(entry(JournalEntry.Change.DELETED, object, null)));
    assertThat(factory.repeatRemoval(removal("predecessor"), live))
        .extracting(record -> record.value() == null)
        .containsExactly(true, false);
    assertThat(factory.repeatRemoval(removal(UID), live)).as("it was restored").isEmpty();
    assertThat(factory.repeatRemoval(removal(""), live)).as("it has moved back").isEmpty();
  }

  private static JournalEntry removal(String uid) {
    return new JournalEntry(
        7,
        JournalEntry.Change.RETRACTED,
        null,
        null,
        null,
        "",
        new RecordKey("default", "c", "Secret", "s"),
        null,
        uid,
        List.of(),
        0,
        Instant.EPOCH);
  }

  private static ServiceDefinition publishing(Published<?> row) {
    return new ServiceDefinition() {
      @Override
      public String name() {
        return "test-svc";
      }

      @Override
      public Owner owner() {
        return Owner.CLUSTER;
      }

      @Override
      public List<Controller<?>> controllers() {
        return List.of();
      }

      @Override
      public List<Published<?>> published() {
        return List.of(row);
      }

      @Override
      public Set<Topic> subscriptions() {
        return Set.of();
      }
    };
  }

  private String digest(String object) {
    List<Outgoing> records = factory.records(entry(object, null));
    assertThat(records).hasSize(1);
    return ((ResourceChanged) codec.decode(records.getFirst().value())).getDigest();
  }

  private static JournalEntry entry(String object, String formerCluster) {
    return entry(JournalEntry.Change.MODIFIED, object, formerCluster);
  }

  private static JournalEntry entry(
      JournalEntry.Change change, String object, String formerCluster) {
    return new JournalEntry(
        7,
        change,
        new StoredResource(SECRET, UID, "default", "s", "c", 7, tree(object)),
        null,
        formerCluster,
        "",
        new RecordKey("default", "c", "Secret", "s"),
        null,
        "",
        List.of(),
        JournalEntry.DESIRED,
        Instant.EPOCH);
  }

  private static ObjectNode tree(String json) {
    try {
      return (ObjectNode) Mapper.json().readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
