package io.clusterapi.machine.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.machine.planning.MachineReason;
import io.clusterapi.machine.planning.NodeDrain;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.drain.DrainResult;
import io.clusterapi.workload.node.NodeObservation;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Cordons and drains a Node, with one pass in each try. While a Pod remains, the try fails with a
 * message that names the Pods, and is repeated. The result says whether volumes are still attached.
 */
@ApplicationScoped
class DrainNode implements OperationHandler {
  /** Upstream retries every 20 s; Pods that terminate normally are gone after one second or two. */
  private static final Duration SOON = Duration.ofSeconds(2);

  private static final Duration LATER = Duration.ofSeconds(20);
  private static final int QUICK_TRIES = 5;

  private final WorkloadAccess workload;
  private final Clock clock;

  DrainNode(WorkloadAccess workload, Clock clock) {
    this.workload = workload;
    this.clock = clock;
  }

  @Override
  public String type() {
    return NodeDrain.PODS;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(
        attempt, (connection, request) -> drainOnce(connection, request, attempt));
  }

  private OperationResult drainOnce(
      WorkloadConnection connection, JsonNode request, OperationTry attempt) {
    String node = request.path("node").asText();
    RequestedDrainRules rules = new RequestedDrainRules(request.path("rules"));
    boolean unreachable;
    DrainResult result;
    try {
      unreachable = connection.nodes().get(node).map(NodeObservation::unreachable).orElse(false);
      result = connection.drain().pass(node, rules, unreachable, clock.instant());
    } catch (WorkloadException e) {
      if (e.problem() == WorkloadException.Problem.NOT_FOUND) {
        return OperationResult.of(NodeDrain.DETACHED);
      }
      throw e;
    }
    if (!result.complete()) {
      throw OperationFailure.throttled(
          MachineReason.DrainingNode.name(), message(result), retryDelay(attempt));
    }
    return unreachable || connection.volumes().attachedTo(node, rules, clock.instant()).isEmpty()
        ? OperationResult.of(NodeDrain.DETACHED)
        : OperationResult.done();
  }

  static Duration retryDelay(OperationTry attempt) {
    return attempt.attempt() <= QUICK_TRIES ? SOON : LATER;
  }

  static String message(DrainResult result) {
    List<String> lines = new ArrayList<>();
    addLine(lines, "Pods still terminating", result.terminating());
    result
        .failed()
        .forEach((why, pods) -> addLine(lines, "Pods that cannot be evicted (" + why + ")", pods));
    addLine(lines, "Pods waiting to complete", result.waitCompleted());
    addLine(lines, "Pods to evict after those", result.later());
    addLine(lines, "Pods to wait for after those", result.waitCompletedLater());
    return "Drain not completed yet:\n" + String.join("\n", lines);
  }

  private static void addLine(List<String> lines, String heading, List<String> pods) {
    if (!pods.isEmpty()) {
      lines.add(line(heading, pods));
    }
  }

  /** At most five names, and how many more there are. */
  static String line(String heading, List<String> all) {
    return "* "
        + heading
        + ": "
        + String.join(", ", all.subList(0, Math.min(5, all.size())))
        + (all.size() > 5 ? ", ... (" + (all.size() - 5) + " more)" : "");
  }
}
