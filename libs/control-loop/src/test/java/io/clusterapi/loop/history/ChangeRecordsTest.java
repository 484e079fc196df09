package io.clusterapi.loop.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ChangeType;
import io.clusterapi.events.ObjectChanged;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.JournalEntry.Act;
import io.clusterapi.loop.persistence.JournalEntry.Change;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.RecordKey;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeRecordsTest {
  private static final String WITH_SECRETS =
      """
      {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta2","kind":"KubeadmControlPlane",
       "metadata":{"name":"cp","managedFields":[{"manager":"SECRET"}],"labels":{"team":"a"},
        "annotations":{"kubectl.kubernetes.io/last-applied-configuration":"SECRET",
         "kapp.k14s.io/original":"SECRET","evilcluster.x-k8s.io/a":"SECRET",
         "controlplane.cluster.x-k8s.io/kubeadm-cluster-configuration":"{\\"a\\":\\"SECRET\\"}",
         "cluster.x-k8s.io/paused":"true"}},
       "spec":{"replicas":3,"version":"v1.35.3","fieldOfTomorrow":"SECRET",
        "image":"https://me:SECRET@example.com/image","protectedSettings":{"SECRET":7,"name":"SECRET"},
        "machineTemplate":{"metadata":{"annotations":{"note":"SECRET"}}},
        "variables":[{"name":"pin","value":4711}],
        "kubeadmConfigSpec":{"files":[{"path":"/etc/a","content":"SECRET"}],
         "users":[{"name":"ops","passwd":"SECRET"}],"preKubeadmCommands":["login SECRET"],
         "joinConfiguration":{"discovery":{"bootstrapToken":{"token":"SECRET"}}},
         "clusterConfiguration":{"apiServer":{"extraArgs":[{"name":"token","value":"SECRET"}]}}}},
       "status":{"bastion":{"userData":"SECRET"},"conditions":[{"type":"Ready","message":"fine"}]}}
      """;

  private final ChangeRecords records = new ChangeRecords("test-svc");

  @Test
  void aRecordKeepsNamesAndNumbersAndHidesAllOtherText() {
    String text = only(entry(Change.ADDED, resource("c", WITH_SECRETS), null)).getObject();

    assertThat(text).doesNotContain("SECRET", "4711", "last-applied");
    JsonNode object = parse(text);
    assertThat(object.at("/spec/replicas").asInt()).isEqualTo(3);
    assertThat(object.at("/spec/version").asText()).isEqualTo("v1.35.3");
    assertThat(object.at("/spec/kubeadmConfigSpec/files/0").toString())
        .isEqualTo("{\"path\":\"/etc/a\",\"content\":\"(hidden)\"}");
    assertThat(object.at("/metadata/labels/team").asText()).isEqualTo("a");
    assertThat(object.at("/metadata/annotations/cluster.x-k8s.io~1paused").asText())
        .isEqualTo("true");
    assertThat(object.at("/status/conditions/0/message").asText()).isEqualTo("fine");
  }

  @Test
  void aConditionAndANoteOfAnOlderReleaseLoseTheValueThatTheyQuote() {
    String stored = "variables[pin].value: Invalid value: 4711: must be a string";
    StoredResource resource = resource("c", WITH_SECRETS.replace("fine", stored));

    ObjectChanged record = only(entry(Change.ADDED, resource, null, new Act("Failed", stored)));

    String shown = "variables[pin].value: Invalid value: [hidden]: must be a string";
    assertThat(parse(record.getObject()).at("/status/conditions/0/message").asText())
        .isEqualTo(shown);
    assertThat(record.getActs().getFirst().getMessage()).isEqualTo(shown);
  }

  @Test
  void aRecordNamesTheHiddenValuesThatChanged() {
    String changed =
        WITH_SECRETS
            .replace("\"content\":\"SECRET", "\"content\":\"OTHER")
            .replace("4711", "4712")
            .replace("\"replicas\":3", "\"replicas\":5");

    ObjectChanged record =
        only(entry(Change.MODIFIED, resource("c", changed), resource("c", WITH_SECRETS)));

    assertThat(record.getHiddenChanges())
        .containsExactly("spec.variables[pin].value", "spec.kubeadmConfigSpec.files[0].content");
  }

  @Test
  void secretsConfigMapsAndObjectsWithoutAClusterHaveNoHistory() {
    for (StoredResource resource :
        List.of(
            resource("c", "{\"apiVersion\":\"v1\",\"kind\":\"Secret\"}"),
            resource("c", "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\"}"),
            resource("", WITH_SECRETS))) {
      assertThat(records.of(entry(Change.ADDED, resource, null))).isEmpty();
      assertThat(records.ofExisting(resource, Instant.EPOCH)).isEmpty();
    }
  }

  @Test
  void aFieldManagerCannotForgeTheUser() {
    Act act = new Act("Updated", "Reworded", "", new Note.Author("eve", "by root with kubectl"));
    JournalEntry entry = entry(Change.MODIFIED, resource("c", WITH_SECRETS), null, act);

    assertThat(ChangeRecords.isRequest(entry)).isTrue();
    assertThat(only(entry).getUser()).isEqualTo("eve");
  }

  @Test
  void onlyTheRowsOfOlderReleasesAreReadFromTheirMessages() throws JsonProcessingException {
    String row = "{\"reason\":\"Updated\",\"message\":\"%s\"}";
    String request = "by eve with x with by root with kubectl";

    assertThat(Mapper.json().readValue(row.formatted(request), Act.class).author())
        .isEqualTo(new Note.Author("eve", "x with by root with kubectl"));
    assertThat(
            Mapper.json().readValue(row.formatted("Ready: False -> True"), Act.class).condition())
        .isEqualTo("Ready");
    for (Act act :
        List.of(
            new Act("Updated", request),
            new Act("Updated", "Reworded", "Ready", new Note.Author("a with b", "c")))) {
      assertThat(Mapper.json().readValue(Mapper.json().writeValueAsString(act), Act.class))
          .isEqualTo(act);
    }
  }

  @Test
  void aMoveIsNeitherADeletionNorACreation() {
    StoredResource resource = resource("c", WITH_SECRETS);

    assertThat(only(entry(Change.DELETED, resource, null, new Act("MovedAway", ""))).getType())
        .isEqualTo(ChangeType.LEFT);
    assertThat(only(entry(Change.ADDED, resource, null, new Act("MovedIn", ""))).getType())
        .isEqualTo(ChangeType.FOUND);
  }

  @Test
  void anObjectThatJoinsAnotherClusterLeavesItsFormerOne() {
    assertThat(
            records.of(
                entry(Change.MODIFIED, resource("b", WITH_SECRETS), resource("a", WITH_SECRETS))))
        .extracting(record -> record.key().cluster(), record -> record.change().getType())
        .containsExactly(tuple("b", ChangeType.CHANGED), tuple("a", ChangeType.LEFT));
  }

  @Test
  void theDeletionOfANamespaceIsPublished() {
    StoredResource namespace = resource("", "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\"}");

    assertThat(only(entry(Change.DELETED, namespace, null)).getNamespace()).isEqualTo("cp");
    assertThat(records.of(entry(Change.DELETED, namespace, null, new Act("MovedAway", ""))))
        .isEmpty();
  }

  @Test
  void aHugeObjectLosesItsSpec() {
    String huge = WITH_SECRETS.replace("v1.35.3", "v".repeat(ChangeRecords.MAX_OBJECT_BYTES));

    JsonNode object = parse(only(entry(Change.ADDED, resource("c", huge), null)).getObject());

    assertThat(object.has("spec")).isFalse();
    assertThat(object.has("status")).isTrue();
  }

  private ObjectChanged only(JournalEntry entry) {
    List<ChangeRecords.Keyed> made = records.of(entry);
    assertThat(made).hasSize(1);
    return made.getFirst().change();
  }

  private static JournalEntry entry(
      Change change, StoredResource resource, StoredResource previous, Act... acts) {
    boolean joined = previous != null && !previous.cluster().equals(resource.cluster());
    return new JournalEntry(
        7,
        change,
        resource,
        previous,
        joined ? previous.cluster() : null,
        "",
        new RecordKey("team", resource.cluster(), resource.kind().kind(), resource.name()),
        null,
        "",
        List.of(acts),
        JournalEntry.DESIRED,
        Instant.EPOCH);
  }

  private static StoredResource resource(String cluster, String text) {
    ObjectNode object = parse(text);
    return new StoredResource(
        Kinds.findByApiVersion(object.path("apiVersion").asText(), object.path("kind").asText())
            .orElseThrow(),
        "uid",
        "team",
        "cp",
        cluster,
        7,
        object);
  }

  private static ObjectNode parse(String text) {
    try {
      return (ObjectNode) Mapper.json().readTree(text);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
