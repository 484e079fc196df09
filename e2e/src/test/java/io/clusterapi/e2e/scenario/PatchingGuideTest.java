package io.clusterapi.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.manual.Page;
import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.manual.Step;
import io.clusterapi.e2e.stack.CheckedWorkload;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.simulation.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types patching.md for a canary and a production cluster, and skips an image that breaks a
 * workload.
 */
@Tag("ci")
@Simulated
class PatchingGuideTest {
  private static final String PAGE = "patching.md";
  private static final String CANARY = "aws-canary";
  private static final String SHOP = "aws-shop";

  @TempDir private Path folder;
  private Stack stack;
  private OwnImages images;

  @Test
  void aGoodImageReachesAllAndABadOneIsSkippedAtTheCanary() throws Exception {
    try (Stack started = Stack.start(folder.resolve("state"), List.of("aws"), Map.of());
        Reader reader = Reader.of(started, folder.resolve("clone")).with("small", CANARY)) {
      stack = started;
      images = new OwnImages(stack);
      images.publish(0, Map.of());
      for (String name : List.of(CANARY, SHOP)) {
        OwnImages.bundle(name, false, 1).apply(stack.api(), _ -> {});
      }
      for (String name : List.of(CANARY, SHOP)) {
        String kubeconfig = cluster(name).awaitReady(1, 1).kubeconfig();
        CheckedWorkload.apply(
            ApiClient.of(Files.writeString(folder.resolve(name), kubeconfig)), true);
      }
      List<Step> setup = Page.read(PAGE).steps("Set up monthly patching");
      reader.follow(setup.subList(0, 4));
      await("the first soak", () -> status().contains("must stay healthy"));
      reader.take(setup.get(4));

      images.publish(1, Map.of());
      goToTheNextWindow();
      awaitImage(CANARY, 1);
      assertThat(images.running(SHOP)).containsOnly(0);
      goToTheNextWindow();
      awaitImage(SHOP, 1);

      images.publish(2, Map.of("crashes", "busybox:1.35.0"));
      goToTheNextWindow();
      await(
          "a failing check",
          () ->
              images.running(CANARY).contains(2)
                  && CheckedWorkload.result(cluster(CANARY).cluster().orElseThrow())
                      .startsWith("False"));
      goToTheNextWindow();
      await("a stop", () -> status().contains("is stopped"));
      List<Step> skip = Page.read(PAGE).steps("When an image is bad");
      String bad = OwnImages.name("aws", 2);
      assertThat(reader.take(skip.get(0))).contains(bad);
      reader.with("IMAGE", bad).take(skip.get(1));
      awaitImage(CANARY, 1);

      reader.follow(PAGE, "Hold new images back");
      images.publish(3, Map.of());
      goToTheNextWindow();
      assertThat(status())
          .contains("Newer images are not rolled out, because spec.images.hold is set");
      assertThat(images.running(CANARY)).containsOnly(1);
      assertThat(images.boots(SHOP)).map(OwnImages.Boot::image).containsExactly(0, 0, 1, 1);
      keepThePinAfterAMove();
    }
  }

  private void keepThePinAfterAMove() throws InterruptedException {
    try (Stack target = stack.secondPlane()) {
      Commands.clusterctl(
          stack.local().kubeconfig(),
          0,
          "move -n default --to-kubeconfig " + target.local().kubeconfig());
      TestCluster moved = new TestCluster(target, OwnImages.NAMESPACE, SHOP);
      moved.scaleWorkers(2);
      moved.awaitReady(1, 2);
      assertThat(images.running(SHOP)).containsExactly(1, 1, 1);
    }
  }

  private void goToTheNextWindow() {
    ZonedDateTime opening =
        ZonedDateTime.now(ZoneId.of("Europe/Berlin"))
            .with(TemporalAdjusters.next(DayOfWeek.SATURDAY))
            .withHour(2)
            .withMinute(1);
    Simulation.current().scheduler().jump(Duration.between(Instant.now(), opening.toInstant()));
    LockSupport.parkNanos(Duration.ofSeconds(40).toNanos());
  }

  private void awaitImage(String name, int image) throws InterruptedException {
    await(
        name + " with image " + image,
        () ->
            images.running(name).equals(List.of(image, image))
                && status().contains("Up to date: 2 of 2"));
  }

  private void await(String wanted, TestCluster.Condition condition) throws InterruptedException {
    Instant end = Instant.now().plus(Duration.ofMinutes(10));
    while (!condition.holds()) {
      assertThat(Instant.now()).as(() -> wanted + ":\n" + status()).isBefore(end);
      LockSupport.parkNanos(Duration.ofSeconds(10).toNanos());
    }
  }

  private String status() {
    return Commands.clusterctlAnyCode(stack.local().kubeconfig(), "rollout status");
  }

  private TestCluster cluster(String name) {
    return new TestCluster(stack, OwnImages.NAMESPACE, name);
  }
}
