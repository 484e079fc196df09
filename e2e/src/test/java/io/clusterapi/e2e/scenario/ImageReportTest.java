package io.clusterapi.e2e.scenario;

import static io.clusterapi.e2e.scenario.OwnImages.NAMESPACE;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.provider.image.ImageCatalog;
import io.clusterapi.rollout.ImageReport.Image;
import io.clusterapi.rollout.ImageReport.Lookup;
import io.clusterapi.rollout.ImageReport.Presence;
import io.clusterapi.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What AWS and Azure report about images, what that costs, and what a pinned cluster boots. */
@Tag("ci")
@Tag("simulated")
class ImageReportTest {
  private static final List<String> FLEET = List.of("aws-md", "azure-md", "aws-mp", "azure-mp");
  private static final List<String> READS =
      List.of("ec2:DescribeImages", "compute:GET galleries/images/versions");
  private static final String OTHER_ACCOUNT = "210987654321";
  private static final String STRANGER = "aws-stranger";

  private static final String POLICY =
      """
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: RolloutPolicy
      metadata: {name: fleet, namespace: default}
      spec:
        images: {pin: true, hold: true, skip: %s}
        stages: [{name: all, clusterSelector: {}}]
      """;
  private static final String IDENTITY =
      """
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterRoleIdentity
      metadata: {name: stranger}
      spec:
        allowedNamespaces: {}
        roleARN: arn:aws:iam::%s:role/capa
        sourceIdentityRef: {kind: AWSClusterControllerIdentity, name: default}
      """;

  private Stack stack;
  private OwnImages images;
  private SimulatedClouds clouds;

  @Test
  void imagesAreReportedAndPinned() throws Throwable {
    try (SimulatedRun simulation = new SimulatedRun("ImageReport", Settings.seed())) {
      simulation.inside(() -> {
        stack = Stack.start(simulation.folder(), List.of("aws", "azure"), Map.of());
        images = new OwnImages(stack);
        clouds = new SimulatedClouds(stack);
        moreClustersNeedNoMoreLookups();
        scalingKeepsThePinnedImage();
        aDeniedLookupIsUnknown();
        aDeletedImageIsReportedBeforeARepairNeedsIt();
        anImageOfOneAccountIsNotShownToAnother();
        return null;
      });
    }
  }

  private void moreClustersNeedNoMoreLookups() throws Exception {
    images.publish(0, Map.of());
    Instant published = Instant.now();
    create(FLEET.subList(0, 2));
    List<Integer> ofTwo = countReadsOfADay();
    create(FLEET.subList(2, 4));

    assertThat(countReadsOfADay()).isEqualTo(ofTwo).containsExactly(4, 4);
    for (String name : FLEET) {
      Lookup lookup = images.findLookup(name).orElseThrow();
      assertThat(lookup.repair()).isEqualTo(Presence.Exists);
      assertThat(lookup.images())
          .singleElement()
          .matches(image -> image.inUse() && image.name().equals(imageName(name, 0)))
          .extracting(Image::created)
          .matches(created -> Duration.between(created, published).toSeconds() < 2);
    }
  }

  private void scalingKeepsThePinnedImage() throws Exception {
    images.publish(1, Map.of());
    passOneInterval();
    stack.api().apply(yaml(POLICY.formatted("[]")));
    pause();
    for (String name : FLEET) {
      assertThat(images.findLookup(name).orElseThrow().images())
          .map(Image::name)
          .containsExactly(imageName(name, 1), imageName(name, 0));
      scale(name, 2);
    }
    for (String name : FLEET) {
      cluster(name).awaitReady(1, 2);
      assertThat(images.boots(name)).as(name).map(OwnImages.Boot::image).containsExactly(0, 0, 0);
    }
  }

  private void aDeniedLookupIsUnknown() throws Exception {
    clouds.rule(READS.get(0), "error").put("status", 403).put("code", "UnauthorizedOperation");
    clouds.rule(READS.get(1), "error").put("status", 403).put("code", "AuthorizationFailed");
    clouds.begin();
    passOneInterval();
    for (String name : FLEET) {
      Lookup lookup = await(name, "an unknown image", found -> found.repair() == Presence.Unknown);
      assertThat(lookup.message()).startsWith("The provider cannot list");
      assertThat(lookup.images()).isNotEmpty().allMatch(one -> one.presence() == Presence.Unknown);
      cluster(name).awaitReady(1, 2);
    }
    clouds.end();
  }

