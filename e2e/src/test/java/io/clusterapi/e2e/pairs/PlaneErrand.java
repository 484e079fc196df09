package io.clusterapi.e2e.pairs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Backs the plane up, loses it at once, restores it elsewhere, and releases a held cluster. */
final class PlaneErrand implements Action.Errand {
  private static final int HELD = 3;

  /** A pool takes its younger instances in, so they stay. */
  private static final Pattern YOUNGER_HOST =
      Pattern.compile("made: aws instance (\\S+) \\((?!shop-mp-)");

  private enum Step {
    BACK_UP,
    RESTORE,
    RELEASE,
    DONE
  }

  private final Site site;
  private final Path file;
  private Step step = Step.BACK_UP;
  private String output = "";

  PlaneErrand(Site site, String name) {
    this.site = site;
    this.file = site.folder.resolve(name + ".capi");
  }

  @Override
  public boolean advance() throws Exception {
    if (step == Step.BACK_UP && !site.changingHands) {
      backUpAndLose();
    } else if (step == Step.RESTORE) {
      int code = run("restore", file.toString());
      removeYoungerHosts();
      step = code == HELD ? Step.RELEASE : code == 0 ? Step.DONE : Step.RESTORE;
      site.changingHands = step != Step.DONE;
    } else if (step == Step.RELEASE
        && run("restore", "--release", Site.NAMESPACE + "/" + Site.NAME, "--force") == 0) {
      step = Step.DONE;
      site.changingHands = false;
    }
    return step == Step.DONE;
  }

  private void backUpAndLose() throws Exception {
    Stack fresh = site.newPlane();
    assertThat(run("backup", file.toString())).isZero();
    Stack lost = site.plane;
    lost.local().options().components().stream()
        .filter(one -> one != Component.SIMULATOR)
        .sorted(Comparator.comparing(one -> one == Component.KAFKA || one == Component.POSTGRES))
        .forEach(lost.local()::kill);
    site.plane = fresh;
    site.changingHands = true;
    step = Step.RESTORE;
  }

  /** The manual's remedy for a host that the plane made between its backup and its loss. */
  private void removeYoungerHosts() throws IOException, InterruptedException {
    for (MatchResult host : YOUNGER_HOST.matcher(output).results().toList()) {
      try (SimulatedClouds clouds = new SimulatedClouds(site.first)) {
        clouds.callAws(
            "eu-central-1",
            "ec2",
            "Action=TerminateInstances&Version=2016-11-15&InstanceId.1=" + host.group(1));
      }
      site.removedHosts.add(host.group(1));
    }
  }

  private int run(String... arguments) throws IOException, InterruptedException {
    Process command = Commands.start(site.plane.local().kubeconfig(), List.of(arguments));
    output = new String(command.getInputStream().readAllBytes(), UTF_8);
    System.out.print(output);
    return command.waitFor();
  }
}
