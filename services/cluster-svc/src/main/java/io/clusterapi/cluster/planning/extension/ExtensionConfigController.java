package io.clusterapi.cluster.planning.extension;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.model.runtime.ExtensionConfigStatus;
import io.clusterapi.model.runtime.ExtensionConfigStatus.Handler;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;

/**
 * Discovers the handlers of an extension. They stay registered while later discoveries fail, so an
 * extension that is down still holds its Clusters.
 */
public final class ExtensionConfigController implements Controller<ExtensionConfig> {
  private static final String DISCOVERED = "Discovered";

  @Override
  public Class<ExtensionConfig> type() {
    return ExtensionConfig.class;
  }

  @Override
  public boolean isAffectedBy(ExtensionConfig extension, Object change) {
    return false;
  }

  static boolean awaitsFirstDiscovery(ExtensionConfig extension) {
    return extension.getStatus() == null
        || !(Conditions.has(extension.getStatus().conditions, DISCOVERED)
            || Conditions.isTrue(extension.getStatus().conditions, "Paused"));
  }

  @Override
  public ResourcePlan<ExtensionConfig> plan(ExtensionConfig extension, ClusterSnapshot snapshot) {
    ResourcePlan.Builder<ExtensionConfig> plan = ResourcePlan.of(extension);
    if (extension.getStatus() == null) {
      extension.setStatus(new ExtensionConfigStatus());
    }
    Map<String, String> annotations = extension.getMetadata().getAnnotations();
    boolean paused = annotations != null && annotations.containsKey(Clusters.PAUSED);
    set(
        extension,
        snapshot,
        Conditions.of(
            "Paused",
            paused,
            (paused ? ClusterReason.Paused : ClusterReason.NotPaused).name(),
            ""));
    ExtensionRounds rounds = new ExtensionRounds(extension, snapshot, plan);
    if (paused) {
      rounds.stop();
    } else {
      rounds
          .ask(
              List.of(
                  new ExtensionCall(
                      extension.getMetadata().getName(),
                      "",
                      HookCall.of(Hook.Discovery),
                      "",
                      "",
                      "")),
              ExtensionRegistry.revision(extension))
          .ifPresent(answers -> show(answers.getFirst(), extension, snapshot));
    }
    return plan.build();
  }

  private static void show(
      ExtensionCall.Answer answer, ExtensionConfig extension, ClusterSnapshot snapshot) {
    if (!answer.problem().isEmpty()) {
      set(
          extension,
          snapshot,
          Conditions.of(DISCOVERED, false, ClusterReason.NotDiscovered.name(), answer.problem()));
      return;
    }
    List<Handler> handlers =
        List.of(Mapper.value(answer.content().path("handlers"), Handler[].class));
    extension.getStatus().handlers = handlers.isEmpty() ? null : handlers;
    if (answer.content().has("caBundle")) {
      extension.getSpec().clientConfig.caBundle = answer.content().path("caBundle").asText();
    }
    List<String> unsupported =
        handlers.stream()
            .map(handler -> handler.requestHook.hook)
            .filter(hook -> Hook.find(hook).isEmpty())
            .distinct()
            .limit(5)
            .toList();
    set(
        extension,
        snapshot,
        Conditions.of(
            DISCOVERED,
            true,
            ClusterReason.Discovered.name(),
            unsupported.isEmpty()
                ? ""
                : "These hooks are not supported, and are never called: "
                    + String.join(", ", unsupported)));
  }

  private static void set(
      ExtensionConfig extension, ClusterSnapshot snapshot, Condition condition) {
    extension.getStatus().conditions =
        Conditions.set(
            extension.getStatus().conditions,
            condition,
            extension.getMetadata().getGeneration(),
            snapshot.now());
  }
}
