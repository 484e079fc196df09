package io.clusterapi.e2e.pairs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Stack;
import java.io.IOException;
import java.util.List;

/** Moves the namespace to a new plane. The remedy of a refusal or a crash is the same command. */
final class MoveErrand implements Action.Errand {
  private final Site site;
  private final Stack target;
  private Process command;
  private boolean moved;

  MoveErrand(Site site) {
    this.site = site;
    this.target = site.newPlane();
  }

  @Override
  public boolean advance() throws IOException, InterruptedException {
    if (moved || (command == null && site.changingHands)) {
      return moved;
    }
    if (command == null) {
      site.changingHands = true;
      command = start();
    } else if (!command.isAlive()) {
      String output = new String(command.getInputStream().readAllBytes(), UTF_8);
      moved = command.exitValue() == 0;
      if (moved) {
        if (site.habits.contains(Habit.REPEATS)) {
          Process again = start();
          again.getInputStream().transferTo(System.out);
          again.waitFor();
        }
        site.plane = target;
        site.changingHands = false;
      } else {
        System.out.print(output);
        moved = site.deleted && output.contains("no Cluster");
        site.changingHands = !moved;
        command = moved ? null : start();
      }
    }
    return moved;
  }

  private Process start() throws IOException {
    return Commands.start(
        site.plane.local().kubeconfig(),
        List.of(
            "move",
            "-n",
            Site.NAMESPACE,
            "--to-kubeconfig",
            target.local().kubeconfig().toString()));
  }
}
