package io.clusterapi.workload.drain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.drain.DrainRules.Behavior;
import io.clusterapi.workload.drain.DrainRules.Rule;
import io.clusterapi.workload.node.Nodes;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Evicts the Pods of a Node, one pass at a time. Call it again until the result is complete. */
public final class Drain {
  private static final long PAGE = 100;
  private static final int UNREACHABLE_GRACE_SECONDS = 1;

  private final ApiConnection connection;
  private final WorkloadSettings settings;

  public Drain(ApiConnection connection) {
    this.connection = connection;
    this.settings = connection.settings();
  }

  /** A Pod and the rule that applies to it. */
  record RuledPod(Pod pod, Rule rule) {
    String name() {
      return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }

    boolean terminating() {
      return pod.getMetadata().getDeletionTimestamp() != null;
    }
  }

  /**
   * Cordons the Node and evicts the Pods of the lowest order. Evictions stop when the budget of the
   * settings (10 s) is used up. The remaining Pods are reported as failed for that reason, and the
   * next pass tries them.
   *
   * @param unreachable the kubelet does not answer, so the drain does not wait for deleted Pods
   * @throws WorkloadException NOT_FOUND when the Node does not exist
   */
  public DrainResult pass(String nodeName, DrainRules rules, boolean unreachable, Instant now) {
    if (!new Nodes(connection).setUnschedulable(nodeName, true)) {
      throw new WorkloadException(
          Problem.NOT_FOUND, "Node " + nodeName + " does not exist in " + connection.cluster());
    }
    return evict(podsOn(nodeName, rules, unreachable, now), unreachable);
  }

  /** The Pods of a Node with their rules, sorted by name. */
  List<RuledPod> podsOn(String nodeName, DrainRules rules, boolean unreachable, Instant now) {
    Map<String, Map<String, String>> namespaces = new HashMap<>();
    Map<String, Boolean> daemonSets = new HashMap<>();
    PodDisposition disposition =
        new PodDisposition(
            unreachable,
            now,
            (namespace, name) ->
                daemonSets.computeIfAbsent(
                    namespace + "/" + name, _ -> daemonSetExists(namespace, name)),
            rules,
            namespace -> namespaces.computeIfAbsent(namespace, this::namespaceLabels));
    return podsOn(nodeName).stream()
        .map(pod -> new RuledPod(pod, disposition.of(pod)))
        .sorted(Comparator.comparing(RuledPod::name))
        .toList();
  }

  private DrainResult evict(List<RuledPod> pods, boolean unreachable) {
    // Terminating Pods count too: the next order starts when the last Pod of this order is gone.
    int lowest =
        pods.stream()
            .filter(p -> p.rule().behavior() != Behavior.SKIP)
            .mapToInt(p -> p.rule().order())
            .min()
            .orElse(0);
    List<String> terminating = new ArrayList<>();
    List<String> later = new ArrayList<>();
    List<String> wait = new ArrayList<>();
    List<String> waitLater = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    Map<String, List<String>> failed = new TreeMap<>();
    long end = System.nanoTime() + settings.evictionBudget().toNanos();
    for (RuledPod pod : pods) {
      boolean due = pod.rule().order() == lowest;
      if (pod.rule().behavior() == Behavior.SKIP) {
        skipped.add(pod.name());
      } else if (pod.rule().behavior() == Behavior.WAIT_COMPLETED) {
        (due ? wait : waitLater).add(pod.name());
      } else if (pod.terminating()) {
        terminating.add(pod.name());
      } else if (!due) {
        later.add(pod.name());
      } else if (System.nanoTime() - end > 0) {
        failed
            .computeIfAbsent(
                "eviction timeout of "
                    + settings.evictionBudget().toSeconds()
                    + "s reached, eviction will be retried",
                _ -> new ArrayList<>())
            .add(pod.name());
      } else {
        evictOne(pod, unreachable, terminating, failed);
      }
    }
    return new DrainResult(terminating, failed, later, wait, waitLater, skipped);
  }

