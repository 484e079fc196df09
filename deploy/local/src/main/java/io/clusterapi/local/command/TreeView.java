package io.clusterapi.local.command;

import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.clusterctl.tree.ClusterTree;
import io.clusterapi.clusterctl.tree.TreeOptions;
import io.clusterapi.clusterctl.waiting.WaitNews;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.local.cluster.ClusterProgress;
import io.clusterapi.local.terminal.LiveBlock;
import io.clusterapi.local.terminal.Terminal;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Shows a cluster's progress. On a terminal it redraws the cluster's tree; elsewhere it prints a
 * line when the numbers change, and the tree at the end. It also tells what the cluster waits for.
 */
final class TreeView {
  private final Terminal terminal;
  private final LiveBlock block;
  private final Instant start;
  private final WaitNews news = new WaitNews(InstantSource.system());
  private ClusterProgress last;
  private List<String> drawn = List.of();

  TreeView(Terminal terminal, Instant start) {
    this.terminal = terminal;
    this.block = new LiveBlock(terminal);
    this.start = start;
  }

  void show(ClusterObjects objects, Wait wait) {
    ClusterProgress progress = ClusterProgress.of(objects.cluster());
    boolean ordinary = wait.need() == Need.Time;
    List<String> told = news.take(wait);
    List<String> lasting = terminal.live() && ordinary ? List.of() : told;
    if (terminal.live() && !lasting.isEmpty()) {
      // They stay above the tree, where no redrawing cuts them.
      block.finish(List.of());
    }
    lasting.forEach(line -> terminal.line(ordinary ? line : terminal.bad(line)));
    if (terminal.live()) {
      drawn = new ArrayList<>(tree(objects));
      drawn.add("");
      drawn.add(line(progress));
      if (ordinary) {
        drawn.addAll(WaitText.briefly(wait));
      }
      block.draw(drawn);
    } else if (!progress.equals(last)) {
      terminal.line(line(progress));
      if (progress.available()) {
        tree(objects).forEach(terminal::line);
      }
    }
    last = progress;
  }

  /** Prints the whole tree, even if the terminal was too small for it before. */
  void finish() {
    if (terminal.live()) {
      block.finish(drawn);
    }
  }

  /** Prints the tree with all conditions, for a cluster that did not become ready. */
  void showAll(Optional<ClusterObjects> objects) {
    objects.ifPresent(found ->
        ClusterTree.render(found, options().withShowConditions("all!"), Instant.now())
            .forEach(terminal::line));
  }

  private List<String> tree(ClusterObjects objects) {
    return ClusterTree.render(objects, options(), Instant.now());
  }

  private TreeOptions options() {
    return TreeOptions.DEFAULT.withColor(terminal.color()).withColumns(terminal.columns());
  }

  private String line(ClusterProgress progress) {
    return String.format(
        Locale.ROOT,
        "%5.1f s  control plane %s, workers %s%s",
        Duration.between(start, Instant.now()).toMillis() / 1000.0,
        part(progress.controlPlane(), progress.controlPlaneWanted()),
        part(progress.workers(), progress.workersWanted()),
        progress.available() ? ", available" : "");
  }

  private static String part(int ready, int wanted) {
    return wanted < 0 ? "-" : ready + "/" + wanted;
  }
}
