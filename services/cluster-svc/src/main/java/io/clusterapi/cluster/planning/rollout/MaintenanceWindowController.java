package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.MaintenanceWindowStatus;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.planning.Note;
import io.clusterapi.safety.Coverage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports when a MaintenanceWindow opens and closes, and how many Clusters it covers. Each Cluster
 * keeps to it by itself: see {@link RolloutStep}.
 */
public final class MaintenanceWindowController implements Controller<MaintenanceWindow> {
  @Override
  public Class<MaintenanceWindow> type() {
    return MaintenanceWindow.class;
  }

  @Override
  public boolean isAffectedBy(MaintenanceWindow window, Object change) {
    return SelectedClusters.of(window).isAnsweredBy(change);
  }

  @Override
  public ResourcePlan<MaintenanceWindow> plan(MaintenanceWindow window, ClusterSnapshot snapshot) {
    ResourcePlan.Builder<MaintenanceWindow> plan = ResourcePlan.of(window);
    if (window.getStatus() == null) {
      window.setStatus(new MaintenanceWindowStatus());
    }
    MaintenanceWindowStatus status = window.getStatus();
    MaintenanceCalendar calendar = MaintenanceCalendar.of(List.of(window));
    Instant first = calendar.nextOpening(snapshot.now());
    boolean open = first.equals(snapshot.now());
    Optional<Instant> closing = calendar.nextClosing(first);
    Optional<Instant> opening = open ? closing.map(calendar::nextOpening) : Optional.of(first);
    status.open = open;
    status.opensAt = opening.map(Instant::toString).orElse(null);
    status.closesAt = closing.map(Instant::toString).orElse(null);
    Optional<Instant> until = open ? closing : opening;
    until.ifPresent(plan::wakeAt);
    Note state =
        new Note(
            open ? ClusterReason.WindowOpen : ClusterReason.WindowClosed,
            (open ? "open" : "closed") + until.map(time -> " until " + time).orElse(""));
    Progress progress = Progress.ready(state.reason().name(), state.message());
    if (!progress.equals(Progress.of(status))) {
      plan.because(state);
    }
    progress.writeTo(status, window, snapshot.now());
    SelectedClusters.of(window)
        .ask(plan, snapshot)
        .ifPresent(count -> Coverage.of(window, count).writeTo(status, window, snapshot.now()));
    return plan.build();
  }
}
