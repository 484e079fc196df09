package io.clusterapi.controlplane.planning.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.PlanningTable;
import io.clusterapi.controlplane.planning.certificates.CertificateReport;
import io.clusterapi.controlplane.planning.certificates.KubeconfigUpkeep;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.CertificateEnds;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.CredentialRotationSpec;
import io.clusterapi.model.operations.CredentialRotationStatus;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Order;
import io.clusterapi.model.order.Orders;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rotations with all planners. At each step, all hosts and our kubeconfig must trust each other.
 */
class RotationTest {
  private static final List<CertificatePurpose> PURPOSES = ClusterCertificates.needed(false);

  private final FakeCluster cluster = new FakeCluster(3);
  private final PlanningTable table = cluster.table;

  private final RotationWriter writer = new RotationWriter(cluster);
  private final Map<CertificatePurpose, List<Credentials>> known = writer.known;

  @BeforeEach
  void grow() {
    cluster.play();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void eachPhaseReplacesTheControlPlaneAndTheLastWaitsForTheUser(int seed) {
    create("r", _ -> {});
    play(seed);

    assertThat(describe("r")).isEqualTo("Switch Ready PhaseReached");
    assertThat(live(CertificatePurpose.CLUSTER_CA).isBundle()).isTrue();
    assertThat(countJoins()).isEqualTo(9);

    steer("r", "Retire");
    play(seed);

    assertThat(describe("r")).isEqualTo("Completed Ready Rotated");
    assertThat(countJoins()).isEqualTo(12);
    PURPOSES.forEach(purpose -> assertThat(live(purpose)).isEqualTo(known.get(purpose).get(1)));
    assertThat(cluster.done).containsOnlyOnce(Rotations.CHECK_TOKENS, Rotations.RESET_CLIENTS);
    assertThat(
            table
                .memory(cluster.controlPlane(), ControlPlaneMemory.class)
                .orElseThrow()
                .keys()
                .get("etcd")
                .known())
        .contains(original(CertificatePurpose.ETCD_CA).signerId());
    assertNothingIsLeftOf(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 6, 7, 9})
  void anUndoAtAnyMomentEndsWithTheOldCredentials(int joins) {
    create("r", _ -> {});
    cluster.play(
        joins,
        () -> {
          checkTrust();
          if (countJoins() == joins && rotation("r").getSpec().advanceTo == null) {
            steer("r", "Undo");
          }
        });
    play(joins);

    assertThat(describe("r")).isEqualTo("Undone Ready Undone");
    PURPOSES.forEach(purpose -> assertThat(live(purpose)).isEqualTo(original(purpose)));
    assertNothingIsLeftOf(1);
  }

  @Test
  void anOldNodeHoldsThePhaseAndIsNamed() {
    showWorker("lonely", 100);
    create("r", _ -> {});
    play(0);

    assertThat(describe("r")).isEqualTo("Trust Reconciling Trust");
    assertThat(progress("r").message())
        .contains("lonely", "delete each Node whose instance is gone");
    assertThat(Metadata.annotations(cluster.controlPlane()))
        .containsKey(CredentialRotation.WORKERS_AFTER);

    showWorker("new", 101);
    table.retract(NodeObserved.class, "Node", "lonely");
    play(0);
    assertThat(describe("r")).isEqualTo("Switch Reconciling Switch");
  }

  @Test
  void workersBecomeDueOnlyAfterTheSecondOfTheNewestNode() {
    Map<Set<String>, Long> joined = new HashMap<>();
    create("r", _ -> {});
    cluster.play(
        0,
        () ->
            showWorker(
                "young",
                joined.computeIfAbsent(
                    Set.copyOf(cluster.machines.keySet()), _ -> table.now.getEpochSecond())));

    String due = Metadata.annotations(cluster.controlPlane()).get(CredentialRotation.WORKERS_AFTER);
    assertThat(Instant.parse(due).getEpochSecond()).isGreaterThan(Collections.max(joined.values()));
  }

  @Test
  void etcdsAuthorityAloneLeavesWorkersAndKubeconfigAlone() {
    showWorker("worker", 100);
    create(
        "r",
        spec -> {
          spec.targets = List.of("EtcdCA");
          spec.advanceTo = "Retire";
        });
    play(0);

    assertThat(describe("r")).isEqualTo("Completed Ready Rotated");
    assertThat(cluster.done)
        .containsOnlyOnce(KubeconfigUpkeep.ISSUE)
        .doesNotContain(Rotations.PUBLISH);
    assertThat(live(CertificatePurpose.CLUSTER_CA))
        .isEqualTo(original(CertificatePurpose.CLUSTER_CA));
  }

  @Test
  void oldTokenSecretsHoldTheLastPhaseUntilTheUserWaivesThem() {
    cluster.stalled.add(Rotations.CHECK_TOKENS);
    create(
        "r",
        spec -> {
          spec.targets = List.of("ServiceAccountKey");
          spec.advanceTo = "Retire";
        });
    play(0);
    assertThat(describe("r")).isEqualTo("Switch Reconciling Switch");

    edit("r", spec -> spec.ignoreTokenSecrets = true);
    play(0);
    assertThat(describe("r")).isEqualTo("Completed Ready Rotated");
  }

  @Test
  void aSuppliedAuthorityIsRotatedOnlyToASuppliedOne() {
    table.update(new SecretBuilder(secret("c1-proxy")).withType("kubernetes.io/tls").build());
    create("generated", _ -> {});
    CredentialRotationSpec.Replacement mine = new CredentialRotationSpec.Replacement();
    mine.target = "FrontProxyCA";
    mine.secretName = "mine";
    create(
        "supplied",
        spec -> {
          spec.targets = List.of(mine.target);
          spec.replacements = List.of(mine);
          spec.advanceTo = "Retire";
        });
    play(0);
    assertThat(describe("generated")).isEqualTo("Refused Stalled ReplacementMissing");
    assertThat(describe("supplied")).isEqualTo("Checking Reconciling ReplacementUnusable");

    Credentials supplied = writer.generate(CertificatePurpose.FRONT_PROXY_CA);
    table.create(
        ClusterSecrets.withCredentials(
            new SecretBuilder().withMetadata(metadata("mine")).build(), supplied));
    play(0);

    assertThat(live(CertificatePurpose.FRONT_PROXY_CA)).isEqualTo(supplied);
    assertThat(secret("c1-proxy").getType()).isEqualTo("kubernetes.io/tls");
  }

  @Test
  void anotherWritersChangeStallsItUntilTheSecretIsDeleted() {
    create("r", spec -> spec.advanceTo = "Trust");
    play(0);
    table.update(
        ClusterSecrets.withCredentials(secret("c1-ca"), original(CertificatePurpose.CLUSTER_CA)));
    play(0);
    assertThat(describe("r")).isEqualTo("Trust Stalled SecretChanged");
    assertThat(countJoins()).isEqualTo(6);

    table.delete("Secret/c1-ca");
    play(0);
    assertThat(describe("r")).isEqualTo("Trust Ready PhaseReached");
    assertThat(live(CertificatePurpose.CLUSTER_CA).isBundle()).isTrue();
  }

  @Test
  void aSecondRotationWaitsAndARunningOneOutlivesItsDeletion() {
    create("a", spec -> spec.advanceTo = "Trust");
    table.settle();
    create("b", _ -> {});
    play(0);
    table.delete("CredentialRotation/a");
    play(0);

    assertThat(progress("b").message()).isEqualTo("Waiting for CredentialRotation a");
    assertThat(describe("a")).isEqualTo("Trust Ready PhaseReached");
  }

  @Test
  void aRefusedRotationStaysRefusedWhenTheCauseIsGone() {
    Secret generated = secret("c1-proxy");
    table.update(new SecretBuilder(generated).withType("kubernetes.io/tls").build());
    create("r", _ -> {});
    play(0);
    table.update(new SecretBuilder(secret("c1-proxy")).withType(generated.getType()).build());
    edit("r", spec -> spec.advanceTo = "Retire");
    play(0);

    assertRefused("r", "ReplacementMissing");
  }

  @Test
  void aRotationWaitsAMinuteForItsClustersRecordAndNeverHitsALaterCluster() {
    ClusterDesired desired = table.view(ClusterDesired.class).orElseThrow();
    table.retract(ClusterDesired.class, "Cluster", "c1");
    create("r", _ -> {});
    table.settle();
    assertThat(describe("r")).isEqualTo("Checking Reconciling ClusterNotFound");

    table.now = table.now.plus(Order.PATIENCE);
    table.settle();
    table.see("Cluster", "c1", desired);
    table.settle();
    assertRefused("r", "ClusterNotFound");
  }

  @Test
  void aRotationSparesAnotherClusterOfItsName() {
    create("r", spec -> spec.clusterUID = "earlier");
    play(0);

    assertRefused("r", "WrongCluster");
  }

  @Test
  void aRotationThatComesWithANewClusterIsRefused() {
    FakeCluster young = new FakeCluster(1);
    young.table.create(newRotation("r"));
    young.play();

    assertThat(
            Progress.of(young.table.all(CredentialRotation.class).getFirst().getStatus()).reason())
        .isEqualTo("ClusterNotReady");
  }

  @Test
  void aRotationThatGitCreatesAgainIsRefused() {
    Consumer<CredentialRotationSpec> manifest =
        spec -> {
          spec.targets = List.of("EtcdCA");
          spec.advanceTo = "Retire";
        };
    create("r", manifest);
    play(0);
    table.delete("CredentialRotation/r");
    table.settle();
    create("r", manifest);
    play(0);

    assertThat(describe("r")).isEqualTo("Refused Stalled AlreadyRotated");
    assertThat(countJoins()).isEqualTo(12);
  }

  @Test
  void aRotationThatTheLastReleaseLeftInCheckingDoesNotStart() {
    CredentialRotation armed = newRotation("r");
    armed.setStatus(new CredentialRotationStatus());
    armed.getStatus().phase = "Checking";
    table.create(armed);
    table.now = table.now.plus(Order.PATIENCE);
    play(0);

    assertRefused("r", "NotBound");
  }

  @Test
  void aHeldRotationBeginsOnlyAfterItsRelease() {
    CredentialRotation imported = newRotation("r");
    Metadata.setAnnotation(imported, Orders.HELD, "true");
    table.create(imported);
    play(0);
    table.now = table.now.plus(Order.PATIENCE);
    play(0);
    assertThat(describe("r")).isEqualTo("Checking Stalled Held");

    CredentialRotation released = Mapper.copy(rotation("r"), CredentialRotation.class);
    Metadata.setAnnotation(released, Orders.HELD, null);
    table.update(released);
    play(0);
    assertThat(describe("r")).isEqualTo("Switch Ready PhaseReached");
  }

  @Test
  void theControlPlaneTellsWhenItsCertificatesEnd() {
    assertThat(
            CertificateEnds.parse(
                Metadata.annotations(cluster.controlPlane()).get(CertificateEnds.ANNOTATION)))
        .containsOnlyKeys("ca", "etcd", "proxy", "kubeconfig")
        .containsEntry("ca", Instant.parse("2035-12-30T00:00:00Z"));
    assertThat(((CertificateReport) cluster.watchRequests().get(CertificateReport.WATCH)).ends())
        .containsKey("machines");
  }

  private void assertRefused(String name, String reason) {
    assertThat(describe(name)).isEqualTo("Refused Stalled " + reason);
    assertThat(progress(name).message()).contains("create another");
    assertThat(rotation(name).getStatus().finishedAt).isNotNull();
    assertThat(countJoins()).isEqualTo(3);
  }

  private void play(int seed) {
    cluster.play(seed, this::checkTrust);
  }

  private void checkTrust() {
    List<String> hosts =
        cluster.machines.values().stream()
            .filter(machine -> machine.joined)
            .map(machine -> ClusterSecrets.readValue(secret(machine.name())))
            .toList();
    for (CertificatePurpose purpose : PURPOSES) {
      List<String> parties = new ArrayList<>(hosts);
      if (purpose == CertificatePurpose.CLUSTER_CA) {
        String kubeconfig = ClusterSecrets.readValue(secret("c1-kubeconfig"));
        parties.add(
            new String(
                Base64.getDecoder()
                    .decode(kubeconfig.replaceAll("(?s).*authority-data: \"([^\"]*).*", "$1")),
                UTF_8));
      }
      List<List<Credentials>> trusted =
          parties.stream().map(party -> listTrusted(purpose, party)).toList();
      trusted.forEach(signer ->
          assertThat(trusted)
              .as("%s", purpose)
              .allMatch(other -> other.contains(signer.getFirst())));
    }
  }

  /** The credentials whose certificates a text has. The first is the signer. */
  private List<Credentials> listTrusted(CertificatePurpose purpose, String text) {
    ToIntFunction<Credentials> place =
        one -> {
          List<String> lines = one.certificate().lines().toList();
          return text.indexOf(lines.get(lines.size() - 3));
        };
    return known.get(purpose).stream()
        .filter(one -> place.applyAsInt(one) >= 0)
        .sorted(Comparator.comparingInt(place))
        .toList();
  }

  private void assertNothingIsLeftOf(int generation) {
    assertThat(table.objects().keySet()).noneMatch(id -> id.startsWith("Secret/rotation-"));
    assertThat(Metadata.annotations(cluster.controlPlane()))
        .doesNotContainKey(CredentialRotation.STEP);
    known.forEach((purpose, all) ->
        all.stream()
            .skip(generation)
            .limit(1)
            .forEach(dropped ->
                assertThat(cluster.machines.keySet())
                    .noneMatch(name ->
                        listTrusted(purpose, ClusterSecrets.readValue(secret(name)))
                            .contains(dropped))));
  }

  private void showWorker(String name, long second) {
    Meta meta =
        Meta.newBuilder()
            .setApiVersion("v1")
            .setKind("Node")
            .setNamespace("default")
            .setName(name)
            .setUid(name)
            .setCluster("c1")
            .setResourceVersion(1)
            .setCreatedAt(Instant.ofEpochSecond(second))
            .build();
    table.see("Node", name, NodeObserved.newBuilder().setMeta(meta).build());
  }

  private void create(String name, Consumer<CredentialRotationSpec> change) {
    CredentialRotation rotation = newRotation(name);
    change.accept(rotation.getSpec());
    table.create(rotation);
  }

  private static CredentialRotation newRotation(String name) {
    CredentialRotation rotation = new CredentialRotation();
    rotation.setMetadata(metadata(name));
    rotation.setSpec(new CredentialRotationSpec());
    rotation.getSpec().clusterName = "c1";
    rotation.getSpec().targets = CredentialRotationSpec.TARGETS;
    return rotation;
  }

  private static ObjectMeta metadata(String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace("default")
        .addToLabels(Labels.CLUSTER, "c1")
        .build();
  }

  private void steer(String name, String goal) {
    edit(name, spec -> spec.advanceTo = goal);
  }

  private void edit(String name, Consumer<CredentialRotationSpec> change) {
    CredentialRotation next = Mapper.copy(rotation(name), CredentialRotation.class);
    change.accept(next.getSpec());
    table.update(next);
  }

  private CredentialRotation rotation(String name) {
    return table.named(CredentialRotation.class, name).orElseThrow();
  }

  private Progress progress(String name) {
    return Progress.of(rotation(name).getStatus());
  }

  private String describe(String name) {
    return String.join(
        " ", rotation(name).getStatus().phase, progress(name).state(), progress(name).reason());
  }

  private long countJoins() {
    return cluster.done.stream().filter(act -> act.startsWith("join ")).count();
  }

  private Secret secret(String name) {
    return table.sharedNamed(Secret.class, name).orElseThrow();
  }

  private Credentials live(CertificatePurpose purpose) {
    return ClusterSecrets.read(secret(purpose.secretName("c1")));
  }

  private static Credentials original(CertificatePurpose purpose) {
    return FakeCluster.CERTIFICATES.get(purpose).orElseThrow();
  }
}
