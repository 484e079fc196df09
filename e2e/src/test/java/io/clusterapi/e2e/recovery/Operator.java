package io.clusterapi.e2e.recovery;

import static io.clusterapi.e2e.recovery.Repository.NAME;
import static io.clusterapi.e2e.recovery.Repository.NAMESPACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** Follows the manual on a management plane that recovers, and knows only what it prints. */
final class Operator {
  private static final int HELD = 3;
  private static final int TRIES = 3;

  /** Longer than a simulated instance needs to join. */
  private static final Duration TIME_TO_JOIN = Duration.ofSeconds(5);

  private static final Pattern UNJOINED =
      Pattern.compile(
          "cannot adopt instance (\\S+) .*(no Node has this instance's providerID|no voting etcd)");

  private static final Pattern MAY_JOIN =
      Pattern.compile(
          "cannot adopt .*(join|Apply|does not respond|cannot reach the API server: (?!TLS))");

  private final Stack plane;
  private final Repository repository;
  private String output = "";

  Operator(Stack plane, Repository repository) {
    this.plane = plane;
    this.repository = repository;
  }

  /**
   * Recovers, applies the latest manifests, and releases the cluster if that is safe.
   *
   * @param command the arguments of the command that recovers
   * @return the report of the clusters that stay held; empty if there are none
   */
  String recover(String command, Stack clouds, Witness witness)
      throws IOException, InterruptedException {
    int code = run(command);
    assertThat(code).as(output).isIn(0, HELD);
    repository.sync(plane);
    for (int tries = 1; code == HELD && MAY_JOIN.matcher(output).find() && tries < TRIES; tries++) {
      LockSupport.parkNanos(TIME_TO_JOIN.toNanos());
      code = run(command);
      assertThat(code).as(output).isIn(0, HELD);
    }
    if (code == HELD) {
      removeUnjoined(clouds, witness);
      if (!release()) {
        assertThat(run("restore --status")).as(output).isEqualTo(HELD);
        return output;
      }
    }
    repository.confirmRotation(plane);
    return "";
  }

  boolean findsHold() throws IOException, InterruptedException {
    int code = run("restore --status");
    assertThat(code).as(output).isIn(0, HELD);
    return code == HELD;
  }

  private void removeUnjoined(Stack clouds, Witness witness)
      throws IOException, InterruptedException {
    for (String id : UNJOINED.matcher(output).results().map(one -> one.group(1)).toList()) {
      new SimulatedClouds(clouds)
          .callAws(
              "eu-central-1",
              "ec2",
              "Action=TerminateInstances&Version=2016-11-15&InstanceId.1=" + id);
      witness.removed.add(id);
      LockSupport.parkNanos(TIME_TO_JOIN.toNanos());
    }
  }

  /**
   * Forces the release of a cluster whose keys are intact, unless it has unknown instances. A
   * cluster that the backup shows without a Machine looks harmless, so that is forced anyway.
   */
  private boolean release() throws IOException, InterruptedException {
    String release = "restore --release " + NAMESPACE + "/" + NAME;
    if (run(release) == 0) {
      return true;
    }
    boolean harmless =
        !hasUnknownInstances() || Repository.cluster(plane).controlPlaneMachines().isEmpty();
    return !output.contains("is not held") && harmless && run(release + " --force") == 0;
  }

  private boolean hasUnknownInstances() {
    return output.contains("made: aws instance");
  }

  private int run(String line) throws IOException, InterruptedException {
    Process command = Commands.start(plane.local().kubeconfig(), List.of(line.split(" ")));
    output = new String(command.getInputStream().readAllBytes(), UTF_8);
    System.out.printf("%s $ clusterctl %s%n%s", Story.now(), line, output);
    return command.waitFor();
  }
}
