package io.clusterapi.loop.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.ClusterState.LoadedView;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.RecordKey;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.avro.specific.SpecificRecord;
import org.jboss.logging.Logger;

/** The mistakes of the planners in one {@link PlanningRound}. The rest of the plan stands. */
final class RoundFaults {
  private static final Logger LOG = Logger.getLogger(RoundFaults.class);

  private final List<Fault> faults = new ArrayList<>();

  /**
   * Something a planner did wrong.
   *
   * @param kind of the object it planned; empty for a planner of whole clusters
   * @param text for the log
   */
  record Fault(String kind, String text) {}

  /** Records a fault that belongs to no single planner. */
  void add(String text) {
    faults.add(new Fault("", text));
  }

  /** Records and logs the exception of a planner or of an effect. */
  void addFailure(String kind, String planner, String object, RuntimeException e) {
    faults.add(new Fault(kind, planner + " failed on " + object + ": " + e));
    LOG.errorf(e, "%s failed on %s; the rest of the plan stands", planner, object);
  }

  List<Fault> all() {
    return faults;
  }
}