  private void evictOne(
      RuledPod pod,
      boolean unreachable,
      List<String> terminating,
      Map<String, List<String>> failed) {
    try {
      postEviction(pod.pod(), unreachable);
      terminating.add(pod.name());
    } catch (WorkloadException e) {
      if (e.problem() == Problem.NOT_FOUND) {
        return;
      }
      failed.computeIfAbsent(reason(e), _ -> new ArrayList<>()).add(pod.name());
    }
  }

  // fabric8's evict() returns only true or false. The user needs the PodDisruptionBudget's message
  // to see why a machine stays.
  private void postEviction(Pod pod, boolean unreachable) {
    String namespace = pod.getMetadata().getNamespace();
    String name = pod.getMetadata().getName();
    ObjectNode eviction = JsonNodeFactory.instance.objectNode();
    eviction.put("apiVersion", "policy/v1").put("kind", "Eviction");
    eviction.putObject("metadata").put("namespace", namespace).put("name", name);
    // The UID protects a StatefulSet's next Pod, which has the same name and may run on another
    // Node.
    ObjectNode options = eviction.putObject("deleteOptions");
    options.putObject("preconditions").put("uid", pod.getMetadata().getUid());
    if (unreachable) {
      // No kubelet can end the Pod gracefully, and the drain waits until its grace period is over.
      // A database that asks for an hour would hold its dead Machine for an hour.
      options.put("gracePeriodSeconds", UNREACHABLE_GRACE_SECONDS);
    }
    connection.call(
        "evict pod " + namespace + "/" + name,
        () ->
            connection
                .client()
                .raw(
                    "/api/v1/namespaces/" + namespace + "/pods/" + name + "/eviction",
                    "POST",
                    eviction));
  }

  private static String reason(WorkloadException e) {
    if (e.getCause() instanceof KubernetesClientException client && client.getStatus() != null) {
      var status = client.getStatus();
      List<StatusCause> causes =
          status.getDetails() == null || status.getDetails().getCauses() == null
              ? List.of()
              : status.getDetails().getCauses();
      if (causes.stream().anyMatch(c -> "NamespaceTerminating".equals(c.getReason()))) {
        return "Cannot evict pod from terminating namespace: unable to create eviction"
            + " (kube-controller-manager should set deletionTimestamp)";
      }
      String details =
          causes.stream().map(StatusCause::getMessage).collect(Collectors.joining(","));
      String message = status.getMessage() == null ? e.getMessage() : status.getMessage();
      return details.isEmpty() ? message : message + " " + details;
    }
    return e.getMessage();
  }

  private List<Pod> podsOn(String nodeName) {
    List<Pod> pods = new ArrayList<>();
    String next = null;
    do {
      String from = next;
      PodList page =
          connection.call(
              "list pods of node " + nodeName,
              () ->
                  connection
                      .client()
                      .pods()
                      .inAnyNamespace()
                      .withField("spec.nodeName", nodeName)
                      .list(new ListOptionsBuilder().withLimit(PAGE).withContinue(from).build()));
      pods.addAll(page.getItems());
      next = page.getMetadata() == null ? null : page.getMetadata().getContinue();
    } while (next != null && !next.isEmpty());
    return pods;
  }

  private boolean daemonSetExists(String namespace, String name) {
    return connection.call(
            "get daemonset " + namespace + "/" + name,
            () ->
                connection.client().apps().daemonSets().inNamespace(namespace).withName(name).get())
        != null;
  }

  private Map<String, String> namespaceLabels(String name) {
    Namespace namespace =
        connection.call(
            "get namespace " + name, () -> connection.client().namespaces().withName(name).get());
    return namespace == null || namespace.getMetadata().getLabels() == null
        ? Map.of()
        : namespace.getMetadata().getLabels();
  }
}
