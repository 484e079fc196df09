package io.clusterapi.clusterctl.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.FakeApi;
import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.model.order.Orders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlaneRestoreTest {
  private static final String PASSPHRASE = "correct horse battery";
  private static final Owner AWS = Owner.provider("aws");
  private static final ClusterName WEB = new ClusterName("team", "web");
  private static final DeletedObject DELETED =
      new DeletedObject("team", "web", "Machine", "old", "uid", 7, Instant.EPOCH);

  @TempDir private static Path folder;
  private static FakePlane source;
  private static PlaneRestore backup;

  private final List<ObjectNode> declared = new ArrayList<>();
  private final List<String> printed = new ArrayList<>();
  private FakePlane target;
  private int changesLeft = -1;

  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Once, since deriving the key takes a second. */
  @BeforeAll
  static void backUp() {
    source =
        new FakePlane(
                "old",
                () -> {
                  throw new AssertionError("a backup changes nothing");
                })
            .put("Namespace", "//team", "{'metadata':{'labels':{'a':'b'},'annotations':{'c':'d'}}}")
            .put("AWSClusterRoleIdentity", "//unused", "{}")
            .put("Cluster", "team/web/web", "{}")
            .put("AWSMachine", "team/web/web-0", "{}")
            .put("EtcdSnapshot", "team/former/kept", "{}")
            .put("SnapshotStore", "team//store", "{}")
            .put("Secret", "team/web/web-ca", "{'data':'the key of the authority'}");
    source.services.get(Owner.MACHINE).backups().deleted.add(DELETED);
    PlaneBackup.write(source.plane(), file(), PASSPHRASE, Instant.EPOCH);
    backup = new PlaneRestore(file(), PASSPHRASE, _ -> {});
  }

  @BeforeEach
  void emptyTarget() {
    target =
        new FakePlane(
            "new",
            () -> {
              if (changesLeft-- == 0) {
                throw new Killed();
              }
            });
    providerFinds();
  }

  @Test
  void everythingReturnsAndAClusterThatEqualsTheCloudIsNotHeld() {
    cloudHas(host("web", "mark", "I-1"));
    restore();

    assertThat(target.items()).isEqualTo(source.items());
    assertThat(declared).singleElement().asString().contains("\"a\":\"b\"", "\"c\":\"d\"");
    assertThat(provider().collected).containsExactly(DELETED);
    assertThat(held().report()).isFalse();
    assertThat(source.services.get(Owner.CLUSTER).backups().momentOpen).isFalse();
  }

  @Test
  void afterAKillAtAnyStepNoServiceActsOnADifferingClusterAndTheNextRunEnds() {
    for (int step = 0; ; step++) {
      emptyTarget();
      cloudHas(host("web", "other", "i-2"));
      changesLeft = step;
      try {
        restore();
        assertThat(step).isGreaterThan(20);
        return;
      } catch (Killed _) {
        assertThat(target.services.values())
            .allMatch(service ->
                service.state("").move() != null
                    || service.list("team").isEmpty()
                    || !service.backups().held().isEmpty());
      }
      restore();
      assertThat(target.items()).isEqualTo(source.items());
      assertThat(target.standsStill()).isFalse();
      assertThat(target.services.values())
          .allMatch(service -> service.backups().held().size() == 1);
    }
  }

  @Test
  void afterAKillAtAnyStepOfAnAdoptionNoServiceActsOnHalfOfItAndTheNextRunEnds() {
    for (int step = 0; ; step++) {
      emptyTarget();
      cloudHas(younger("team", "i-2"));
      restore();
      assertThat(held().report()).as("held without proof").isTrue();
      Set<String> stored = adoptAll();
      changesLeft = step;
      try {
        restore();
        assertThat(step).isGreaterThan(15);
        return;
      } catch (Killed _) {
        assertThat(target.services.values())
            .allMatch(service -> stored.size() == 3 || !service.backups().held().isEmpty());
        if (!stored.isEmpty()) {
          assertThatThrownBy(() -> held().release(List.of(WEB), true))
              .hasMessageContaining("has not finished");
        }
      }
      restore();
      assertThat(stored).hasSize(3);
      assertThat(target.standsStill()).isFalse();
      assertThat(target.services.values()).allMatch(service -> service.backups().held().isEmpty());
    }
  }

  @Test
  void aHostGoesOnlyToTheOneClusterThatItsMarksCanMeanWhateverTheNodesSay() {
    cloudHas(younger("third", "i-2"), younger("*", "/both/vm"), younger("*", "/theirs/vm"));
    restore();
    target.put("Cluster", "other/web/web", "{}").put("AWSMachine", "other/web/web-0", "{}");
    providerKnows("team/web", "mark", "/both");
    providerKnows("other/web", "their mark", "/both", "/theirs");

    PlaneComparison comparison = PlaneComparison.of(target.plane(), _ -> true, printed::add);

    assertThat(comparison.findHosts(WEB).orElseThrow().younger()).isEmpty();
    assertThat(comparison.findHosts(ClusterName.parse("other/web")).orElseThrow().younger())
        .extracting(Marked::id)
        .containsExactly("/theirs/vm");
  }

  @Test
  void newHostsHoldTheirClusterAndNewClustersTheirName() {
    cloudHas(
        host("web", "other", "i-2"),
        host("web", "mark", "i-11"),
        host("shop", "third", "i-3"),
        host("elsewhere/web", "fourth", "i-4"));
    restore();

    assertThat(held().report()).isTrue();
    assertThat(printed)
        .startsWith(
            "Held: elsewhere/web (only in the cloud)",
            "  made: aws i-4",
            "Held: shop (only in the cloud)",
            "  made: aws i-3",
            "Held: team/web",
            "  made: aws i-2",
            "  made: aws i-11")
        .anyMatch(line -> line.contains("run the same restore command again"))
        .anyMatch(line -> line.contains("may belong to another management plane"))
        .contains("  clusterctl restore --release elsewhere/web --force")
        .noneMatch(line -> line.contains("team/web --force"));
    assertThatThrownBy(() -> held().release(List.of(ClusterName.parse("shop")), false))
        .hasMessageContaining("may belong to another management plane");
  }

  @Test
  void theUsersSecretsThatTheNewHostLacksAreNamed() {
    FakePlane old =
        new FakePlane("old", () -> {})
            .put("Secret", "team//s3", "{}")
            .put("Secret", "team//present", "{}")
            .put(
                "Secret",
                "team//generated",
                "{'metadata':{'ownerReferences':[{'kind':'Cluster'}]}}");
    Path file = folder.resolve("secrets.capi");
    PlaneBackup.write(old.plane(), file, PASSPHRASE, Instant.EPOCH);
    try (FakeApi host = new FakeApi()) {
      host.put(CommandTest.object("v1", "Secret", "present"));
      target.host = ApiClient.of(host.kubeconfig(folder));

      new PlaneRestore(file, PASSPHRASE, printed::add).restore(target.plane(), declared::add);
    }

    assertThat(printed)
        .filteredOn(line -> line.startsWith("  Secret "))
        .containsExactly("  Secret team/s3");
  }

  @Test
  void aReleaseWaitsForUnknownHostsButNotForLostOnes() {
    providerFinds(new Difference(Difference.Type.GONE, "i-1"));
    cloudHas(host("web", "other", "i-2"));
    restore();

    assertThatThrownBy(() -> held().release(List.of(WEB), false))
        .hasMessageContaining("made: aws i-2");
    cloudHas();
    changesLeft = 2;
    assertThatThrownBy(() -> held().release(List.of(WEB), false)).isInstanceOf(Killed.class);
    held().release(List.of(WEB), false);
    restore();

    assertThat(target.services.values()).allMatch(service -> service.backups().held().isEmpty());
    assertThatThrownBy(() -> held().release(List.of(WEB), true))
        .hasMessage("team/web is not held.");
  }

  @Test
  void theStatusComparesAfreshAndReadsTheHoldsOfEveryService() {
    providerFinds(new Difference(Difference.Type.GONE, "i-1"));
    restore();
    providerFinds();
    target.services.get(Owner.CLUSTER).backups().resumeAll(List.of(WEB));

    assertThat(held().report()).isTrue();
    assertThat(printed).startsWith("Held: team/web", "  no differences remain");
  }

  @Test
  void aReleaseAppliesTheTopologyBeforeItComparesAndListsWhatItDeletes() {
    providerFinds(new Difference(Difference.Type.PENDING, "would delete Machine wanted"));
    restore();
    target
        .put("Cluster", "team/web/web", "{'spec':{'topology':{}}}")
        .put("Machine", "team/web/leaving", "{'metadata':{'deletionTimestamp':'then'}}");
    target.services.get(Owner.CLUSTER).backups().topology =
        () -> {
          providerFinds(new Difference(Difference.Type.PENDING, "would delete Machine surplus"));
          return List.of();
        };

    held().release(List.of(WEB), true);

    assertThat(printed)
        .containsExactly(
            "Releasing the hold on team/web deletes or replaces these Machines:",
            "  Machine leaving is being deleted",
            "  would delete Machine surplus",
            "Released team/web.");
  }

  @Test
  void aTopologyThatCannotBeAppliedStopsOnlyAReleaseThatDeletesMachines() {
    providerFinds(new Difference(Difference.Type.PENDING, "would delete Machine web-1"));
    restore();
    target.put("Cluster", "team/web/web", "{'spec':{'topology':{}}}");
    target.services.get(Owner.CLUSTER).backups().topology =
        () -> List.of(new Difference(Difference.Type.UNCHECKED, "the class is missing"));

    assertThatThrownBy(() -> held().release(List.of(WEB), false))
        .hasMessageContainingAll("the class is missing", "would delete Machine web-1");
    assertThat(target.services.values()).allMatch(one -> one.backups().held().size() == 1);

    providerFinds();
    held().release(List.of(WEB), false);
    assertThat(held().report()).isFalse();
  }

  @Test
  void notEvenAForcedReleaseInitializesAControlPlaneBesideUnknownInstances() {
    cloudHas(younger("team", "i-2"));
    restore();
    target.put(
        "Cluster",
        "team/web/web",
        "{'metadata':{'finalizers':['f']},'spec':{'controlPlaneRef':{'kind':'KubeadmControlPlane'}}}");
    assertThatThrownBy(() -> held().release(List.of(WEB), true))
        .hasMessageContainingAll("kubeadm init again", "i-2");

    target.put(
        "Machine",
        "team/web/web-0",
        "{'metadata':{'labels':{'cluster.x-k8s.io/control-plane':''}},"
            + "'spec':{'infrastructureRef':{'kind':'AWSMachine','name':'web-0'}}}");
    held().release(List.of(WEB), true);
    assertThat(held().report()).isFalse();
  }

  @Test
  void aCloudThatNoStoredClusterUsesIsNamedAsUnsearched() {
    PlaneComparison.run(target.plane(), _ -> true, printed::add);

    assertThat(printed).singleElement().asString().contains("did not search aws");
  }

  @Test
  void aCloudThatDoesNotAnswerHoldsItsClusters() {
    provider().cloud = new CloudSearch(List.of(), "wrong credentials");
    restore();

    assertThatThrownBy(() -> held().release(List.of(WEB), false))
        .hasMessageContaining("wrong credentials");
    held().release(List.of(WEB), true);
    assertThat(held().report()).isFalse();
  }

  @Test
  void oldIntentsAndClustersThatNobodyObservesAreDifferences() {
    target
        .put("DeletionRequest", "team/a/a", "{}")
        .put("EtcdRestore", "team/b/b", "{}")
        .put("Machine", "team/c/c", "{}")
        .put("MachineHealthCheck", "team/c/c", "{}")
        .put("Cluster", "team/d/d", "{}")
        .put("EtcdRestore", "team/done/done", "{'status':{'finishedAt':'then'}}")
        .put("CredentialRotation", "team/e/e", "{'status':{'phase':'Switch'}}")
        .put(
            "CredentialRotation",
            "team/rests/r",
            "{'status':{'phase':'Trust','conditions':[{'type':'Ready','status':'True'}]}}")
        .put("AccessGrant", "team/asked/g", "{}")
        .put("Machine", "team/unchecked/m", "{}");

    assertThat(PlaneComparison.run(target.plane(), _ -> true, printed::add).keySet())
        .extracting(ClusterName::name)
        .containsExactly("a", "b", "c", "d", "e");
  }

  @Test
  void aReleaseWaitsUntilADeletionRequestIsCalledOff() {
    providerFinds(new Difference(Difference.Type.GONE, "i-1"));
    restore();
    target.put("DeletionRequest", "team/web/web", "{}");
    assertThatThrownBy(() -> held().release(List.of(WEB), false))
        .hasMessageContaining("requested: DeletionRequest team/web");

    target.put("DeletionRequest", "team/web/web", "{'metadata':{'deletionTimestamp':'then'}}");
    held().release(List.of(WEB), false);
    assertThat(held().report()).isFalse();
  }

  @Test
  void aBackupWithARunningEtcdRestoreReturnsWithThatClusterHeld() {
    Path file = folder.resolve("during");
    FakePlane busy =
        new FakePlane("busy", () -> {}).put("EtcdRestore", "team/web/r", "{'kind':'EtcdRestore'}");
    PlaneBackup.write(busy.plane(), file, PASSPHRASE, Instant.EPOCH);

    new PlaneRestore(file, PASSPHRASE, printed::add).restore(target.plane(), declared::add);

    assertThat(provider().held())
        .singleElement()
        .asString()
        .contains("requested: EtcdRestore team/r");
    assertThat(target.items())
        .as("also after --force")
        .allMatch(one -> Orders.isHeld(one.content()));
  }

  @Test
  void aBackupOfSeveralBatchesReturnsEachContentToItsObject() {
    FakePlane large = new FakePlane("large", () -> {});
    for (int i = 0; i < 1_100; i++) {
      large.put("Secret", "team//s" + i, "{'data':" + i + "}");
      large.put(i % 2 == 0 ? "Machine" : "AWSMachine", "team/web/m" + i, "{'spec':" + i + "}");
    }
    Path file = folder.resolve("large");
    PlaneBackup.write(large.plane(), file, PASSPHRASE, Instant.EPOCH);

    Archive archive = Archive.openFile(file, PASSPHRASE);
    List<MoveEntry> entries = archive.plan().all();
    assertThat(archive.read(entries).stream().map(MoveItem::entry).toList())
        .hasSize(2_200)
        .isEqualTo(entries);
  }

  @Test
  void anUnfitTargetIsRefusedBeforeAnyChange() {
    changesLeft = 0;
    provider().hasRecords = true;
    assertThatThrownBy(this::restore)
        .hasMessageContaining("The Kafka topics of https://new are not empty");
    target.services.remove(AWS);
    assertThatThrownBy(this::restore).hasMessageContaining("does not run provider-aws");
    target.put("Cluster", "other/x/x", "{}");
    assertThatThrownBy(this::restore).hasMessageContaining("not empty: it has Cluster other/x");
    assertThat(declared).isEmpty();
  }

  @Test
  void theFileIsSecretNeverReplacedAndRefusedWhenItIsDamaged() throws IOException {
    byte[] bytes = Files.readAllBytes(file());
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    assertThat(text).doesNotContain("authority", "web-ca");
    assertThatThrownBy(() -> PlaneBackup.write(source.plane(), file(), PASSPHRASE, Instant.EPOCH))
        .hasMessageContaining("never overwrites");
    assertThatThrownBy(() -> new PlaneRestore(file(), "another passphrase", printed::add))
        .hasMessageContaining("does not decrypt");

    // A byte of the last part.
    bytes[text.lastIndexOf("PK\3\4") + 100] ^= 1;
    for (byte[] damaged : List.of(bytes, Arrays.copyOf(bytes, bytes.length / 2))) {
      Path copy = Files.write(folder.resolve("damaged"), damaged);
      assertThatThrownBy(() -> new PlaneRestore(copy, PASSPHRASE, printed::add))
          .hasMessageContaining("unreadable, damaged");
    }
  }

  private static Path file() {
    return folder.resolve("plane.capi");
  }

  private void restore() {
    backup.restore(target.plane(), declared::add);
  }

  private HeldClusters held() {
    return new HeldClusters(target.plane(), printed::add);
  }

  private FakeBackups provider() {
    return target.services.get(AWS).backups();
  }

  private void providerFinds(Difference... differences) {
    provider()
        .comparisons
        .put(
            "team/web",
            new ClusterComparison(
                List.of(differences),
                List.of(new CloudAccount("eu", "default")),
                Map.of("mark", List.of("aws:///zone/i-1")),
                List.of(),
                List.of()));
  }

  private void cloudHas(Marked... hosts) {
    provider().cloud = new CloudSearch(List.of(hosts), "");
  }

  private static Marked host(String cluster, String mark, String id) {
    return new Marked(ClusterName.parse(cluster), mark, id, id, null);
  }

  private static Marked younger(String namespace, String id) {
    return new Marked(
        ClusterName.parse("web"), id, id, id, new CloudSearch.Host(namespace, "web-1", id, ""));
  }

  private void providerKnows(String cluster, String mark, String... ids) {
    provider()
        .comparisons
        .put(
            cluster,
            new ClusterComparison(
                List.of(),
                List.of(new CloudAccount("eu", "default")),
                Map.of(mark, List.of(ids)),
                List.of(),
                List.of()));
  }

  /** Lets each service accept host i-2. Returns those that have stored it. */
  private Set<String> adoptAll() {
    Set<String> stored = new HashSet<>();
    YoungerHost.Node node = new YoungerHost.Node("node", "i-2", "v1.35.3", false, true, "");
    target.services.forEach((owner, service) -> {
      service.backups().examination = adoption -> adoption.examine(host -> host.with(node));
      service.backups().onAdoption =
          _ -> {
            stored.add(owner.id());
            if (owner.equals(AWS)) {
              providerKnows("team/web", "i-2", "i-2");
            }
          };
    });
    return stored;
  }
}
