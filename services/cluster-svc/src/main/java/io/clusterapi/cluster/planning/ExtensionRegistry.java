package io.clusterapi.cluster.planning;

import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.topology.extension.HookCall;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runtime extensions that serve a namespace.
 *
 * @param unknown why the list may be incomplete. A hook waits until it is complete.
 */
record ExtensionRegistry(List<ExtensionConfig> extensions, Optional<String> unknown) {

  static ExtensionRegistry of(ClusterSnapshot snapshot) {
    List<ExtensionConfig> serving = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (ExtensionConfig extension : snapshot.clusterScoped(ExtensionConfig.class)) {
      String id = "ExtensionConfig " + extension.getMetadata().getName();
      Optional<Boolean> selects = selects(extension.getSpec().namespaceSelector, snapshot);
      if (selects.isEmpty()) {
        unknown.add(
            "%s waits for the labels of the namespace %s".formatted(id, snapshot.namespace()));
      } else if (selects.get() && ExtensionConfigController.awaitsFirstDiscovery(extension)) {
        unknown.add(id + " waits for its first discovery");
      } else if (selects.get()) {
        serving.add(extension);
      }
    }
    return new ExtensionRegistry(serving, unknown.stream().findFirst());
  }

  private static Optional<Boolean> selects(LabelSelector selector, ClusterSnapshot snapshot) {
    if (LabelSelectors.isEmpty(selector)) {
      return Optional.of(true);
    }
    return snapshot
        .sharedViewIn("", ResourceChanged.class, "Namespace", snapshot.namespace())
        .map(
            namespace -> {
              Map<String, String> labels = new HashMap<>(namespace.getMeta().getLabels());
              labels.put("kubernetes.io/metadata.name", snapshot.namespace());
              return LabelSelectors.matches(selector, labels);
            });
  }

  /** The calls of all handlers of a hook, for a Cluster or a class. */
  List<ExtensionCall> findCalls(HookCall call, HasMetadata subject) {
    List<ExtensionCall> calls = new ArrayList<>();
    for (ExtensionConfig extension : extensions) {
      Stream.ofNullable(extension.getStatus().handlers)
          .flatMap(List::stream)
          .filter(handler -> handler.requestHook.hook.equals(call.hook().name()))
          .forEach(
              handler ->
                  calls.add(
                      new ExtensionCall(
                          extension.getMetadata().getName(),
                          handler.name,
                          call,
                          subject.getMetadata().getNamespace(),
                          subject.getMetadata().getName())));
    }
    return calls;
  }

  /** Changes when the spec of a called extension changes. */
  List<String> revisions(List<ExtensionCall> calls) {
    return extensions.stream()
        .map(ExtensionConfig::getMetadata)
        .filter(
            extension ->
                calls.stream().anyMatch(call -> call.extension().equals(extension.getName())))
        .map(extension -> extension.getUid() + "/" + extension.getGeneration())
        .toList();
  }
}