  private void aDeletedImageIsReportedBeforeARepairNeedsIt() throws Exception {
    images.delete(0);
    passOneInterval();
    for (String name : FLEET) {
      Lookup lookup = await(name, "a missing image", found -> found.repair() == Presence.Missing);
      assertThat(lookup.message()).contains(imageName(name, 0), "spec.images.skip");
      assertThat(lookup.find(imageName(name, 0)).orElseThrow())
          .matches(image -> image.inUse() && image.presence() == Presence.Missing)
          .matches(image -> image.created() != null);
    }
    FLEET.subList(0, 2).forEach(name -> scale(name, 3));
    pause();
    for (String name : FLEET.subList(0, 2)) {
      assertThat(images.boots(name)).as("no other image takes its place").hasSize(3);
      assertThat(cluster(name).machines().toString()).contains("The pinned image");
    }

    // The message's advice.
    stack
        .api()
        .apply(
            yaml(
                POLICY
                    .replace("hold: true", "hold: false")
                    .formatted(List.of(imageName("aws-", 0), imageName("azure-", 0)))));
    for (String name : FLEET) {
      int size = name.endsWith("md") ? 4 : 3;
      for (int minute = 0; minute < 30 && images.running(name).contains(0); minute++) {
        pause();
      }
      cluster(name).awaitReady(1, size - 1);
      assertThat(images.running(name)).as(name).hasSize(size).containsOnly(1);
    }
  }

  private void anImageOfOneAccountIsNotShownToAnother() throws Exception {
    stack.api().delete("operations.clusterapi.io/v1alpha1", "RolloutPolicy", NAMESPACE, "fleet");
    images.publish(2, Map.of("owner", OTHER_ACCOUNT, "hidden", true));
    images.publish(3, Map.of("owner", OTHER_ACCOUNT));
    stack.api().apply(yaml(IDENTITY.formatted(OTHER_ACCOUNT)));
    for (String name : List.of(STRANGER, "aws-guest")) {
      Bundle bundle = OwnImages.bundle(name, false, 0);
      for (ObjectNode object : bundle.objects()) {
        if (object.path("kind").asText().equals("AWSCluster")) {
          object.withObject("/spec").put("imageLookupOrg", OTHER_ACCOUNT);
          if (name.equals(STRANGER)) {
            object
                .withObject("/spec/identityRef")
                .put("kind", "AWSClusterRoleIdentity")
                .put("name", "stranger");
          }
        }
      }
      bundle.apply(stack.api(), _ -> {});
      cluster(name).awaitReady(1, 0);
    }

    Lookup own = images.findLookup(STRANGER).orElseThrow();
    Lookup guest = images.findLookup("aws-guest").orElseThrow();
    assertThat(guest.key()).isEqualTo(own.key());
    assertThat(own.images()).map(Image::name).contains(imageName(STRANGER, 2));
    assertThat(guest.images()).map(Image::name).containsExactly(imageName(STRANGER, 3));
  }

  private void create(List<String> names) throws InterruptedException {
    names.forEach(
        name -> OwnImages.bundle(name, name.endsWith("mp"), 1).apply(stack.api(), _ -> {}));
    for (String name : names) {
      cluster(name).awaitReady(1, 1);
    }
    pause();
  }

  private List<Integer> countReadsOfADay() throws Exception {
    int aws = clouds.count(READS.get(0));
    int azure = clouds.count(READS.get(1));
    for (long i = Duration.ofDays(1).dividedBy(ImageCatalog.REFRESH); i > 0; i--) {
      passOneInterval();
    }
    return List.of(clouds.count(READS.get(0)) - aws, clouds.count(READS.get(1)) - azure);
  }

  private Lookup await(String name, String wanted, Predicate<Lookup> test)
      throws InterruptedException {
    cluster(name).await(wanted, () -> images.findLookup(name).filter(test).isPresent());
    return images.findLookup(name).orElseThrow();
  }

  private void scale(String name, int workers) {
    boolean pool = name.endsWith("mp");
    cluster(name)
        .scale(
            TestCluster.CORE,
            pool ? "MachinePool" : "MachineDeployment",
            name + (pool ? "-mp-0" : "-md-0"),
            workers);
  }

  private static void passOneInterval() {
    Simulation.current().scheduler().jump(ImageCatalog.REFRESH);
    pause();
  }

  private static void pause() {
    LockSupport.parkNanos(Duration.ofSeconds(30).toNanos());
  }

  private static String imageName(String cluster, int number) {
    return OwnImages.name(OwnImages.cloudOf(cluster), number);
  }

  private TestCluster cluster(String name) {
    return new TestCluster(stack, NAMESPACE, name);
  }
}
