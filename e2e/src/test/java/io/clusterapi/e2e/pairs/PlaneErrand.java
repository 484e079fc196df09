package io.clusterapi.e2e.pairs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Backs the plane up, loses it at once, restores it elsewhere, and releases a held cluster. */
final class PlaneErrand implements Action.Errand {
  private static final int HELD = 3;

  private enum Step {
    BACK_UP,
    RESTORE,
    RELEASE,
    DONE
  }

  private final Site site;
  private final Path file;
  private final Action.Errand etcdRestore;
  private Step step = Step.BACK_UP;
  private String output = "";

  PlaneErrand(Site site, String name) {
    this.site = site;
    this.file = site.folder.resolve(name + ".capi");
    this.etcdRestore = Action.RESTORE.begin(site, name);
  }

  @Override
  public boolean advance() throws Exception {
    if (step == Step.BACK_UP && !site.changingHands) {
      backUpAndLose();
    } else if (step == Step.RESTORE) {
      int code = run("restore", file.toString());
      new YoungerHosts(site).remove(output);
      step = code == HELD ? Step.RELEASE : code == 0 ? Step.DONE : Step.RESTORE;
      site.changingHands = step != Step.DONE;
    } else if (step == Step.RELEASE
        && run("restore", "--release", Site.NAMESPACE + "/" + Site.NAME, "--force") == 0) {
      step = Step.DONE;
      site.changingHands = false;
    }
    return step == Step.DONE && (!site.lostEtcd || etcdRestore.advance());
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

  private int run(String... arguments) throws IOException, InterruptedException {
    Process command = Commands.start(site.plane.local().kubeconfig(), List.of(arguments));
    output = new String(command.getInputStream().readAllBytes(), UTF_8);
    System.out.print(output);
    return command.waitFor();
  }
}
