package io.clusterapi.cluster.workload;

import io.clusterapi.cluster.planning.workload.NodesObservation;
import io.clusterapi.cluster.planning.workload.NodesObservation.Mark;
import io.clusterapi.workload.node.NodeObservation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Collects the changes of one cluster's Nodes until a plan has published them. An observation
 * replaces the one before, which no planner may have read, so it must repeat its changes.
 */
final class UnconfirmedNodes {
  private static final AtomicLong LISTINGS = new AtomicLong();

  /**
   * @param node null if it is gone
   */
  private record Change(long event, NodeObservation node) {}

  private final Map<String, Change> changes = new TreeMap<>();
  private final Set<String> controlPlane = new HashSet<>();
  private long listing;
  private long event;
  private boolean complete;
  private boolean hasNews;

  synchronized void listed(List<NodeObservation> nodes) {
    changes.clear();
    controlPlane.clear();
    listing = LISTINGS.incrementAndGet();
    complete = true;
    hasNews = true;
    nodes.forEach(this::changed);
  }

  synchronized void changed(NodeObservation node) {
    record(node.name(), node);
  }

  synchronized void gone(String name) {
    record(name, null);
  }

  private void record(String name, NodeObservation node) {
    changes.put(name, new Change(++event, node));
    hasNews = true;
    if (node != null && node.controlPlane()) {
      controlPlane.add(name);
    } else {
      controlPlane.remove(name);
    }
  }

  /** Forgets the changes up to the mark. Returns whether there were any. */
  synchronized boolean confirm(Mark mark) {
    if (mark.listing() != listing
        || !changes.values().removeIf(change -> change.event() <= mark.event())) {
      return false;
    }
    complete = false;
    // A shorter observation must replace the confirmed one, or each plan would compare that again.
    hasNews = true;
    return true;
  }

  /** The next observation; empty if it would equal the last. */
  synchronized Optional<NodesObservation> next() {
    if (!hasNews) {
      return Optional.empty();
    }
    hasNews = false;
    List<NodeObservation> nodes = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    changes.forEach((name, change) -> {
      if (change.node() == null) {
        gone.add(name);
      } else {
        nodes.add(change.node());
      }
    });
    return Optional.of(new NodesObservation(new Mark(listing, event), complete, nodes, gone));
  }

  synchronized int controlPlaneNodes() {
    return controlPlane.size();
  }
}
