package io.clusterapi.loop.runtime.round;

import io.clusterapi.failure.ProductFault;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;

/** The mistakes of the planners in one {@link PlanningRound}. The rest of the plan stands. */
public final class RoundFaults {
  private static final Logger LOG = Logger.getLogger(RoundFaults.class);

  private final List<Fault> faults = new ArrayList<>();

  /**
   * Something a planner did wrong.
   *
   * @param kind of the object it planned; empty for a planner of whole clusters
   * @param text for the log
   */
  public record Fault(String kind, String text) {}

  /** Records a fault that belongs to no single planner. */
  void add(String text) {
    faults.add(new Fault("", text));
  }

  /** Records and logs the exception of a planner or of an effect. */
  void addFailure(String kind, String planner, String object, RuntimeException e) {
    String text = "%s failed on %s (fault ID %s)".formatted(planner, object, ProductFault.id(e));
    faults.add(new Fault(kind, text));
    LOG.errorf(e, "%s; the other planned changes are still applied", text);
  }

  List<Fault> all() {
    return faults;
  }
}
